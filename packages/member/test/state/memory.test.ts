import { encodeText } from '@quorate/interface';
import { describe, expect, it } from 'vitest';
import { plainSize } from '../../src/state/memory/plain-size.ts';
import { StateDraft } from '../../src/state/memory/state-draft.ts';
import { Cluster, protocols, times } from '../fixtures/cluster.ts';

const limitBytes = 200_000;
const onHeap = (bytes: number) => ({ heapBytes: bytes, totalBytes: bytes });
const source = (bytes: number) => ({ limit: onHeap(bytes), allocated: () => onHeap(0), collectGarbage() {} });
const refused = { code: 'E_QUOTA', outcome: 'not-applied' };
const depth = (n: number): number => (n === 0 ? 0 : 1 + depth(n - 1));
const notes = {
  name: 'notes',
  initial: { texts: {}, list: [] },
  apply({ texts, list }, { key, text, items, levels, fail }) {
    if (fail !== undefined) throw fail;
    if (levels !== undefined) return depth(levels);
    if (items !== undefined) return list.push(...items);
    return text === undefined ? Reflect.deleteProperty(texts, key) : Reflect.set(texts, key, text);
  },
};

describe.each(protocols)('under %s', (_, core) => {
  it('the smallest member limits a burst, also while it is down, and deletes go on', async () => {
    const cluster = new Cluster({ core: core(), state: notes });
    const { world } = cluster;
    cluster.memory = source(100 * limitBytes);
    const [leader, small, other] = await (await cluster.start()).roles();
    cluster.crash(small);
    cluster.memory = source(limitBytes);
    await cluster.open(small);
    await world.until(() => cluster.get(leader).status().memory.limitBytes === limitBytes);
    cluster.crash(small);
    const put = (at, key) => at.execute({ key: `k${key}`, text: 'x'.repeat(1000) });
    const results = await world.run(Promise.allSettled(times(500, 0).map((_zero, i) => put(cluster.get(leader), i))));
    expect(new Set(results.map(({ reason }) => reason?.code))).toEqual(new Set([undefined, 'E_QUOTA']));
    expect(cluster.get(leader).status().memory.usedBytes).toBeLessThan(1.125 * limitBytes);

    await cluster.open(small);
    await world.until(() => cluster.get(small).status().memory.isFull);
    const client = cluster.connect([other], { state: notes });
    for (const at of [cluster.get(other), client])
      await expect(world.run(put(at, 'more'))).rejects.toMatchObject({
        ...refused,
        message: expect.stringContaining(`on ${small},`),
      });
    await world.run(put(client, 0));
    for (let i = 0; i < 20; i++) await cluster.execute(client, { key: `k${i}` });
    await world.run(put(client, 'more'));
    expect(cluster.errors).toEqual([]);
  });
});

describe.each(protocols)('a burst of short commands that each add much, under %s', (_, core) => {
  it.each([0, 1])('stays near the limit, from member %i of leader and follower', async (position) => {
    const state = { name: 'large', initial: [], apply: (list) => list.push('x'.repeat(5000)) };
    const cluster = new Cluster({ core: core(), state });
    cluster.memory = source(limitBytes);
    const member = cluster.get((await (await cluster.start()).roles())[position]);
    const results = await cluster.world.run(Promise.allSettled(times(200, 0).map(() => member.execute(0))));
    expect(member.status().memory).toMatchObject({ isFull: true });
    expect(member.status().memory.usedBytes).toBeLessThan(1.25 * limitBytes);
    expect(results.at(-1).reason).toMatchObject({ outcome: 'not-applied' });
  });
});

describe('a state machine that reports nothing', () => {
  /** Its commands are the number of bytes to add, padded with blanks. */
  async function start(heap: { foreign: number; garbage: number }, more = {}) {
    let size = 0;
    const stateMachine = {
      name: 'bytes',
      version: 1,
      apply: (command) => void (size += Number(Buffer.from(command).toString())),
      query: () => new Uint8Array(0),
      snapshot: (_version, chunks = [new Uint8Array(size)]) => ({ next: () => chunks.pop(), close() {} }),
      restore: () => ({ write() {}, finish() {} }),
      ...more,
    };
    const cluster = new Cluster({ state: undefined, stateMachine }, ['a']);
    const allocated = () => onHeap(size + heap.foreign + heap.garbage);
    cluster.memory = { ...source(limitBytes), allocated, collectGarbage: () => void (heap.garbage = 0) };
    await cluster.start();
    return (bytes: number, length = 0) => cluster.execute('a', encodeText(String(bytes).padEnd(length)));
  }

  it('is charged with the heap without garbage, and has a reserve for small commands', async () => {
    const heap = { foreign: 0, garbage: 0 };
    const add = await start(heap);
    await add(50_000);
    heap.garbage = limitBytes;
    await add(50_000, 1000);
    await expect(add(1, 1000)).rejects.toMatchObject(refused);
    await add(-1);
    await add(1, 1000);
    await add(25_000, 40);
    await expect(add(1, 40)).rejects.toMatchObject(refused);
    await add(-1);
    await add(25_000);
    await expect(add(1)).rejects.toMatchObject(refused);
  });

  it("is not charged with the program's other memory", async () => {
    const add = await start({ foreign: 10 * limitBytes, garbage: 0 });
    for (let i = 0; i < 5; i++) await expect(add(1, limitBytes)).resolves.toBeUndefined();
  });

  it('may tell which commands grow it', async () => {
    const add = await start({ foreign: 0, garbage: 0 }, { grows: (command) => command[0] !== 0x2d });
    await add(limitBytes);
    await expect(add(1)).rejects.toMatchObject(refused);
    await add(-1, 1000);
  });
});

it.each([
  ['spreads a long list', {}, { items: times(200_000, 0) }],
  ['recurses deeply, with trial', { trial: true }, { levels: 1e6 }],
  ['makes apply throw an object that has no text', {}, { fail: { toString: 1 } }],
])('a command that %s fails alone', async (_, more, command) => {
  const cluster = await new Cluster({ state: { ...notes, ...more } }).start();
  const [, follower] = await cluster.roles();
  await expect(cluster.execute(follower, command)).rejects.toMatchObject({ code: 'E_STATE_MACHINE' });
  expect(await cluster.world.run(cluster.get(follower).execute({ items: times(20_000, 0) }))).toBe(20_000);
  expect(cluster.errors).toEqual([]);
});

it.each([
  (state) => state.list.push({ id: 4 }),
  (state) => state.list.shift(),
  (state) => state.list.splice(1, 1, 'a', 'b'),
  (state) => (state.list.length = 1),
  (state) => (state.list = state.list.filter(({ id }) => id !== 2)),
  (state) => (state.map = { ...state.map, c: 'three' }),
  (state) => (state.map.moved = state.list.pop()),
  (state) => delete state.map.a,
  (state) => (state.list[0].id += 1),
])('a draft predicts %s and leaves the state alone', (change) => {
  const state = { list: [{ id: 1, text: 'long' }, { id: 2 }, { id: 3 }], map: { a: 'one', b: ['two'] } };
  const [before, after, draft] = [structuredClone(state), structuredClone(state), new StateDraft(state)];
  change(after);
  change(draft.state);
  expect(draft.growth()).toBe(plainSize(after) - plainSize(before));
  expect(JSON.stringify(draft.state)).toBe(JSON.stringify(after));
  expect(state).toEqual(before);
});

describe('a received snapshot of 300 kB', () => {
  async function fallBehind() {
    const limits = { snapshotGrowthBytes: 0, core: { tailBytes: 1, appliedBytes: 1 } };
    const cluster = await new Cluster({ state: notes, snapshotCount: 10, limits }).start();
    const [leader, late] = await cluster.roles();
    cluster.crash(late);
    await cluster.execute(leader, { key: 'large', text: 'x'.repeat(300_000) });
    await cluster.execute(leader, ...times(30, { key: 'none' }));
    await cluster.world.until(() => cluster.get(leader).status().snapshot.bytes > 300_000);
    const textAtLate = () => cluster.world.run(cluster.get(late).read(({ texts }) => texts.large));
    return { cluster, late, textAtLate };
  }

  it.each([
    ['a heap', { heapBytes: 200_000, totalBytes: 1e9 }],
    ['a memory limit', onHeap(400_000)],
  ])('stops a member with too small %s, but is not refused at a start', async (remedy, capacity) => {
    const { cluster, late, textAtLate } = await fallBehind();
    cluster.memory = { ...source(limitBytes), capacity };
    await cluster.open(late);
    await cluster.world.until(() => cluster.errors.length > 0);
    expect(cluster.errors.at(-1)).toContain(`Restart it with ${remedy}`);
    cluster.crash(late);
    await cluster.open(late);
    expect(await textAtLate()).toHaveLength(300_000);
  });

  it('is installed above the limit for growth, and if only garbage is in its way', async () => {
    const { cluster, late, textAtLate } = await fallBehind();
    let garbage = 1e6;
    const heap = { allocated: () => onHeap(garbage), collectGarbage: () => void (garbage = 0) };
    cluster.memory = { ...source(limitBytes), ...heap, capacity: onHeap(700_000) };
    await cluster.open(late);
    expect(await textAtLate()).toHaveLength(300_000);
    expect(cluster.get(late).status().counters.snapshotsReceived).toBe(1);
    expect(cluster.errors).toEqual([]);
  });
});
