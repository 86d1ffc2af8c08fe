import * as fc from 'fast-check';
import { Big } from 'big.js';
import { newItem } from '../../src/values/value.ts';
import type { Item, Value } from '../../src/values/value.ts';

/** Few characters, so that equal texts and prefixes are frequent. They are at the edges of UTF-8's lengths and of the surrogates. */
const character = fc.constantFrom(
  '\0',
  '\u0001',
  'a',
  'b',
  '"',
  '\u007F',
  'é',
  '\u07FF',
  '\u0800',
  '\uD7FF',
  '\uFEFF',
  '\uFFFF',
  '😀',
);

export const texts = fc.oneof(
  fc.string({ unit: character, maxLength: 4 }),
  fc.string({ maxLength: 80, size: 'max' }),
  fc.string({ unit: 'binary', maxLength: 30, size: 'max' }),
);

/** Canonical numbers over the whole range. */
export const numbers = fc.oneof(
  fc.integer({ min: -120, max: 120 }).map((tenths) => String(tenths / 10)),
  fc
    .tuple(
      fc.constantFrom('', '-'),
      fc.bigInt(1n, 10n ** 38n - 1n),
      fc.integer({ min: 1, max: 38 }),
      fc.oneof(fc.integer({ min: -130, max: 125 }), fc.integer({ min: -2, max: 2 })),
    )
    .map(([sign, digits, length, exponent]) => new Big(`${sign}0.${String(digits).slice(0, length)}e${exponent + 1}`).toFixed()),
);

/** Canonical base64. */
export const binaries = fc
  .oneof(fc.array(fc.constantFrom(0, 1, 0x7f, 0x80, 0xff), { maxLength: 4 }), fc.uint8Array({ maxLength: 80 }))
  .map((bytes) => Buffer.from(bytes).toString('base64'));

const names = fc.oneof(
  fc.constantFrom('a', 'b', '0', '__proto__', 'constructor'),
  texts.filter((text) => text !== ''),
);

function setsOf(elements: fc.Arbitrary<string>): fc.Arbitrary<string[]> {
  return fc.uniqueArray(elements, { minLength: 1, maxLength: 4 });
}

function itemsOf(elements: fc.Arbitrary<Value>): fc.Arbitrary<Item> {
  return fc.array(fc.tuple(names, elements), { maxLength: 4 }).map((entries) => newItem(Object.fromEntries(entries)));
}

function valuesOfDepth(depth: number): fc.Arbitrary<Value> {
  const flat = fc.oneof(
    texts.map((S) => ({ S })),
    numbers.map((N) => ({ N })),
    binaries.map((B) => ({ B })),
    fc.constantFrom<Value>({ BOOL: true }, { BOOL: false }, { NULL: true }),
    setsOf(texts).map((SS) => ({ SS })),
    setsOf(numbers).map((NS) => ({ NS })),
    setsOf(binaries).map((BS) => ({ BS })),
  );
  if (depth === 1) return flat;
  const inner = valuesOfDepth(depth - 1);
  return fc.oneof(
    { arbitrary: flat, weight: 4 },
    fc.array(inner, { maxLength: 4 }).map((L) => ({ L })),
    itemsOf(inner).map((M) => ({ M })),
  );
}

/** Canonical values of all types, up to three levels deep. */
export const values = valuesOfDepth(3);

/** Canonical items, without key attributes of their own. */
export const items = itemsOf(values);
