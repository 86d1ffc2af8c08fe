import { inspect } from 'node:util';
import { decodeText } from '@quorate/interface';
import { expect, it } from 'vitest';
import { defineState } from '../../src/index.ts';
import { joined } from '../../src/state/joined.ts';
import { plainSize } from '../../src/state/memory/plain-size.ts';
import { recordWrites } from '../../src/state/mutations/draft/record-writes.ts';
import { LongList, sequenceOf } from '../../src/state/mutations/patches/long-list.ts';
import { Overlay } from '../../src/state/mutations/patches/overlay.ts';
import { sizedStore } from '../../src/state/mutations/patches/sized-store.ts';
import { directStore, type Store } from '../../src/state/mutations/patches/store.ts';
import { applyWrites, withCopies } from '../../src/state/mutations/patches/writes.ts';
import { SlicedSnapshots } from '../../src/state/mutations/snapshots/sliced-snapshots.ts';
import { plainHash } from '../../src/state/plain-hash.ts';
import { readOnly } from '../../src/state/read-only.ts';
import { protocols } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';
import { randomSource } from '../fixtures/random-programs.ts';

const range = (length: number, from = 0): number[] => Array.from({ length }, (_, i) => from + i);
const copyOf = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;
const resultOf = (step: () => number | undefined): number => step() ?? resultOf(step);
const isLong = (list: readonly unknown[]): boolean => sequenceOf(list) instanceof LongList;

it.each([1, 2, 3])('a long list equals an array after any splices, and its earlier versions stay (seed %i)', (seed) => {
  const below = randomSource(seed);
  const expected = range(5000);
  const first = LongList.spliced(expected, []);
  let list = first;
  for (let step = 0; step < 300; step++) {
    const amount = (): number => below([2, 2, 100, 6000][below(4)] as number);
    const start = [0, expected.length, below(expected.length + 1)][below(3)] as number;
    const [count, items] = [Math.min(amount(), expected.length - start), range(amount(), 10_000 * step)];
    expected.splice(start, count, ...items);
    list = LongList.spliced(sequenceOf(list), [[start, count, items]]);
    const index = below(expected.length + 2);
    expect([list.length, list[index], list[0]]).toEqual([expected.length, expected[index], expected[0]]);
    if (step % 10 === 0) expect(sequenceOf(list).slice().join()).toBe(expected.join());
  }
  expect(first.join()).toBe(range(5000).join());
});

it('a query cannot tell a long list from an array', () => {
  const plain = [{ n: 1 }, [2], 'three'];
  const look = ({ list }: { list: unknown[] }): unknown[] => [
    [Array.isArray(list), Object.keys(list), Object.getOwnPropertyNames(list), JSON.stringify(list)],
    [2 in list, 3 in list, 'map' in list, Object.hasOwn(list, 2), Object.hasOwn(list, 3), list[3], list.at(-1)],
    [list.indexOf(list[1]), list.slice(1).length, [...list].length, list.concat(list).length, list.findLast(Array.isArray)],
  ];
  const long = LongList.spliced(plain, []);
  expect(look(readOnly({ list: long }))).toEqual(look(readOnly({ list: plain })));
  expect(inspect(readOnly({ list: long }).list)).toContain("'three'");
  expect(() => (long[0] = 0)).toThrow(TypeError);
});

it('long lists, one inside another, equal arrays on leader and follower, in a snapshot and in a hash', () => {
  type State = { rows: (number | { cells: unknown[] })[] };
  const below = randomSource(7);
  let oracle: State = { rows: [...range(1000), { cells: range(2200) }, ...range(1200)] };
  const [leader, follower, snapshots] = [copyOf(oracle), copyOf(oracle), new SlicedSnapshots()];
  const [overlay, size, pending] = [new Overlay(snapshots.store), { bytes: plainSize(follower) }, [] as (() => void)[]];
  const frozen: (() => void)[] = [];
  for (let call = 0; call < 120; call++) {
    const change = ({ rows }: State): void => {
      const draw = randomSource(call);
      const { cells } = rows.find((row) => typeof row === 'object') as { cells: unknown[] };
      for (let count = 1 + draw(3); count > 0; count--) {
        const list: unknown[] = draw(2) === 0 ? rows : cells;
        [
          () => list.push(list.shift()),
          () => list.unshift(call, `${list.pop() as number}`),
          () => list.splice(draw(500), draw(3), ...range(draw(3))),
          () => (list[draw(500)] = `text ${call}`),
          () => range(20).map((i) => list.splice(20 * i, 1, ...range(i % 3))),
          () => range(40).map((i) => (list[i] = list[i + 1])),
        ][draw(6)]?.();
      }
    };
    change((oracle = copyOf(oracle)));
    const [expected, writes] = [JSON.stringify(oracle), recordWrites(leader, overlay, change)];
    applyWrites(withCopies(copyOf(writes), follower, directStore), follower, sizedStore(directStore, size));
    expect([JSON.stringify(follower), size.bytes]).toEqual([expected, plainSize(oracle)]);
    const own = withCopies(writes, leader, overlay);
    applyWrites(own, leader, overlay);
    const release = overlay.endPatch();
    pending.push(() => {
      applyWrites(own, leader, snapshots.store);
      release();
      expect(JSON.stringify(leader)).toBe(expected);
      if (call % 30 !== 0) return;
      const [reader, hash, chunks] = [snapshots.begin(leader, ' '), snapshots.hash(leader), [] as Uint8Array[]];
      frozen.push(() => {
        for (let chunk = reader.next(65_536); chunk !== undefined; chunk = reader.next(65_536)) chunks.push(chunk);
        expect(decodeText(joined(chunks))?.replaceAll('\n', '').trim()).toBe(expected);
        expect(resultOf(hash.step)).toBe(resultOf(plainHash(JSON.parse(expected) as object)));
      });
    });
    while (below(2) === 0) pending.shift()?.();
  }
  for (const apply of pending) apply();
  for (const compare of frozen) compare();
  const { cells } = leader.rows.find((row) => typeof row === 'object') as { cells: unknown[] };
  expect([isLong(leader.rows), isLong(cells), frozen.length]).toEqual([true, true, 4]);
});

it.each<[string, (list: { n: number }[]) => unknown]>([
  ['push and shift', (list) => [list.push({ n: 0 }), list.shift()]],
  ['unshift and pop', (list) => [list.unshift({ n: 0 }), list.pop()]],
  ['a splice that keeps the length', (list) => list.splice(100, 1, { n: 0 })],
  ['50 scattered removals', (list) => range(50).map((i) => list.splice(300 * i, 1))],
  ['50 scattered assignments', (list) => range(50).map((i) => (list[300 * i] = { n: 0 }))],
  ['taking and changing 50 items', (list) => [list.splice(0, 50).map((item) => (item.n = -1)), list.push({ n: 0 })]],
])('%s neither moves nor reads the other items', (_, change) => {
  const [state, expected] = [0, 1].map(() => ({ list: range(20_000).map((n) => ({ n })) })) as [{ list: [] }, { list: [] }];
  let work = 0;
  const store: Store = {
    ...directStore,
    splice(list, start, count, items) {
      work += count + (count === items.length ? 0 : list.length - start);
      directStore.splice(list, start, count, items);
    },
  };
  const meter = { add: () => (work += 1), keep: () => (work += 1), borrow: () => (work += 1), suspect() {} };
  const writes = recordWrites(state, store, ({ list }) => change(list), meter as never);
  applyWrites(withCopies(writes, state, store), state, store);
  change(expected.list);
  expect(JSON.stringify(state)).toBe(JSON.stringify(expected));
  expect(work).toBeLessThan(2000);
});

const base = { name: 'queue', initial: { deep: [{ jobs: [] as number[] }] } };
const jobsOf = (state: typeof base.initial): number[] => state.deep[0]?.jobs ?? [];
const functions = {
  fill: (state: typeof base.initial) => jobsOf(state).push(...range(2500)),
  take: (state: typeof base.initial) => jobsOf(state).shift(),
};

it.each(protocols)('a queue outlasts a failover, a snapshot, an upgrade and a return to commands on %s', async (_, core) => {
  const cluster = await new Deployed({ state: defineState({ ...base, mutations: functions }), core: core() }).start();
  const taken: unknown[] = [];
  const take = async (name: string) => taken.push(await cluster.send(name, { type: 'take' }));
  await cluster.send('a', { type: 'fill' });
  for (const name of ['a', 'b']) {
    await cluster.lead(name);
    await take('c');
    await cluster.world.run(cluster.get(name).snapshot());
  }
  const upgraded = { ...base, version: 2, upgrade: (state: typeof base.initial) => void jobsOf(state).shift() };
  await cluster.deploy(defineState({ ...upgraded, minVersion: 1, initialVersion: 1, mutations: functions }));
  await cluster.advance(3000);
  await take('a');
  await cluster.deploy(defineState({ ...upgraded, commands: functions }), ['c']);
  await cluster.lead('c');
  await take('c');
  expect(taken).toEqual([0, 1, 3, 4]);
  const expected = { deep: [{ jobs: range(2495, 5) }] };
  expect([await cluster.states(), cluster.errors]).toEqual([[expected, expected, expected], []]);
});
