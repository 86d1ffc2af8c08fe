import { at } from '@quorate/interface';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { KeyHistories } from '../../../src/store/mvcc/key-histories.ts';
import { noRow } from '../../../src/store/mvcc/rows.ts';

function append(histories: KeyHistories, key: number, modRevision: number, sub = 0): number {
  const bytes = Uint8Array.of(1, key & 255);
  return histories.append(key, { key: bytes, value: bytes, modRevision, sub, createRevision: 2, version: 1, lease: 0n });
}

function revisionsOf(histories: KeyHistories, key: number): number[] {
  const revisions: number[] = [];
  for (let id = histories.oldestOf(key); id !== noRow; id = histories.newerThan(id)) revisions.push(histories.revisionOf(id));
  return revisions;
}

test.each([1, 2 ** 30 - 40, 2 ** 32 - 40, 2 ** 52])(
  'histories match plain lists while rows are reused, from revision %i',
  async (first) => {
    const round = fc.record({ position: fc.nat(2), added: fc.integer({ min: 1, max: 70 }), kept: fc.nat(40), gap: fc.nat(2) });
    await fc.assert(
      fc.property(fc.array(round, { maxLength: 12 }), (rounds) => {
        const histories = new KeyHistories();
        const keys = [0, 1, 2].map(() => ({ id: noRow, list: [] as { revision: number; sub: number }[] }));
        let revision = first;
        for (const { position, added, kept, gap } of rounds) {
          const key = at(keys, position);
          if (key.list.length === 0) key.id = histories.create(0);
          revision++;
          for (let sub = 0; sub < added; sub++, revision += gap) {
            key.list.push({ revision, sub });
            append(histories, key.id, revision, sub);
          }
          for (; key.list.length > kept; key.list.shift()) histories.dropOldest(key.id);
          for (const { id, list } of keys.filter((each) => each.list.length > 0)) {
            expect(revisionsOf(histories, id)).toEqual(list.map((each) => each.revision));
            const sought = list.flatMap((each) => [each.revision - 1, each.revision]);
            const found = sought.map((upTo) => histories.asOf(id, upTo));
            expect(found.map((each) => each && { revision: each.modRevision, sub: each.sub })).toEqual(
              sought.map((upTo) => list.findLast((each) => each.revision <= upTo)),
            );
          }
        }
        expect(histories.versionCount).toBe(keys.reduce((sum, { list }) => sum + list.length, 0));
      }),
      { numRuns: 40 },
    );
  },
);

test('any of 40 000 versions of a key is found in a few hundred steps, even after a compaction', () => {
  const histories = new KeyHistories();
  const key = histories.create(0);
  for (let revision = 1; revision <= 30_000; revision++) append(histories, key, revision);
  for (let i = 0; i < 9999; i++) histories.dropOldest(key);
  for (let revision = 30_001; revision < 50_000; revision++) append(histories, key, revision);
  const reads = vi.spyOn(histories, 'revisionOf');
  for (let revision = 10_000; revision < 50_000; revision += 997) {
    reads.mockClear();
    expect(histories.asOf(key, revision)?.modRevision).toBe(revision);
    expect(reads.mock.calls.length).toBeLessThan(500);
  }
});

test.each([0, 1, 2 ** 31 - 1, 2 ** 40])('an event with version %i shows its own numbers, and nothing of the store', (version) => {
  const histories = new KeyHistories();
  const key = Uint8Array.of(1);
  const fields = { key, value: key, modRevision: 2 ** 41, sub: 3, createRevision: 2, version, lease: 0n };
  const text = JSON.stringify(histories.version(histories.append(histories.create(0), fields)));
  expect(JSON.parse(text)).toMatchObject({ modRevision: 2 ** 41, sub: 3, version });
  expect(text.length).toBeLessThan(200);
});

test('a retained version stays readable, and does not mistake a reused row for its previous version', () => {
  const histories = new KeyHistories();
  const key = histories.create(0);
  const kept = [2, 3, 4].map((revision) => histories.version(append(histories, key, revision)));
  expect(kept.map((version) => version.previous()?.modRevision)).toEqual([undefined, 2, 3]);
  histories.dropOldest(key);
  histories.dropOldest(key);
  expect([append(histories, key, 5), append(histories, key, 6)].sort((a, b) => a - b)).toEqual(
    kept.slice(0, 2).map(({ id }) => id),
  );
  expect(kept.map((version) => [version.modRevision, version.value, version.previous()])).toEqual(
    [2, 3, 4].map((revision) => [revision, Uint8Array.of(1, key), undefined]),
  );
});
