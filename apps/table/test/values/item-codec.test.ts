import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeItem, encodeItem, storedItemSize } from '../../src/values/item-codec.ts';
import { itemSize, maxItemBytes } from '../../src/values/size.ts';
import type { Item, Value } from '../../src/values/value.ts';
import { items } from '../support/arbitraries.ts';

const everyType: Item = {
  s: { S: 'é' },
  n: { N: '-12.3' },
  b: { B: 'AP8=' },
  l: { L: [{ BOOL: false }, { BOOL: true }, { NULL: true }] },
  m: { M: { x: { SS: ['', 'a'] }, y: { NS: ['0', '100'] }, z: { BS: ['YQ=='] } } },
};
const stored = '012405 107304c3a9 116e06838c1e 12620400ff 166c03030405 176d03 1878010261 19790104840a 1a7a0261'.replaceAll(
  ' ',
  '',
);

function expectRoundTrip(item: Item): void {
  const bytes = encodeItem(item);
  expect(JSON.stringify(decodeItem(bytes))).toBe(JSON.stringify(item));
  expect(storedItemSize(bytes)).toBe(itemSize(item));
  expect(bytes.length).toBeLessThanOrEqual(2 * itemSize(item) + 144);
}

test('the stored format stays as it is', () => {
  expect(Buffer.from(encodeItem(everyType)).toString('hex')).toBe(stored);
  expect(decodeItem(Buffer.from(stored, 'hex'))).toEqual(everyType);
});

test('every item comes back as it was, and its size is in the header', async () => {
  await fc.assert(fc.property(items, expectRoundTrip));
  expectRoundTrip({ large: { S: '\uFEFFé'.padEnd(maxItemBytes - 8, '\u0001') } });
});

test('the values that are smallest for their encoding keep to the bound', () => {
  const huge = `1${'0'.repeat(125)}`;
  const tiny: Value[] = [
    { S: '' },
    { NULL: true },
    { N: huge },
    { L: [] },
    { SS: [''] },
    { SS: ['', 'a', 'b'] },
    { NS: ['0', huge, '-1'] },
    { BS: ['', 'AA=='] },
  ];
  for (const value of tiny) {
    const shortNames = Object.fromEntries(Array.from({ length: 600 }, (_, code) => [String.fromCharCode(code), value]));
    expectRoundTrip(shortNames);
    expectRoundTrip({ a: { M: shortNames }, b: { L: Array.from({ length: 1000 }, () => value) } });
  }
});

test('an ordinary item takes little more than its size', () => {
  const item = { id: { S: 'user#1234' }, balance: { N: '1234.5' }, text: { S: 'x'.repeat(200) } };
  expect(encodeItem(item).length).toBeLessThan(1.1 * itemSize(item));
});

test('a later call does not change an earlier result', () => {
  const bytes = encodeItem(everyType);
  encodeItem({ other: { S: 'x'.repeat(100) } });
  expect(decodeItem(bytes)).toEqual(everyType);
});

test('another version and missing bytes are errors', () => {
  const bytes = encodeItem(everyType);
  expect(() => decodeItem(bytes.with(0, 2))).toThrow('has format 2');
  for (let length = 0; length < bytes.length; length++) expect(() => decodeItem(bytes.subarray(0, length))).toThrow('cut short');
});
