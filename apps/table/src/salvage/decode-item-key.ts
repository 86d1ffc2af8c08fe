import { decodeText } from '@quorate/interface';
import type { KeySchema } from '../tables/definition.ts';
import { minExponent, textOfDecimal } from '../values/numbers.ts';
import { newItem } from '../values/value.ts';
import type { Item } from '../values/value.ts';

/** The inverse of `itemKey`. values/key-encoding.ts describes the format. */
export function decodeItemKey(schema: KeySchema, key: Uint8Array): Item {
  // The section and the hash come first.
  let offset = 5;
  const next = (): number => key[offset++] ?? 0;
  const readNumber = (): string => {
    const sign = next();
    if (sign === 2) return '0';
    const mask = sign === 1 ? 0xff : 0;
    const exponent = (next() ^ mask) + minExponent;
    let digits = '';
    for (let pair = next() ^ mask; pair !== 0; pair = next() ^ mask) digits += String(pair - 1).padStart(2, '0');
    return textOfDecimal({ isNegative: sign === 1, digits: digits.replace(/0$/u, ''), exponent });
  };
  const readBytes = (): Uint8Array => {
    const bytes: number[] = [];
    for (let byte = next(); byte !== 0 || next() === 0xff; byte = next()) bytes.push(byte);
    return Uint8Array.from(bytes);
  };
  const item = newItem();
  for (const { name, type } of schema)
    if (type === 'N') item[name] = { N: readNumber() };
    else item[name] = type === 'S' ? { S: decodeText(readBytes()) ?? '' } : { B: readBytes().toBase64() };
  return item;
}
