import { openNode } from '@quorate/groups';
import { defineState, type Stamp } from '@quorate/member';
import { expect, test } from 'vitest';
import { testCluster, testNodes } from '../../src/index.ts';

let runs = 0;
const leases = defineState({
  name: 'leases',
  initial: { untilMs: 0 },
  mutations: { take: (state, _: object, stamp: Stamp) => (state.untilMs = stamp.clusterMs + 60_000) },
  queries: {
    leftMs: (state, _: object, { clusterMs }) => state.untilMs - clusterMs,
    isHeld: (state, _: object, { clusterMs }) => ((runs += 1), state.untilMs > clusterMs),
    wallMs: (_state, _: object, { wallMs }) => wallMs,
  },
});

test('a query gets the time of an idle cluster at each member, also after a restart', async () => {
  await using cluster = await testCluster({ state: leases });
  await cluster.members.n1.execute({ type: 'take' });
  const startMs = cluster.now();
  await cluster.advance(20_000);
  const leader = await cluster.leader();
  await cluster.restart(leader.name === 'n1' ? 'n2' : 'n1');
  await cluster.advance(11_000);
  const client = cluster.connect();
  const readers: Pick<typeof client, 'read'>[] = [...Object.values(cluster.members), client];
  for (const reader of readers) {
    expect(await reader.read({ type: 'leftMs' })).toBeCloseTo(startMs + 60_000 - cluster.now(), -3);
    expect(await reader.read({ type: 'wallMs' })).toBeGreaterThan(0);
  }
});

test('a query gets the time of an idle group at each node', async () => {
  await using cluster = await testNodes({ size: 4, open: (parts) => openNode({ ...parts, machines: { leases } }) });
  await (await cluster.nodes.n1.createGroup('g', { machine: 'leases' })).execute({ type: 'take' });
  const startMs = cluster.now();
  await cluster.advance(40_000);
  for (const consistency of ['local', 'linearizable'] as const)
    for (const node of Object.values(cluster.nodes)) {
      const leftMs = await node.group('g', { machine: 'leases' }).read({ type: 'leftMs' }, { consistency });
      expect(leftMs).toBeCloseTo(startMs + 60_000 - cluster.now(), -3);
    }
});

test('a watch rests although the time has changed its answer', async () => {
  await using cluster = await testCluster({ state: { ...leases, usesTime: false }, size: 1 });
  const client = cluster.connect();
  await client.execute({ type: 'take' });
  const watchFor = async (ms: number): Promise<boolean[]> => {
    const [stop, seen]: [AbortController, boolean[]] = [new AbortController(), []];
    const watching = (async () => {
      for await (const isHeld of client.watch({ type: 'isHeld' }, { signal: stop.signal })) seen.push(isHeld);
    })();
    await cluster.advance(ms);
    stop.abort();
    await watching;
    return seen;
  };
  expect(await watchFor(1000)).toEqual([true]);
  await cluster.advance(60_000);
  runs = 0;
  expect(await watchFor(5000)).toEqual([false]);
  expect(runs).toBeLessThan(10);
});
