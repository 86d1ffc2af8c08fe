/** A key inside the package: a string with one character for each byte, so that `<` compares keys bytewise. */
export type Key = string;

/** A bound above all keys. No key contains this character. */
export const endOfKeys: Key = '\u0100';

/** The keys from `start` up to, but not including, `end`. */
export interface KeyRange {
  readonly start: Key;
  readonly end: Key;
}

export function keyOf(bytes: Uint8Array): Key {
  return String.fromCharCode.apply(undefined, bytes as unknown as number[]);
}

export function bytesOf(key: Key): Uint8Array {
  const bytes = new Uint8Array(key.length);
  for (let i = 0; i < key.length; i++) bytes[i] = key.charCodeAt(i);
  return bytes;
}

export function compareKeys(a: Key, b: Key): number {
  if (a < b) return -1;
  return a === b ? 0 : 1;
}

/** Returns the lowest key above `key`. */
export function successor(key: Key): Key {
  return `${key}\0`;
}

/** Returns the lowest bound above all keys that begin with `prefix`. */
export function prefixEnd(prefix: Key): Key {
  let length = prefix.length;
  while (length > 0 && prefix[length - 1] === '\u00FF') length -= 1;
  return length === 0 ? endOfKeys : prefix.slice(0, length - 1) + String.fromCharCode(prefix.charCodeAt(length - 1) + 1);
}

/** Returns a short prefix of `high` that lies above `low`. It does not end inside a character of UTF-8, so a text key gives a text. */
export function separator(low: Key, high: Key): Key {
  let length = 1;
  while (length < high.length && (low[length - 1] === high[length - 1] || (high.charCodeAt(length) & 0xc0) === 0x80)) length += 1;
  return high.slice(0, length);
}

/** True if the range has the key, or with `isBelow` the keys just below it, where a reverse scan begins. */
export function covers({ start, end }: KeyRange, key: Key, isBelow: boolean): boolean {
  return isBelow ? start < key && key <= end : start <= key && key < end;
}
