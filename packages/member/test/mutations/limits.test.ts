import { crc32 } from 'node:zlib';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { defineState } from '../../src/index.ts';
import { recordWrites } from '../../src/state/mutations/draft/record-writes.ts';
import { Overlay } from '../../src/state/mutations/patches/overlay.ts';
import { directStore } from '../../src/state/mutations/patches/store.ts';
import { applyWrites, withCopies } from '../../src/state/mutations/patches/writes.ts';
import { SlicedSnapshots } from '../../src/state/mutations/snapshots/sliced-snapshots.ts';
import { maxObjectKeys } from '../../src/state/state-limits.ts';
import { times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

type Numbers = Record<string, number | undefined>;
const mapOf = (count: number, prefix = 'k'): Numbers =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`${prefix}${i}`, i]));
const stateOf = (count: number) => ({ map: mapOf(count), list: times(count, 0), other: null as unknown });
type State = ReturnType<typeof stateOf>;
const limits = { objectKeys: 50, listItems: 50 };

describe('with limits of 50', () => {
  it.each<[string, (state: State, size: number) => unknown]>([
    ['state.map would have 51 keys', (s, size) => Object.assign(s.map, mapOf(size))],
    ['state.map would have 51 keys', (s, size) => Object.assign(s.map, mapOf(size - 10, ''), { no: undefined })],
    ['state.map would have 51 keys', (s, size) => Object.assign(s.map, mapOf(size + 1), { k0: undefined })],
    ['state.map would have 51 keys', (s, size) => delete s.map['k1'] && Object.assign(s.map, mapOf(size))],
    ['state.map would have 51 keys', (s, size) => (s.map = { ...s.map, ...mapOf(size - 10, 'new') })],
    ['state.map would have 51 keys', (s, size) => (s.map = { ...mapOf(size, 'new'), no: undefined })],
    ['state.other[0].in would have 51 keys', (s, size) => (s.other = [{ in: mapOf(size, '') }])],
    ['state.other would have 51 keys', (s, size) => ([s.other, s.map] = [Object.assign(s.map, mapOf(size)), {}])],
    ['state would have 51 keys', (s, size) => Object.assign(s, mapOf(size - 3))],
    ['state.list would have 51 items', (s, size) => s.list.push(...times(size - 10, 1))],
    ['state.list would have 51 items', (s, size) => (s.list = times(size, 1))],
    ['state.other.in would have 51 items', (s, size) => (s.other = { in: times(size, 1) })],
  ])('%s (%#)', (text, grow) => {
    const record = (size: number) => () =>
      recordWrites(stateOf(10), directStore, (s) => grow(s, size), undefined, undefined, limits);
    expect(record(50)).not.toThrow();
    expect(record(51)).toThrow(text);
  });

  it.each<(state: State) => unknown>([
    (s) => (s.map['k1'] = s.list[1] = -1),
    (s) => [delete s.map['k1'], s.list.shift()],
    (s) => [delete s.map['k1'], (s.map['new'] = 1), s.list.shift(), s.list.push(1)],
    (s) => ([s.map, s.list] = [{ ...s.map, k1: undefined, new: 1 }, s.list.map(() => 1)]),
    (s) => ([s.other, s.map] = [s.map, {}]),
  ])('what is larger already may change without growing: %s', (change) => {
    const [state, expected] = [stateOf(60), stateOf(60)];
    const writes = recordWrites(state, directStore, change, undefined, undefined, limits);
    applyWrites(withCopies(writes, state, directStore), state, directStore);
    change(expected);
    expect(JSON.stringify(state)).toBe(JSON.stringify(expected));
  });
});

it('the overlay counts the keys of pending patches, however many of them the state has taken', () => {
  const [state, overlay] = [{ map: mapOf(3) }, new Overlay()];
  const changes: Numbers[] = [{ a: 1, b: 1 }, { a: undefined, k0: undefined, b: 2 }, { a: 1, c: 1, d: 1 }, { k1: 7 }];
  const pending = changes.map((change) => {
    const writes = recordWrites(state, overlay, ({ map }) => Object.assign(map, change));
    applyWrites(writes, state, overlay);
    return [writes, overlay.endPatch()] as const;
  });
  for (const [writes, release] of pending) {
    expect(overlay.countKeys(state.map)).toBe(6);
    applyWrites(writes, state, directStore);
    release();
  }
  expect([overlay.countKeys(state.map), Object.keys(state.map).length]).toEqual([6, 6]);
});

it('a burst stops exactly at the limit of keys, the leader lists the map at most once, and the advice works', async () => {
  const initial: { seen: Numbers; parts: Record<number, Numbers> } = { seen: {}, parts: {} };
  const state = defineState({
    name: 'ids',
    initial,
    compareStates: false,
    mutations: {
      fill: (s) => void (s.seen = Object.assign({}, times(maxObjectKeys - 3, 0)) as unknown as Numbers),
      add: (s, { key }: { key: string }) => (s.seen[key] = 1),
      remove: (s, { key }: { key: string }) => delete s.seen[key],
      spread: (s, { key }: { key: string }) => ((s.parts[crc32(key) % 256] ??= {})[key] = 1),
    },
  });
  const cluster = await new Deployed({ state, limits: { commandBytes: 2 ** 23 } }).start();
  await cluster.lead('a');
  await cluster.send('a', { type: 'fill' });
  const keys = vi.spyOn(Object, 'keys');
  onTestFinished(() => keys.mockRestore());
  const calls = ['a', 'b', 'c', 'd', 'a'].map((key) => cluster.get('b').execute({ type: 'add', key } as never));
  const message = expect.stringMatching(/state\.seen would have 250001 keys, but an object may have 250000.*crc32/u) as unknown;
  expect(await cluster.world.run(Promise.allSettled(calls))).toMatchObject([
    ...times(3, { value: 1 }),
    { reason: { code: 'E_TOO_LARGE', outcome: 'not-applied', message } },
    { value: 1 },
  ]);
  for (const [type, key] of [
    ['spread', 'd'],
    ['remove', 'a'],
    ['add', 'd'],
  ])
    await cluster.send('c', { type, key });
  const seen = cluster.liveState('a')['seen'];
  expect([keys.mock.calls.filter(([object]) => object === seen).length <= 1, cluster.errors]).toEqual([true, []]);
}, 60_000);

it.each([
  ['overwrites', 3000, Infinity, false],
  ['deletes', 1025, Infinity, false],
  ['deletes', 2999, Infinity, false],
  ['deletes', 3000, Infinity, true],
  ['deletes', 2000, 40_000, true],
])('a batch that %s %i of 6000 keys, in a patch of up to %d bytes, lists the map: %s', (kind, count, patchBytes, isListed) => {
  const change = ({ map }: State): void => {
    for (let i = 0; i < count; i++) map[`k${i + 5}`] = kind === 'deletes' ? undefined : -1;
    if (delete map['k1']) Object.assign(map, { new: 1, k1: 1, 7: 1 });
    if (kind === 'deletes') map['k5'] = 5;
  };
  const [state, expected, keys] = [stateOf(6000), stateOf(6000), vi.fn<(object: object) => string[]>(Object.keys)];
  const store = { ...directStore, keys };
  const writes = recordWrites(state, store, change, undefined, undefined, { patchBytes });
  applyWrites(writes, state, store);
  change(expected);
  expect([JSON.stringify(state), keys.mock.calls.length > 0]).toEqual([JSON.stringify(expected), isListed]);
  expect(JSON.stringify(writes).length).toBeLessThan(patchBytes);
});

it('long keys do not lengthen the lines of a snapshot', () => {
  const reader = new SlicedSnapshots().begin({ map: mapOf(20, 'k'.repeat(20_000)) }, ' ');
  const lengths: number[] = [];
  for (let line = reader.next(Infinity); line !== undefined; line = reader.next(Infinity)) lengths.push(line.length);
  expect(Math.max(...lengths)).toBeLessThan(21_000);
});

it('the deletions from several maps share the room in a patch', () => {
  const state = { maps: [mapOf(4000), mapOf(4000)] };
  const remove = ({ maps }: typeof state): void => {
    for (const map of maps) for (let i = 0; i < 1500; i++) map[`k${i}`] = undefined;
  };
  const writes = recordWrites(state, directStore, remove, undefined, undefined, { patchBytes: 60_000 });
  expect(JSON.stringify(writes).length).toBeLessThan(60_000);
});
