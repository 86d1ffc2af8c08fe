import { argumentError, decodeText, describeValue, encodeText } from '@quorate/interface';
import { checkBytes } from '@quorate/runtime/internal';
import { encodeCommand } from '@quorate/member/internal';
import { notApplied } from '../errors.ts';
import { bytesOf, keyOf } from '../keys.ts';
import type { Key } from '../keys.ts';
import { maxKeyBytes } from '../limits.ts';

/** Converts between a program's values and bytes. The encoders throw `E_USAGE` for a value of the wrong type. */
export interface Encoding {
  /** `slack` is by how many bytes the key may exceed the limit. */
  encodeKey(key: unknown, what: string, slack?: number): Key;
  decodeKey(key: Key): unknown;
  encodeCommand(command: unknown): Uint8Array;
  decodeValue(bytes: Uint8Array | undefined): unknown;
}

const ascii = /^\p{ASCII}*$/u;

function checkLength({ length }: { readonly length: number }, what: string, slack: number): void {
  if (length > maxKeyBytes + slack) throw notApplied('E_TOO_LARGE', `${what} has more than ${maxKeyBytes} bytes. Shorten it.`);
}

export const byteEncoding: Encoding = {
  encodeKey(key, what, slack = 0) {
    checkBytes(key, what);
    checkLength(key, what, slack);
    return keyOf(key);
  },
  decodeKey: bytesOf,
  encodeCommand(command) {
    checkBytes(command, 'command');
    return command;
  },
  decodeValue: (bytes) => bytes,
};

/** Keys are stored as UTF-8, and so are ordered by code point. */
export const plainEncoding: Encoding = {
  encodeKey(key, what, slack = 0) {
    if (typeof key !== 'string') throw argumentError(`${what} must be a string, got ${describeValue(key)}.`);
    checkLength(key, what, slack);
    if (ascii.test(key)) return key;
    // UTF-8 would replace the surrogate, and so give two keys one record.
    if (/\p{Surrogate}/u.test(key)) throw argumentError(`${what} has half of a surrogate pair. Use whole characters.`);
    return byteEncoding.encodeKey(encodeText(key), what, slack);
  },
  decodeKey: (key) => (ascii.test(key) ? key : decodeText(bytesOf(key))),
  encodeCommand,
  decodeValue: (bytes) => bytes && (JSON.parse(decodeText(bytes) ?? '') as unknown),
};
