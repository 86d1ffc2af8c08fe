import { crc32, encodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { applicationOf } from './application.ts';

/** Returns the text that stands for the types of a state machine's commands in a hello. Checksums keep it short. */
export function commandTypesOf(machine: StateMachine): string | undefined {
  return applicationOf(machine)?.commandTypes?.map(wordOf).toSorted().join('');
}

export function hasCommandType(types: string, type: string): boolean {
  return types.includes(wordOf(type));
}

function wordOf(type: string): string {
  return `${crc32(encodeText(type), 0).toString(36).padStart(7, '0')},`;
}
