import { beforeAll, describe, expect, it } from 'vitest';
import { defineState, type Output } from '../../src/index.ts';
import { Chain } from '../../src/state/mutations/chain.ts';
import { protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

const mib = 2 ** 20;
const onHeap = (bytes: number) => ({ heapBytes: bytes, totalBytes: bytes });
const source = (bytes: number) => ({ limit: onHeap(bytes), allocated: () => onHeap(0), collectGarbage() {} });
const tooLarge = (text: string) => ({ code: 'E_TOO_LARGE', outcome: 'not-applied', message: expect.stringContaining(text) });

const initial = {
  points: [] as number[][],
  numbers: [] as number[],
  text: '',
  other: [] as unknown[],
  byKey: {} as Record<string, unknown>,
};
type State = typeof initial;
const pointCount = 24_000;
const long = 'x'.repeat(100_000);
const repeat = (count: number, step: (i: number) => unknown): void => {
  for (let i = 0; i < count; i++) step(i);
};
const catching = (step: () => unknown): unknown => {
  try {
    return step();
  } catch {
    return 'caught';
  }
};
const sum = (points: number[][]): number => points.reduce((total, [value = 0]) => total + value, 0);

/** Each of these needs more than the 3 MiB that a limit of 2 MiB allows. */
const excessive: Record<string, (state: State, out: Output) => unknown> = {
  'changes every record': (s) => s.points.forEach((point) => (point[0] = 2)),
  'changes a third of the records': (s) => repeat(8000, (i) => s.points[i]?.fill(2)),
  'only reads every record': (s) => sum(s.points),
  'catches the error': (s) => catching(() => sum(s.points)),
  'catches the error, and returns nothing': (s) => void catching(() => sum(s.points)),
  'catches each error, and goes on': (s) => repeat(pointCount, (i) => catching(() => s.points[i]?.fill(2))),
  'stores long texts, and drops them': (s) => (repeat(100, () => s.other.push({ texts: [long] })), (s.other.length = 0)),
  'stores long lists, and drops them': (s) => (repeat(100, () => s.other.push(times(5000, 0))), (s.other.length = 0)),
  'stores long keys, and drops them': (s) => repeat(100, (i) => (s.byKey[i + long] = undefined)),
  'stores one object many times over': (s) => ((s.other = []), repeat(20, () => (s.other = [s.other, s.other]))),
  'fills a list that it has stored': (s) => ((s.other = []), repeat(100, () => s.other.push(long))),
  'copies a part of the state many times': (s) => s.other.push(s.points, s.points),
  'lists the keys of a long list': (s) => ((s.other.length = 100_000), Object.keys(s.other)),
  'repeats a long key in its patch': (s) => repeat(100, (i) => Object.assign(s.byKey[long] as object, { [i]: 0 })),
  'repeats a long key in the sources of its patch': (s) => repeat(100, () => s.other.push(s.byKey[long])),
  'stores a text that is small only until it is encoded': (s) => s.other.push(times(10, long)),
  'replaces a long list of numbers': (s) => (s.numbers = s.numbers.toReversed()),
  'returns a part of the state many times': (s) => times(100, s.byKey),
  'returns a text many times': (s) => times(100, s.text),
  'emits a text many times': (s, out) => repeat(100, () => out.emit({ text: s.text })),
};

const runs = { count: 0 };
const state = defineState({
  name: 'series',
  initial,
  compareStates: false,
  mutations: {
    fill(s, { count }: { count: number }) {
      repeat(count, () => s.points.push([1]));
      if (s.text === '')
        Object.assign(s, { text: long, byKey: { [long]: {} }, numbers: Array.from({ length: count }, (_, i) => i) });
    },
    run(s, { name }: { name: string }, _stamp, out) {
      runs.count += 1;
      return excessive[name]?.(s, out);
    },
    convert: (s, { from }: { from: number }) => s.points.slice(from, from + 1000).forEach((point) => (point[0] = 2)),
    rewrite: (s) => repeat(100, (i) => (s.text = long.slice(i))),
    grow: (s) => ((s.other = []), repeat(1000, () => s.other.push(0))),
    copy: (s) => s.other.push(s.points),
  },
  queries: { sum: (s) => sum(s.points), caught: (s) => catching(() => sum(s.points)), size: (s) => s.points.length },
});

/** Fills the state first, and then restarts the members, since stored data is never refused. */
async function started(memory: Deployed['memory'], options: object = {}, count = pointCount): Promise<Deployed> {
  const cluster = await new Deployed({ state, ...options }).start();
  await cluster.send('a', { type: 'fill', count });
  cluster.memory = memory;
  await cluster.deploy(state);
  await cluster.lead('a');
  return cluster;
}

describe('with little memory for a call', () => {
  let cluster: Deployed;
  beforeAll(async () => void (cluster = await started(source(2 * mib))));

  it.each(Object.keys(excessive))('a mutation that %s fails alone, and runs once', async (name) => {
    runs.count = 0;
    await expect(cluster.send('b', { type: 'run', name })).rejects.toMatchObject(tooLarge('3145728 bytes of memory'));
    expect([runs.count, cluster.get('b').leader()?.name, cluster.errors]).toEqual([1, 'a', []]);
  });

  it('a client gets the error, and can follow its advice', async () => {
    const client = cluster.connect(['c'], { state } as never);
    const call = client.execute({ type: 'run', name: 'changes every record' } as never);
    await expect(cluster.world.run(call)).rejects.toMatchObject(tooLarge('one range of a list'));
    for (const from of [0, 12_000]) await cluster.execute(client, { type: 'convert', from } as never);
    expect(await cluster.world.run(client.read({ type: 'sum' } as never))).toBe(pointCount + 2000);
  });

  it('a value that is overwritten counts no longer', () =>
    expect(cluster.send('a', { type: 'rewrite' })).resolves.toBeUndefined());
});

describe('in a process whose heap is nearly full', () => {
  const heap = { live: 0, garbage: 0, collections: 0, growth: 0 };
  let cluster: Deployed;
  beforeAll(async () => {
    const collectGarbage = (): void => void Object.assign(heap, { garbage: 0, collections: heap.collections + 1 });
    const allocated = () => onHeap((heap.live += heap.growth) + heap.garbage);
    cluster = await started({
      limit: onHeap(35 * mib),
      capacity: onHeap(100 * mib),
      uncountedBytes: 16 * mib,
      allocated,
      collectGarbage,
    });
  });
  const read = (look: unknown) => cluster.world.run(cluster.get('b').read(look as never));
  const scan = (s: State): number => sum(s.points);

  it.each<[string, () => Promise<unknown>]>([
    ['a', () => cluster.send('b', { type: 'run', name: 'only reads every record' })],
    ['b', () => read({ type: 'sum' })],
    ['b', () => read({ type: 'caught' })],
    ['b', () => read(scan)],
    [
      'b',
      () =>
        cluster.world.run(
          cluster
            .get('b')
            .watch(scan as never)
            .next()
            .then(({ value }) => value),
        ),
    ],
  ])('a scan fails at %s, unless a collection makes room (%#)', async (name, call) => {
    Object.assign(heap, { live: 99 * mib, garbage: 0 });
    await expect(call()).rejects.toMatchObject(tooLarge(`restart ${name} with a larger heap`));
    Object.assign(heap, { live: 50 * mib, garbage: 49 * mib, collections: 0 });
    expect([await call(), heap.collections]).toEqual([pointCount, 1]);
  });

  it('a call fails if a collection frees too little to go on for long', async () => {
    Object.assign(heap, { live: 95 * mib, garbage: 4 * mib });
    await expect(read({ type: 'sum' })).rejects.toMatchObject(tooLarge('process of b'));
  });

  it('a call fails if the heap has no room for its measured growth once more', async () => {
    Object.assign(heap, { live: 10 * mib, garbage: 0, growth: 35 * mib });
    await expect(read({ type: 'sum' }).finally(() => (heap.growth = 0))).rejects.toMatchObject(tooLarge('process of b'));
  });

  it('a mutation fails while it fills a new list, and small calls go on', async () => {
    Object.assign(heap, { live: 100 * mib, garbage: 0 });
    await expect(cluster.send('a', { type: 'grow' })).rejects.toMatchObject(tooLarge('process of a'));
    await cluster.send('a', { type: 'fill', count: 1 });
    expect(await read({ type: 'size' })).toBe(pointCount + 1);
  });
});

it('a patch holds its memory only until it is applied', () => {
  const chain = new Chain(state, () => structuredClone(initial), { name: 'c', maxBytes: mib, callLimit: undefined });
  chain.prepare({ type: 'copy' }, { ordinal: 1, index: 1, clusterMs: 0, wallMs: 0 }, '');
  chain.proposed(undefined);
  expect(chain.heldBytes).toBeGreaterThan(0);
  chain.find('c.1')?.applied();
  expect(chain.heldBytes).toBe(0);
});

it('the smallest member sets the memory of a call', async () => {
  const cluster = await started(source(100 * mib));
  const scan = () => cluster.send('a', { type: 'run', name: 'only reads every record' });
  expect(await scan()).toBe(pointCount);
  cluster.memory = source(2 * mib);
  await cluster.deploy(state, ['c']);
  await expect(scan()).rejects.toMatchObject(tooLarge('restart every member'));
});

it.each(protocols)('short patches with large copies stay near the limit on %s', async (_, core) => {
  const cluster = await started(source(4 * mib), { core: core() }, 2000);
  // Many short commands open the window for a burst.
  for (let i = 0; i < 20; i++) await cluster.send('a', { type: 'run', name: 'none' });
  const calls = times(40, 0).map(() => cluster.get('a').execute({ type: 'copy' } as never));
  const results = await cluster.world.run(Promise.allSettled(calls));
  expect(new Set(results.map((result) => (result as PromiseRejectedResult).reason?.code))).toEqual(
    new Set([undefined, 'E_QUOTA']),
  );
  expect(cluster.get('a').status().memory?.usedBytes).toBeLessThan(1.25 * 4 * mib);
});
