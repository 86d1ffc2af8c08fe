/**
 * Key attributes as bytes that compare as the values do. The format is stored, so it must not change.
 *
 * A string (in UTF-8) or binary value has `00 FF` for each zero byte, and ends with `00 01`. The number zero is `02`. A positive number is
 * `03`, its exponent plus 130, each pair of digits plus 1, and `00`. A negative one is `01`, and the rest of its magnitude inverted.
 */
import { encodeText } from '@quorate/interface';
import { decimalOf, digitPair, minExponent } from './numbers.ts';
import { typeOf } from './value.ts';
import type { Value } from './value.ts';

/** Encodes an `S`, `N` or `B`. No result is a prefix of another one of the same type, so more bytes may follow it. */
export function encodeKeyValue(value: Value): Uint8Array {
  if ('N' in value) return encodeNumber(value.N);
  const bytes = escapeZeros(contentOf(value), 2);
  bytes[bytes.length - 1] = 1;
  return bytes;
}

/** For an `S` or `B`, returns what the encodings of all values that begin with it, and of no others, begin with. */
export function encodeKeyPrefix(value: Value): Uint8Array {
  return escapeZeros(contentOf(value), 0);
}

function contentOf(value: Value): Uint8Array {
  if ('S' in value) return encodeText(value.S);
  if ('B' in value) return Uint8Array.fromBase64(value.B);
  throw new TypeError(`a value of type ${typeOf(value)} has no such key encoding`);
}

/** The result ends with `spare` zero bytes. */
function escapeZeros(content: Uint8Array, spare: number): Uint8Array {
  let zeros = 0;
  for (let i = 0; i < content.length; i++) if (content[i] === 0) zeros++;
  const bytes = new Uint8Array(content.length + zeros + spare);
  for (let from = 0, to = 0; from < content.length; from++) {
    bytes[to++] = content[from] ?? 0;
    if (content[from] === 0) bytes[to++] = 0xff;
  }
  return bytes;
}

function encodeNumber(text: string): Uint8Array {
  const { isNegative, digits, exponent } = decimalOf(text);
  if (digits === '') return Uint8Array.of(2);
  const mask = isNegative ? 0xff : 0;
  const bytes = new Uint8Array(3 + Math.ceil(digits.length / 2));
  bytes[0] = isNegative ? 1 : 3;
  bytes[1] = (exponent - minExponent) ^ mask;
  for (let i = 0; i < digits.length; i += 2) bytes[2 + i / 2] = (digitPair(digits, i) + 1) ^ mask;
  bytes[bytes.length - 1] = mask;
  return bytes;
}
