import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareValues, valuesEqual } from '../../src/values/compare.ts';
import type { Value } from '../../src/values/value.ts';
import { binaries, texts, values } from '../support/arbitraries.ts';

test('a value equals its copy, whatever the order of sets and names', async () => {
  await fc.assert(fc.property(values, (value) => valuesEqual(value, JSON.parse(JSON.stringify(value)))));
  expect(
    valuesEqual({ M: { a: { SS: ['x', 'y'] }, b: { NULL: true } } }, { M: { b: { NULL: true }, a: { SS: ['y', 'x'] } } }),
  ).toBe(true);
});

test('values differ by type, content and the order of lists', () => {
  const [one, two] = [{ N: '1' }, { N: '2' }];
  const scalars: Value[] = [
    one,
    two,
    { S: '1' },
    { S: '1111' },
    { B: '1111' },
    { B: '' },
    { BOOL: true },
    { BOOL: false },
    { NULL: true },
  ];
  const sets: Value[] = [{ SS: ['1111'] }, { NS: ['1111'] }, { BS: ['1111'] }, { NS: ['1111', '2'] }, { NS: ['1111', '3'] }];
  const lists: Value[] = [{ L: [] }, { L: [one] }, { L: [one, two] }, { L: [two, one] }];
  const all: Value[] = [...scalars, ...sets, ...lists, { M: {} }, { M: { a: one } }, { M: { a: two } }, { M: { b: one } }];
  for (const a of all) expect(all.filter((b) => valuesEqual(a, b))).toEqual([a]);
});

test('strings compare by UTF-8 and binary values without sign', async () => {
  expect(compareValues({ S: '\uFFFF' }, { S: '😀' })).toBe(-1);
  await fc.assert(
    fc.property(texts, texts, (a, b) => compareValues({ S: a }, { S: b }) === Buffer.compare(Buffer.from(a), Buffer.from(b))),
  );
  const bytes = (text: string): Buffer => Buffer.from(text, 'base64');
  await fc.assert(
    fc.property(binaries, binaries, (a, b) => compareValues({ B: a }, { B: b }) === Buffer.compare(bytes(a), bytes(b))),
  );
});

test('other types and mixed types have no order', () => {
  expect(compareValues({ S: '1' }, { N: '1' })).toBeUndefined();
  expect(compareValues({ BOOL: true }, { BOOL: true })).toBeUndefined();
});
