import { isRecord } from '@quorate/runtime/internal';
import { firstDifference } from '../fuzz/failure/value-text.ts';

/**
 * Describes how the JSON of two answers differs, if it does. Programs with mutations may differ in their `initial`, and each shows its own new
 * fields before they are stored. `ignoresNewFields` therefore compares only the fields that both have.
 */
export function stateDifference(one: string, other: string, name: string, ignoresNewFields: boolean): string | undefined {
  const parsed: unknown[] = [JSON.parse(one), JSON.parse(other)];
  const [a, b] = ignoresNewFields ? [sharedPart(parsed[0], parsed[1]), sharedPart(parsed[1], parsed[0])] : parsed;
  return JSON.stringify(a) === JSON.stringify(b) ? undefined : firstDifference(a, b, name);
}

function sharedPart(value: unknown, other: unknown): unknown {
  if (!isRecord(value) || !isRecord(other)) return value;
  const keys = Object.keys(value).filter((key) => Object.hasOwn(other, key));
  return Object.fromEntries(keys.map((key) => [key, sharedPart(value[key], other[key])]));
}
