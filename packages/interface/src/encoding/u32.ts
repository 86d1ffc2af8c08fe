// These helpers avoid DataView, which needs the array's `buffer`. For a small array that forces V8 to move the bytes off its
// heap, which makes building and parsing a header several times slower.

/** Writes an unsigned 32-bit integer, little-endian. */
export function putU32(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value & 0xff;
  bytes[at + 1] = (value >>> 8) & 0xff;
  bytes[at + 2] = (value >>> 16) & 0xff;
  bytes[at + 3] = value >>> 24;
}

/** Reads an unsigned 32-bit integer, little-endian. Bytes beyond the end count as 0. */
export function getU32(bytes: Uint8Array, at: number): number {
  const low = (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16);
  return (low | ((bytes[at + 3] ?? 0) << 24)) >>> 0;
}
