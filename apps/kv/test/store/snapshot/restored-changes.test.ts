import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RestoredChanges } from '../../../src/store/snapshot/restored-changes.ts';

function expectLogOrder(all: readonly { revision: number; sub: number }[]): void {
  const changes = new RestoredChanges(7);
  for (const [position, { revision, sub }] of all.entries()) expect(changes.add(position + 1, revision, sub)).toBe(true);
  const found = Array.from(changes.inOrder(), (id) => all[id - 1]);
  expect(found).toStrictEqual(all.toSorted((a, b) => a.revision - b.revision || a.sub - b.sub));
  expect(new Set(found).size).toBe(all.length);
}

test('changes added in key order come out in revision order, even with gaps and duplicate numbers', async () => {
  const change = fc.record({ revision: fc.integer({ min: 8, max: 30 }), sub: fc.integer({ min: 0, max: 9 }) });
  await fc.assert(fc.property(fc.array(change, { maxLength: 60, size: 'max' }), expectLogOrder));
});

test.each([1, 5])('revisions with %i changes each and no gaps come out in order', async (subs) => {
  const all = Array.from({ length: 40 * subs }, (_, i) => ({ revision: 8 + Math.floor(i / subs), sub: i % subs }));
  await fc.assert(fc.property(fc.shuffledSubarray(all, { minLength: all.length }), expectLogOrder), { numRuns: 10 });
});

test('an out-of-range revision is rejected without allocating memory for it', () => {
  const changes = new RestoredChanges(-1);
  expect([1, 2, 2 ** 40].map((revision) => changes.add(1, revision, 0))).toEqual([false, true, false]);
});
