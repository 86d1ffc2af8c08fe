import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareValues } from '../../src/values/compare.ts';
import { encodeKeyPrefix, encodeKeyValue } from '../../src/values/key-encoding.ts';
import type { Value } from '../../src/values/value.ts';
import { binaries, numbers, texts } from '../support/arbitraries.ts';

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

test('the stored format stays as it is', () => {
  const values: Value[] = [{ S: 'a\0é' }, { S: '' }, { B: 'AP8=' }, { N: '0' }, { N: '12.3' }, { N: '-12.3' }];
  expect(values.map((value) => hex(encodeKeyValue(value)))).toEqual([
    '6100ffc3a90001',
    '0001',
    '00ffff0001',
    '02',
    '03830d1f00',
    '017cf2e0ff',
  ]);
});

test.each<[string, fc.Arbitrary<Value>]>([
  ['S', texts.map((S) => ({ S }))],
  ['N', numbers.map((N) => ({ N }))],
  ['B', binaries.map((B) => ({ B }))],
])('keys of type %s compare as their values do, and none is a prefix of another', async (_, values) => {
  await fc.assert(
    fc.property(fc.array(values, { minLength: 8 }), (some) => {
      const keys = some.map((value) => ({ value, key: encodeKeyValue(value) }));
      return keys.every((a) =>
        keys.every((b) => {
          const order = compareValues(a.value, b.value);
          return Buffer.compare(a.key, b.key) === order && hex(a.key).startsWith(hex(b.key)) === (order === 0);
        }),
      );
    }),
  );
});

test('a key begins with an encoded prefix exactly if its value begins with the prefix', async () => {
  const contents = fc.string({ unit: fc.constantFrom('\0', '\u0001', 'ÿ'), maxLength: 3 });
  const types = fc.constantFrom<(text: string) => Value>(
    (S) => ({ S }),
    (text) => ({ B: btoa(text) }),
  );
  await fc.assert(
    fc.property(types, contents, contents, (of, text, prefix) => {
      // Other parts of a key may follow the value.
      const key = `${hex(encodeKeyValue(of(text)))}ff00ff`;
      return key.startsWith(hex(encodeKeyPrefix(of(prefix)))) === text.startsWith(prefix);
    }),
    { numRuns: 1000 },
  );
});
