import { runtimeCodec } from '@quorate/codec-protobuf';
import type { Hello } from '@quorate/runtime';
import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { defineState } from '../../src/index.ts';
import { Cluster, type Counter, counter, type CounterMember, protocols } from '../fixtures/cluster.ts';

const used = { code: 'E_ID_USED', outcome: 'not-applied', message: expect.stringContaining('already decided') };
const full = { code: 'E_QUOTA', outcome: 'not-applied' };
const hourMs = 3_600_000;
const slow = () => raft({ heartbeatMs: 5000, electionTimeoutMs: 25_000 });
const mutations = { add: (state: Counter, { add }: { add: number }) => (state.total += add) };
const states = Object.entries({
  commands: counter,
  mutations: defineState({ name: 'counter', initial: counter.initial, mutations }),
});
const one = { type: 'add', add: 1, note: { x: 1, y: 2 } };
const reordered = { note: { y: 2, x: 1 }, add: 1, type: 'add' };
const other = { ...one, add: 5 };

const call = (cluster: Cluster, at: string | Pick<CounterMember, 'execute'>, id?: string, command: object = one) =>
  cluster.world.run((typeof at === 'string' ? cluster.get(at) : at).execute(command, id === undefined ? {} : { id }));

/** Memory whose share for ids has room for so many. */
function memoryFor(ids: number) {
  const none = { heapBytes: 0, totalBytes: 0 };
  return { limit: { heapBytes: 128 * ids, totalBytes: 2 ** 30 }, allocated: () => none, collectGarbage() {} };
}

/** Sends new ids at once, and returns the number of those that were applied. */
async function fill(cluster: Cluster, name: string, count: number): Promise<number> {
  const calls = Array.from({ length: count }, (_, i) => cluster.get(name).execute(one, { id: `${i}`, timeoutMs: 100_000 }));
  const results = await cluster.world.run(Promise.allSettled(calls));
  for (const result of results) if (result.status === 'rejected') expect(result.reason).toMatchObject(full);
  return results.filter(({ status }) => status === 'fulfilled').length;
}

/** Opens a member whose hello lacks the feature `idRetention`. */
function openOlder(cluster: Cluster, name: string) {
  const transport = cluster.network.transport(`memory://${name}`);
  const start = transport.start.bind(transport);
  transport.start = (handlers, done) => {
    const hello = runtimeCodec.decode(handlers.hello) as Hello;
    const features = { known: [], own: (hello.features?.own ?? 0) & ~(1 << 17) };
    start({ ...handlers, hello: runtimeCodec.encode({ ...hello, features }) }, done);
  };
  return cluster.open(name, { transport });
}

describe.each(states)('with %s', (_name, state) => {
  test.each(protocols)(
    'an id means one command at members and clients of %s, whatever the order of its keys',
    async (_, core) => {
      const cluster = await new Cluster({ state, core: core() }).start();
      const [leader, follower] = await cluster.roles();
      const client = cluster.connect([follower]);
      const atOnce = [one, other, reordered].map((command) => cluster.get(leader).execute(command, { id: 'x' }));
      const results = await cluster.world.run(Promise.allSettled(atOnce));
      expect(results).toMatchObject([{ value: 1 }, { reason: used }, { value: 1 }]);
      await cluster.world.run(cluster.get(follower).snapshot());
      cluster.crash(follower);
      await cluster.world.run((await cluster.open(follower)).ready());
      for (const at of [leader, follower, client]) {
        await expect(call(cluster, at, 'x', other)).rejects.toMatchObject(used);
        expect(await call(cluster, at, 'x', reordered)).toBe(1);
      }
      expect([await call(cluster, client), cluster.errors]).toEqual([2, []]);
    },
  );

  test('ids from before the upgrade keep their meaning, and an older member is refused after it', async () => {
    const cluster = new Cluster({ state });
    for (const name of ['a', 'b']) await cluster.open(name);
    await openOlder(cluster, 'c');
    const wide = { ...one, a: 1, b: 2, c: 3, d: 4 };
    const check = async (): Promise<void> => {
      for (const name of ['a', 'b']) {
        expect([await call(cluster, name, 'x'), await call(cluster, name, 'x', reordered)]).toEqual([1, 1]);
        await expect(call(cluster, name, 'x', other)).rejects.toMatchObject(used);
        expect(await call(cluster, name, 'wide', wide)).toBe(2);
        await expect(call(cluster, name, 'wide', { ...wide, d: 5 })).rejects.toMatchObject({ ...used, outcome: 'unknown' });
      }
    };
    for (const leader of ['c', 'a']) {
      await cluster.world.run(cluster.get('a').ready());
      await cluster.world.run(cluster.get('a').transferLeadership(leader));
      await check();
    }
    expect(cluster.get('a').status().pendingFeatures).toEqual([{ feature: 'idRetention', waitsFor: ['c'] }]);
    await cluster.world.run(cluster.get('c').close());
    await cluster.world.run((await cluster.open('c')).ready());
    await check();
    await cluster.world.run(cluster.get('c').close());
    await expect(openOlder(cluster, 'c')).rejects.toThrow(/^E_VERSION: .*the retention of ids.*Upgrade c/u);
  });

  test('a full share refuses only new ids, before they are logged', async () => {
    const cluster = new Cluster({ state });
    cluster.memory = memoryFor(2000);
    await cluster.start();
    const [leader, follower] = await cluster.roles();
    expect(await fill(cluster, follower, 2100)).toBe(2000);
    const { applied } = cluster.get(leader).status();
    for (const at of [leader, follower, cluster.connect([follower])])
      await expect(call(cluster, at, 'new')).rejects.toMatchObject({ ...full, message: expect.stringContaining('for 2000,') });
    expect(cluster.get(leader).status().applied).toBe(applied);
    expect([await call(cluster, follower, '0'), await call(cluster, follower)]).toEqual([1, 2001]);
  });
});

test('the refusals end when ids expire, although nothing else is written', async () => {
  const cluster = new Cluster({ state: { ...counter, usesTime: false }, core: slow() }, ['a']);
  cluster.memory = memoryFor(2000);
  await cluster.start();
  expect(await fill(cluster, 'a', 2001)).toBe(2000);
  await cluster.world.advance(hourMs - 1000);
  await expect(call(cluster, 'a', 'new')).rejects.toMatchObject(full);
  await cluster.world.advance(1000);
  expect(await call(cluster, 'a', 'new')).toBe(2001);
});

test('the smallest member limits the ids, until it is restarted with more memory', async () => {
  const cluster = new Cluster();
  for (const name of ['a', 'b', 'c']) {
    cluster.memory = memoryFor(name === 'c' ? 1000 : 5000);
    await cluster.open(name);
  }
  await cluster.world.run(cluster.get('c').ready());
  await cluster.world.run(cluster.get('a').transferLeadership('a'));
  expect(await fill(cluster, 'a', 1010)).toBe(1000);
  await expect(call(cluster, 'b', 'new')).rejects.toThrow(/restart c with more memory/u);
  await cluster.world.run(cluster.get('c').close());
  cluster.memory = memoryFor(5000);
  await cluster.world.run((await cluster.open('c')).ready());
  expect(await call(cluster, 'b', 'new')).toBe(1001);
});

test('the retention is replicated, so a leader without the option keeps it', async () => {
  const cluster = new Cluster({ state: { ...counter, usesTime: false }, core: slow() }, ['a']);
  await cluster.open('a', { idRetentionMs: 1.5 * hourMs });
  await call(cluster, 'a', 'x');
  await cluster.world.run(cluster.get('a').close());
  await cluster.open('a');
  await call(cluster, 'a', 'y');
  await cluster.world.advance(1.5 * hourMs - 60_000);
  expect([await call(cluster, 'a', 'x'), await call(cluster, 'a', 'y')]).toEqual([1, 2]);
  await cluster.world.advance(120_000);
  expect(await call(cluster, 'a', 'x')).toBe(3);
  await expect(new Cluster({ idRetentionMs: 0 }).open('a')).rejects.toThrow(/^E_USAGE: .*idRetentionMs/u);
});

test('an idle cluster that records no time writes one entry to free its expired ids', async () => {
  const cluster = await new Cluster({ state: { ...counter, usesTime: false }, core: slow() }, ['a']).start();
  await call(cluster, 'a', 'x');
  const { applied } = cluster.get('a').status();
  const written = [];
  for (const waitMs of [hourMs - 1000, 62_000, hourMs]) {
    await cluster.world.advance(waitMs);
    written.push(cluster.get('a').status().applied - applied);
  }
  expect(written).toEqual([0, 1, 1]);
});

test('a repetition is recognized although a guard adds something else to each attempt', async () => {
  let attempts = 0;
  const check = (sent: Uint8Array) =>
    Buffer.from(JSON.stringify({ ...JSON.parse(Buffer.from(sent).toString()), at: ++attempts }));
  const cluster = await new Cluster({
    clientGuard: () => ({ logIn: (_: object, done: () => void) => done(), identify: () => 'ann', check }),
  }).start();
  const client = cluster.connect(['a']);
  expect([await call(cluster, client, 'x'), await call(cluster, client, 'x'), attempts > 1]).toEqual([1, 1, true]);
  await expect(call(cluster, client, 'x', other)).rejects.toMatchObject(used);
});
