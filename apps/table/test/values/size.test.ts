import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { itemSize, valueSize } from '../../src/values/size.ts';
import { texts } from '../support/arbitraries.ts';

test('a string counts its bytes in UTF-8', async () => {
  await fc.assert(fc.property(texts, (S) => valueSize({ S }) === Buffer.byteLength(S)));
});

test('a number counts its digits in base 100, its exponent and its minus sign', () => {
  const sizes = { '0': 1, '1': 2, '15': 2, '1.5': 3, '150': 3, '1500': 2, '0.15': 2, '0.015': 3, '-1': 3, ['9'.repeat(38)]: 20 };
  for (const [N, size] of Object.entries(sizes)) expect(valueSize({ N }), N).toBe(size);
});

test('lists and maps have overhead, and sets have none', () => {
  expect(valueSize({ L: [] })).toBe(3);
  expect(valueSize({ L: [{ NULL: true }, { BOOL: false }] })).toBe(7);
  expect(valueSize({ M: { ab: { B: 'YQ==' } } })).toBe(7);
  expect(itemSize({ é: { SS: ['a', 'bc'] }, n: { NS: ['1', '0'] }, b: { BS: ['YWI=', 'YWJj'] } })).toBe(5 + 4 + 6);
});
