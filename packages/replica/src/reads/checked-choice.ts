import type { ReadChoice, ReadLevel } from '@quorate/interface';
import { checkReadChoice, checkReadLevel } from '@quorate/runtime/internal';

/** Validates how a read is to be served, which may be given as a level alone. */
export function checkedChoice(choice: ReadLevel | ReadChoice): ReadChoice {
  if (typeof choice === 'object' && choice !== null) {
    checkReadChoice(choice);
    return choice;
  }
  checkReadLevel(choice);
  return { consistency: choice };
}
