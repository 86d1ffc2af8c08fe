import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { noRow, Rows } from '../../../src/store/mvcc/rows.ts';

test('rows keep their fields across many pages, none is allocated twice, and free ones are reused', async () => {
  const round = fc.record({ taken: fc.constantFrom(1, 31, 700, 20_000), everyNth: fc.constantFrom(1, 2, 33, 500) });
  await fc.assert(
    fc.property(fc.array(round, { minLength: 3, maxLength: 6 }), (rounds) => {
      const rows = new Rows(3);
      let kept: number[] = [];
      let most = 0;
      for (const { taken, everyNth } of rounds) {
        for (let i = 0; i < taken; i++) kept.push(rows.take());
        for (const row of kept.slice(-taken)) for (const field of [0, 2]) rows.set(row, field, -row);
        most = Math.max(most, kept.length);
        expect(new Set([noRow, ...kept]).size).toBe(kept.length + 1);
        expect(kept.filter((row) => rows.get(row, 0) !== -row || rows.get(row, 2) !== -row || row > 1.02 * most + 1)).toEqual([]);
        for (const [position, row] of kept.entries()) if (position % everyNth === 0) rows.free(row);
        kept = kept.filter((_, position) => position % everyNth > 0);
      }
      expect([0, 1, 2].map((field) => rows.get(noRow, field))).toEqual([0, 0, 0]);
    }),
    { numRuns: 12 },
  );
});

test('a row cannot be freed twice', () => {
  const rows = new Rows(1);
  const row = rows.take();
  rows.free(row);
  expect(() => rows.free(row)).toThrow('a row is freed once');
});
