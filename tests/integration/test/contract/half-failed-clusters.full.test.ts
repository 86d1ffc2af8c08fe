import { describe, expect, onTestFinished, test } from 'vitest';
import { resolveNodeOptions } from '../../../../packages/groups/src/api/node-options.ts';
import { startNode } from '../../../../packages/groups/src/api/open-node.ts';
import type { Host } from '../../../../packages/interface/src/index.ts';
import type { Space, ShardNode } from '../../../../packages/shards/src/index.ts';
import { memorySharedStorage } from '../../../../packages/storage-memory/src/index.ts';
import { testCluster } from '../../../../packages/testing/src/index.ts';
import { counter, protocols, TestCluster } from '../../../support/node-cluster.ts';
import type { ClusterOptions } from '../../../support/node-cluster.ts';
import { isSettled, start } from '../../../support/shard-cluster.ts';
import { storyProtocols } from '../../../support/story-protocols.ts';

// Whole clusters in virtual time. half-failed.full.test.ts has the real processes, and the simulator has more about members.

type Core = (typeof protocols)[number][1];
type Cluster = TestCluster;

const kind = { machine: 'counter' } as const;
const account = { apply: (balance = 0, amount: number) => ({ record: balance + amount }) };
const keys = Array.from({ length: 24 }, (_, i) => `k${10 + i}`);
const nodesIn = (...regions: string[]) => Object.fromEntries(regions.map((region, i) => [`n${i + 1}`, { region }]));

function leaderChanges(cluster: Cluster): number {
  const all = [...cluster.running.values()].flatMap(({ events }) => events);
  return all.filter((event) => event.type === 'role' && event.role.role === 'leader' && event.role.settled).length;
}

function cutLinks(cluster: Cluster, ...links: string[]): void {
  cluster.machines.partition((from, to) => links.includes(`${from}-${to}`) || links.includes(`${to}-${from}`));
}

/** Starts nodes with accounts in several partitions. `transfers` returns how many each node completes in 3 s; none may fail. */
async function bank(core: Core, nodes: NonNullable<ClusterOptions<never>['nodes']>, placement = {}) {
  const options = { records: { account }, partitionBytes: 1024 } as object;
  const cluster: Cluster = await TestCluster.start({ core, nodes, start, options });
  const shardNode = (name: string) => cluster.node(name) as unknown as ShardNode<{}, { account: typeof account }>;
  const spaces = new Map<string, Space<number, number, undefined>>();
  for (const name of cluster.running.keys())
    spaces.set(name, await cluster.run(shardNode(name).createSpace('accounts', { records: 'account', placement })));
  const step = (name: string, k: number, amount: number) =>
    spaces.get(name)?.step(keys[k % 24] ?? '', amount) ?? expect.unreachable();
  await cluster.run(shardNode('n1').transact(keys.map((_, k) => step('n1', k, 100))));
  await cluster.until(() => isSettled(cluster));
  await cluster.advance(3000);
  async function transfersAt(name: string, first: number): Promise<number> {
    const { host } = cluster.get(name).context;
    let count = 0;
    for (const endMs = cluster.nowMs + 3000; cluster.nowMs < endMs; count++) {
      await shardNode(name).transact([step(name, first + 5 * count, -1), step(name, first + 5 * count + 7, 1)]);
      await new Promise<void>((resolve) => host.at(host.monotonicMs() + 100, resolve));
    }
    return count;
  }
  return { cluster, transfers: () => cluster.run(Promise.all([...cluster.running.keys()].map(transfersAt))) };
}

/** Starts four nodes. The writes of those in `hanging` complete only once `release` is called. */
async function withHangingDisks(core: Core) {
  const hanging = new Set<string>();
  const held: (() => void)[] = [];
  const cluster: Cluster = await TestCluster.start({
    core,
    nodes: nodesIn('a', 'a', 'a', 'a'),
    options: { healAfterMs: 4000 },
    start(given) {
      const { name, host } = given as { name: string; host: Host };
      const endOfTurn = (run: () => void) =>
        hanging.has(name) ? void held.push(() => host.endOfTurn(run)) : host.endOfTurn(run);
      return startNode(resolveNodeOptions({ ...given, storage: memorySharedStorage({ host: { endOfTurn }, sync: 'turn' }) }));
    },
  });
  const release = (): void => {
    hanging.clear();
    for (const run of held.splice(0)) run();
  };
  await cluster.run(cluster.node('n1').createGroup('g', kind));
  await cluster.advance(4000);
  const add = (name: string, amount = 1) => cluster.run(cluster.node(name).group('g', kind).execute(amount));
  return { cluster, hanging, release, add };
}

const cuts = [
  { title: 'one cut link', links: ['1-3'], nodes: nodesIn('a', 'a', 'a'), placement: {}, on: protocols.map(([name]) => name) },
  {
    title: 'a cut link in the region of the leaders',
    links: ['1-3'],
    nodes: nodesIn('a', 'b', 'c'),
    placement: { leaderRegion: 'a' },
    on: storyProtocols('raft'),
  },
  {
    title: 'no node that reaches all',
    links: ['1-3', '2-4'],
    nodes: nodesIn('a', 'a', 'a', 'a'),
    placement: {},
    on: storyProtocols('multi-paxos'),
  },
];

describe.each(protocols)('under %s', (protocol, core) => {
  test.each(cuts.filter(({ on }) => on.some((name) => name === protocol)))(
    'with $title, all nodes keep four fifths of their transfers, and leaders stay',
    async ({ nodes, placement, links }) => {
      const { cluster, transfers } = await bank(core, nodes, placement);
      const before = await transfers();
      cutLinks(cluster, ...links);
      await cluster.advance(10_000);
      const changes = leaderChanges(cluster);
      const after = await transfers();
      expect(Math.min(...after.map((count, i) => count / (before[i] ?? 0)))).toBeGreaterThanOrEqual(0.8);
      await cluster.advance(35_000);
      expect(leaderChanges(cluster)).toBe(changes);
    },
  );

  test('a cut link shows in the lists, and leaders return only once it has stayed up', async () => {
    const cluster = await TestCluster.start({ core, nodes: nodesIn('a', 'b', 'c') });
    await cluster.run(cluster.node('n1').createGroup('g', { ...kind, placement: { leaderRegion: 'a' } }));
    await cluster.until(() => cluster.holders('g', 'leader')[0] === 'n1');
    cluster.cut('n1', 'n3');
    await cluster.advance(8000);
    for (const { node } of cluster.running.values()) {
      expect((await cluster.run(node.listNodes())).map(({ cutFrom }) => cutFrom)).toEqual([['n3'], undefined, ['n1']]);
      expect(await cluster.run(node.listGroups())).toMatchObject([
        { leader: 'n2', health: 'at-risk', reason: 'n1 and n3 cannot reach each other.' },
      ]);
    }
    cluster.isolate();
    await cluster.advance(10_000);
    expect(await cluster.run(cluster.node('n3').listGroups())).toMatchObject([{ leader: 'n2', health: 'ok' }]);
    await cluster.until(() => cluster.holders('g', 'leader')[0] === 'n1');
  });

  test.each(['leader', 'follower'])('the node of a %s whose disk hangs says so, refuses calls and is replaced', async (role) => {
    const { cluster, hanging, release, add } = await withHangingDisks(core);
    const [leader] = cluster.holders('g', 'leader');
    const stalled = cluster.holders('g').find((name) => (name === leader) === (role === 'leader')) ?? '';
    const other = cluster.holders('g').findLast((name) => name !== stalled) ?? '';
    hanging.add(stalled);
    await add(other);
    await cluster.advance(7000);
    await expect(add(stalled)).rejects.toMatchObject({ code: 'E_UNAVAILABLE', outcome: 'not-applied' });
    expect(cluster.node(stalled).metrics()).toContain('quorate_node_disk_stalled 1');
    for (const name of [stalled, other]) {
      const nodes = await cluster.run(cluster.node(name).listNodes());
      expect(nodes.filter(({ isDiskStalled }) => isDiskStalled)).toMatchObject([{ name: stalled }]);
    }
    expect((await cluster.run(cluster.node(other).listGroups()))[0]?.reason).toContain(`the disk of ${stalled} has stalled`);
    await cluster.until(() => cluster.holders('g').length === 4);
    release();
    await cluster.until(() => !cluster.holders('g').includes(stalled));
    expect(await add(stalled)).toBe(2);
  });

  test('nodes whose disks all hang go on when they return', async () => {
    const { cluster, hanging, release, add } = await withHangingDisks(core);
    for (const name of cluster.running.keys()) hanging.add(name);
    await expect(add('n1', 0)).rejects.toThrow(/E_TIMEOUT|E_NO_LEADER/u);
    await cluster.advance(15_000);
    release();
    await cluster.advance(3000);
    expect(await add('n1')).toBe(1);
  });

  test('a native client leaves a member without a leader at once', async () => {
    const cluster = await testCluster({ state: counter, core: core() });
    onTestFinished(() => cluster.close());
    const client = cluster.connect();
    await client.execute(1);
    await cluster.advance(1500);
    await client.execute(1);
    await cluster.advance(100);
    const leader = await cluster.leader();
    cluster.partition(leader);
    await cluster.advance(5000);
    const sinceMs = cluster.now();
    expect(await client.execute(1)).toBe(3);
    expect(cluster.now() - sinceMs).toBeLessThan(100);
  });
});
