/**
 * Computes the CRC-32 of `bytes`, continuing from `seed` (0 for the first chunk). It has the same results as Node's `zlib.crc32`,
 * so either can be passed.
 */
export type Crc32 = (bytes: Uint8Array, seed: number) => number;

// The table is for the reflected polynomial 0xEDB88320 (IEEE 802.3). Disk and wire formats record its id, so that it can be
// replaced later.
const table = buildTable();
/** The polynomial 1. Bits are reflected, so the highest bit is the lowest power. */
const one = 1 << 31;
/** `joinCrc32` looks up the factors for ranges below this size, because a member joins the checksums of all small entries. */
const shortBytes = 4096;
const shortPowers = buildShortPowers();

/** The id under which disk and wire formats record the CRC polynomial. */
export const crc32Polynomial = 1;

/** A CRC-32 in plain JavaScript, for browsers and other hosts without a native one. */
export const crc32: Crc32 = (bytes, seed) => {
  let crc = ~seed;
  for (let i = 0; i < bytes.length; i++) crc = (table[(crc ^ (bytes[i] as number)) & 0xff] as number) ^ (crc >>> 8);
  return ~crc >>> 0;
};

/**
 * Returns the CRC-32 of two concatenated byte ranges, given the CRC-32 of each and the length of the second, without reading the
 * bytes again.
 *
 * A CRC is a remainder modulo the polynomial. So the first CRC is multiplied by x to the power of the second range's length in
 * bits, and the second CRC is added (W. Peterson and D. Brown, "Cyclic Codes for Error Detection", 1961).
 */
export function joinCrc32(first: number, second: number, secondBytes: number): number {
  const power = secondBytes < shortBytes ? (shortPowers[secondBytes] as number) : longPower(secondBytes);
  return (multiply(power, first | 0) ^ second) >>> 0;
}

/** Returns x to the power of a length in bits, by repeated squaring. */
function longPower(bytes: number): number {
  let power = one;
  let square = shortPowers[1] as number;
  for (let rest = bytes; rest > 0; rest = Math.floor(rest / 2)) {
    if (rest % 2 === 1) power = multiply(power, square);
    square = multiply(square, square);
  }
  return power;
}

/** The product of two remainders modulo the polynomial. It uses masks, because branches on these bits cannot be predicted. */
function multiply(a: number, b: number): number {
  let product = 0;
  let shifted = b;
  for (let bit = 0; bit < 32; bit++) {
    product ^= shifted & ((a << bit) >> 31);
    shifted = (shifted >>> 1) ^ (0xedb88320 & -(shifted & 1));
  }
  return product;
}

function buildShortPowers(): Int32Array {
  const result = new Int32Array(shortBytes);
  let power = one;
  for (let bytes = 0; bytes < shortBytes; bytes++) {
    result[bytes] = power;
    power = (table[power & 0xff] as number) ^ (power >>> 8);
  }
  return result;
}

function buildTable(): Int32Array {
  const result = new Int32Array(256);
  for (let n = 0; n < 256; n++) {
    let c = n;
    for (let k = 0; k < 8; k++) c = c & 1 ? 0xedb88320 ^ (c >>> 1) : c >>> 1;
    result[n] = c;
  }
  return result;
}
