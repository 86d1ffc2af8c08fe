import { crc32, encodeText } from '@quorate/interface';

const maxShownLength = 100;
const prefixLength = 80;

/**
 * Builds the state machine's name, which includes the initial state. Commands are replayed onto that state, so a program that has them must
 * refuse the data and the peers of any other.
 */
export function machineNameOf(name: string, initial: string): string {
  const isShort = initial.length <= maxShownLength;
  return `${name} from ${isShort ? initial : `${initial.slice(0, prefixLength)}… (CRC-32 ${crc32(encodeText(initial), 0)})`}`;
}

/**
 * Returns the JSON `initial` in the key order with which data of the name `stored` was created. That order must be kept, because
 * `apply` can observe it and peers compare the name. Returns undefined if the states differ in more than their order, or if the name
 * has only the checksum of a long state.
 */
export function initialNamed(stored: string, name: string, initial: string): string | undefined {
  const original = initialIn(stored, name);
  return original !== undefined && sorted(original) === sorted(initial) ? original : undefined;
}

/** Returns the JSON of the initial state in a state machine's name, or undefined if the name has only its checksum. */
export function initialIn(stored: string, name: string): string | undefined {
  const original = stored.slice(`${name} from `.length);
  try {
    return machineNameOf(name, original) === stored && typeof JSON.parse(original) === 'object' ? original : undefined;
  } catch {
    // The name does not end with JSON.
    return undefined;
  }
}

function sorted(json: string): string {
  return JSON.stringify(JSON.parse(json), (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}
