import { RangeRequest } from '@quorate/codec-protobuf/etcd';
import { expect, test, vi } from 'vitest';
import { MvccStore } from '../../../src/store/mvcc/mvcc-store.ts';
import { range } from '../../../src/store/operations/range.ts';
import { finish } from '../../../src/store/step-size.ts';

const keyOf = (i: number) => Buffer.from(String(i).padStart(6, '0'));

test.each([1, 3000])('a page at a fixed revision costs what it returns, after %i writes', (writes) => {
  const store = new MvccStore();
  for (let i = 0; i < 4000; i += 2) store.put(keyOf(i), keyOf(i));
  store.commit();
  const { revision } = store;
  for (let i = 0; i < writes; i++) store.put(keyOf(i), keyOf(0));
  store.commit();
  const page = (from: number) =>
    finish(range(store, RangeRequest.create({ key: keyOf(from), rangeEnd: keyOf(9999), limit: 10, revision }), store.revision));
  if (writes > 1) page(0);
  const reads = [vi.spyOn(store.histories, 'asOf'), vi.spyOn(store.changes, 'idAt')];
  for (let from = 20; from < 4000; from += 20) {
    expect(page(from)).toMatchObject({ count: (4000 - from) / 2, more: from < 3980, versions: { length: 10 } });
    expect(reads.reduce((sum, spy) => sum + spy.mock.calls.length, 0)).toBeLessThan(50);
    for (const spy of reads) spy.mockClear();
  }
});

test('the first count at an old revision visits its range in slices', () => {
  const store = new MvccStore({ keys: 10, bytes: 100 });
  for (const round of [0, 1, 2]) {
    for (let i = 0; i < 100; i++) store.put(keyOf(i), keyOf(round));
    store.commit();
  }
  const request = RangeRequest.create({ key: keyOf(0), rangeEnd: keyOf(999), countOnly: true, revision: 2 });
  expect([...range(store, request, store.revision)].length).toBeGreaterThanOrEqual(10);
});

test('a page within a command does not fix the count of its revision, which later operations still change', () => {
  const store = new MvccStore();
  const request = RangeRequest.create({ key: keyOf(0), rangeEnd: keyOf(99), limit: 1, revision: 2 });
  for (const i of [0, 1]) store.put(keyOf(i), keyOf(0));
  expect(finish(range(store, request, 2)).count).toBe(2);
  store.put(keyOf(2), keyOf(0));
  store.commit();
  for (let i = 100; i < 110; i++) store.put(keyOf(i), keyOf(0));
  store.commit();
  expect(finish(range(store, request, 3)).count).toBe(3);
});

test('counts at old revisions are right while keys come and go, also in the middle of a command', () => {
  let seed = 11;
  const random = (bound: number): number => (seed = (seed * 48_271) % 0x7fff_ffff) % bound;
  const store = new MvccStore({ keys: 3, bytes: 100 });
  store.version = 2;
  const live = new Set<number>();
  const history = new Map([[store.revision, [] as number[]]]);
  const change = (): void => {
    const key = random(60);
    if (random(3) === 0 && live.delete(key)) store.delete(store.tree.find(keyOf(key)));
    else if (live.add(key)) store.put(keyOf(key), keyOf(0));
    if (random(4) > 0) return;
    store.commit();
    history.set(store.revision, [...live]);
  };
  for (let round = 0; round < 400; round++) {
    change();
    if (round % 100 === 99) store.compact(store.revision - 30);
    const revision = Math.max(store.revision - random(30), store.compacted, 1);
    for (let i = 0; i < 6; i++) {
      const [start, end] = [random(60), [20, 50, undefined][random(3)]];
      const keys = { key: keyOf(start), rangeEnd: end === undefined ? Uint8Array.of(0) : keyOf(end) };
      const options = { limit: 1 + random(4), countOnly: random(4) === 0, maxModRevision: random(2) * (revision - 5) };
      const steps = range(store, RangeRequest.create({ ...keys, ...options, revision }), store.revision);
      const first = steps.next();
      if (random(5) === 0) change();
      const expected = history.get(revision)?.filter((key) => key >= start && key < (end ?? Infinity)).length;
      expect((first.done === true ? first.value : finish(steps)).count).toBe(expected);
    }
  }
  expect(store.knownCounts.length).toBe(32);
});
