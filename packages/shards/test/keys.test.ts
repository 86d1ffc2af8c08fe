import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { plainEncoding } from '../src/api/encodings.ts';
import { endOfKeys, prefixEnd, separator } from '../src/keys.ts';
import { KeySample } from '../src/splits/key-sample.ts';

test('a separator lies between its keys, and is a text if they are', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'é', 'è', '€', '😀', '😁', '\0'), maxLength: 4 });
  await fc.assert(
    fc.property(text, text, (a, b) => {
      fc.pre(a !== b);
      const [low, high] = [a, b].map((one) => plainEncoding.encodeKey(one, 'key')).toSorted();
      const between = separator(low, high);
      expect([low < between, between <= high, typeof plainEncoding.decodeKey(between)]).toEqual([true, true, 'string']);
    }),
  );
  expect(separator('apple', 'apricot')).toBe('apr');
});

test('the end of a prefix lies just above its keys', () => {
  expect(['', 'ab', 'a\u00FF', '\u00FF\u00FF'].map(prefixEnd)).toEqual([endOfKeys, 'ac', 'b', endOfKeys]);
});

test.each([
  ['spread keys', (i: number) => String(100 + (i % 100)), /^1[3-6]\d$/u],
  ['two keys', (i: number) => 'ab'[i % 2], /^b$/u],
  ['one hot key', (i: number) => (i % 10 === 0 ? String(i) : 'hot'), /^none$/u],
  ['ascending keys', (i: number) => String(100_000 + i), /^none$/u],
])('the split key for a load of %s', (_name, keyAt, expected) => {
  const sample = new KeySample();
  const ends = [0, 5000].map((first) => {
    for (let i = first; i < first + 5000; i++) sample.add(keyAt(i));
    return sample.endPeriod(true) ?? 'none';
  });
  expect(ends).toEqual(['none', expect.stringMatching(expected)]);
});
