import { healthStateMachine } from '@quorate/health/internal';
import type { Command, HealthStateMachine } from '@quorate/health/internal';
import { crc32, decodeText, encodeText } from '@quorate/interface';

/** The replicated state of the health-check service. */
export type HealthState = HealthStateMachine['state'];

/** Returns the production state machine, with a hash of its state. */
export function hashedHealthMachine(): HealthStateMachine & { stateHash(): number } {
  const machine = healthStateMachine();
  const tables = (): unknown => [...machine.state.tables.values()].map((table) => [table.index, ...table.values()]);
  return Object.assign(machine, { stateHash: () => crc32(encodeText(JSON.stringify(tables(), withSortedFields)), 0) });
}

/** Decodes a command of the log. */
export function commandOf(bytes: Uint8Array): Command {
  return JSON.parse(decodeText(bytes) ?? '') as Command;
}

/** A snapshot omits undefined fields, so the order of a record's fields may differ on a member that has restored one. */
function withSortedFields(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
