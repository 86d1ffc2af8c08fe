import { encodeText } from '@quorate/interface';
import type { CurrentState } from './current-state.ts';
import type { StateRules } from './deploys/state-rules.ts';
import { plainSize } from './memory/plain-size.ts';
import { directStore } from './mutations/patches/store.ts';
import { jsonLines } from './mutations/snapshots/json-lines.ts';
import { checkState } from './plain-values.ts';
import { rememberingKeys } from './upgrades/walk.ts';

/** A larger state is written in lines. One text could exceed V8's longest string or the heap, because JSON may need six characters for one. */
const maxOneTextBytes = 2 ** 20;
/** Releases up to Preview 8 join the lines into one string. */
const maxStringLength = 2 ** 29 - 24;

/** Returns the parts of the snapshot of a state that commands change. It is made at once, because they change the state in place. */
export function commandSnapshot(
  { state, shape }: CurrentState<object>,
  rules: StateRules,
  maxOldBytes: number = maxStringLength,
): Uint8Array[] {
  checkState(state);
  // A reader recognizes a blank state by its text.
  if (shape.isBlank || plainSize(state) <= maxOneTextBytes)
    return [encodeText(rules.note(state, shape.noted(false)) + JSON.stringify(state))];
  const keys = rememberingKeys((object) => Object.keys(object).filter((key) => Reflect.get(object, key) !== undefined));
  const parts = [encodeText(rules.note(state, { ...shape.noted(false), isInLines: true }))];
  for (const line of jsonLines(state, { ...directStore, keys, hasChanged: () => false })) parts.push(encodeText(`${line}\n`));
  if (parts.reduce((sum, { length }) => sum + length, 0) > maxOldBytes && shape.context?.allAreAfterPreview8() === false)
    throw new RangeError('Preview 8 cannot read a snapshot of 512 MiB or more. Upgrade and start all members, or delete data');
  return parts;
}
