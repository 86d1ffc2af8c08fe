import { describe, expect, test } from 'vitest';
import { plainMachine } from '@quorate/member/internal';
import { raft } from '@quorate/raft';
import { propose } from '../../src/directory/propose.ts';
import { counter, protocols, TestCluster } from '../support/cluster.ts';
import {
  anyNode,
  createGroups,
  directoryVoters,
  expectTotals,
  inRegions,
  isSound,
  keepWriting,
  nodesOf,
  settle,
} from '../support/scenes.ts';

const options = { healAfterMs: 2000 };
const four = { n1: {}, n2: {}, n3: {}, n4: {} };

describe.each(protocols)('%s', (_protocol, core) => {
  test('a dead node is replaced in the groups and the directory, and gets its share when it returns', async () => {
    const cluster = await TestCluster.start({ core, nodes: four, options });
    const names = await createGroups(cluster, 4);
    await cluster.until(() => hasThreeVoters(cluster));
    const nodes = await cluster.run(anyNode(cluster).listNodes());
    const victim = nodes.find(({ directoryRole }) => directoryRole === 'leader')?.name ?? '';
    cluster.crash(victim);
    await settle(cluster, (group) => isSound(group) && !nodesOf(group).includes(victim));
    expect(await directoryVoters(cluster)).toEqual(Object.keys(four).filter((name) => name !== victim));
    await cluster.restart(victim);
    await settle(cluster, (group, all) => isSound(group) && all.filter((one) => nodesOf(one).includes(victim)).length === 3);
    await expectTotals(cluster, names, 1);
  });

  test('after the loss of a region, groups regain their voters, and later their spread and their leaders', async () => {
    const cluster = await TestCluster.start({ core, nodes: inRegions('us1', 'us2', 'ap1', 'eu1'), options });
    const names = await createGroups(cluster, 2, { survive: 'region', leaderRegion: 'eu' });
    await cluster.until(() => names.every((name) => cluster.holders(name, 'leader').join() === 'eu1'), 500);
    await settle(cluster);
    cluster.crash('eu1');
    const [group] = await settle(cluster, (one) => nodesOf(one).join() === 'ap1,us1,us2');
    expect(group).toMatchObject({ health: 'at-risk', reason: expect.stringContaining('the loss of one') });
    await cluster.restart('eu1');
    await settle(cluster, (one) => isSound(one) && one.leader === 'eu1');
    await expectTotals(cluster, names, 1);
  });

  test('a fourth node gets its share, and another is drained and removed, while no call fails', async () => {
    const cluster = await TestCluster.start({ core });
    const names = await createGroups(cluster, 4);
    const finish = keepWriting(cluster, 'n1', names);
    await cluster.join('n4');
    await settle(
      cluster,
      (_, all) =>
        new Set(all.map(({ leader }) => leader)).size === 4 && all.filter((one) => nodesOf(one).includes('n4')).length === 3,
    );
    await cluster.run(cluster.node('n1').drain('n2'));
    expect(await directoryVoters(cluster)).toEqual(['n1', 'n3', 'n4']);
    await cluster.run(cluster.node('n2').removeNode('n2'));
    await settle(cluster, (group) => nodesOf(group).join() === 'n1,n3,n4');
    await finish();
    await cluster.until(() => cluster.get('n1').context.directory.nodes.size === 3);
  });

  test('a group grows from 1 to 5 replicas and shrinks again, and its only replica moves, while no call fails', async () => {
    const cluster = await TestCluster.start({ core, nodes: { ...four, n5: {} } });
    const names = await createGroups(cluster, 1, { replicas: 1 });
    const finish = keepWriting(cluster, 'n1', names);
    const keptOwnVote = new Set<boolean>();
    for (const { context } of cluster.running.values())
      context.replicas.watch(({ member }, event) => {
        if (event.type === 'config' && event.stage === 'proposed')
          keptOwnVote.add((event.config.next ?? event.config).voters.includes(member));
      });
    for (const replicas of [3, 5, 3, 1] as const) {
      await cluster.run(cluster.node('n2').setPlacement('g0', { replicas }));
      await settle(cluster, (group) => group.replicas.length === replicas);
    }
    const [from = ''] = cluster.holders('g0');
    const to = from === 'n5' ? 'n4' : 'n5';
    await cluster.run(cluster.node('n3').move('g0', { from, to }));
    await settle(cluster, (group) => group.leader === to && group.replicas.length === 1);
    expect([...keptOwnVote]).toEqual([true]);
    await finish();
  });

  test.each(['goal', 'learner', 'genesis', 'voter'])('a move goes on if its leader dies at the step: %s', async (step) => {
    const { cluster, names, leader, from, to, record, config } = await beforeMove(core);
    const reached = {
      goal: () => record()?.goal !== undefined,
      learner: () => config().learners.length > 0,
      genesis: () => record()?.replicas[3]?.genesis !== undefined,
      voter: () => config().id > 2 && config().next === undefined,
    }[step];
    const { context } = cluster.get(leader);
    const interrupt = (): void => void (cluster.running.has(leader) && reached?.() === true && cluster.crash(leader));
    const unwatch = [context.directory.watch(interrupt), context.replicas.watch(interrupt)];
    await cluster.run(cluster.node(to).move('g0', { from, to }));
    for (const end of unwatch) end();
    expect(cluster.running.has(leader)).toBe(false);
    await cluster.restart(leader);
    await settle(cluster, (group) => isSound(group) && !nodesOf(group).includes(from));
    await expectTotals(cluster, names, 1);
  });

  test('a move is given up if its joiner dies', async () => {
    const { cluster, names, leader, from, to, config } = await beforeMove(core, options);
    const { directory } = cluster.get(to).context;
    directory.watch(() => {
      if (directory.named('g0')?.replicas[3]?.genesis !== undefined) cluster.crash(to);
    });
    await expect(cluster.run(cluster.node(leader).move('g0', { from, to }))).rejects.toMatchObject({ code: 'E_UNAVAILABLE' });
    await settle(cluster, (group) => isSound(group) && nodesOf(group).includes(from));
    expect(config().members).toHaveLength(3);
    await expectTotals(cluster, names, 1);
  });

  test('a failed replica is replaced on its own node, with backoff while the replacements fail too', async () => {
    let [isBroken, failures] = [false, 0];
    const fragile = () => {
      const machine = plainMachine(counter);
      const { apply: whole } = machine;
      machine.apply = (...given) => {
        if (isBroken && ++failures > 0) throw new Error('broken');
        whole.apply(machine, given);
      };
      return machine;
    };
    const cluster = await TestCluster.start({ core, nodes: { n1: {}, n2: {}, n3: { machines: { counter: fragile } } } });
    const names = await createGroups(cluster, 1);
    isBroken = true;
    await expectTotals(cluster, names, 1);
    await cluster.advance(5000);
    expect(failures).toBeGreaterThan(1);
    expect(failures).toBeLessThan(5);
    isBroken = false;
    await settle(cluster, (group) => isSound(group) && group.replicas.length === 3);
    await cluster.until(() => cluster.get('n3').context.storage.replicas().length === 1);
    await expectTotals(cluster, names, 1);
  });

  test('a node that never started is replaced under its name, and so is one that lost its data', async () => {
    const cluster = await TestCluster.start({ core });
    cluster.crash('n3');
    const node = cluster.node('n1');
    await expect(cluster.run(node.createGroup('g0', { machine: 'counter', timeoutMs: 3000 }))).rejects.toThrow(
      /E_PLACEMENT: n3 did not start/u,
    );
    await cluster.run(node.removeNode('n3'));
    await cluster.join('n3');
    await cluster.until(() => hasThreeVoters(cluster) && cluster.get('n1').context.directory.nodes.size === 3);
    cluster.crash('n2');
    const names = await createGroups(cluster, 2);
    await settle(cluster, ({ health }) => health === 'under-replicated');
    await cluster.run(node.removeNode('n2'));
    await cluster.join('n2');
    await settle(cluster, (group) => isSound(group) && nodesOf(group).join() === 'n1,n2,n3');
    expect(await directoryVoters(cluster)).toEqual(['n1', 'n2', 'n3']);
    await expectTotals(cluster, names, 1);
  });

  test('without a directory quorum, groups serve and are listed, and changes fail', async () => {
    const cluster = await TestCluster.start({ core, nodes: inRegions('eu1', 'us1', 'ap1') });
    const names = await createGroups(cluster, 1, { replicas: 1, regions: ['eu'] });
    cluster.crash('us1');
    cluster.crash('ap1');
    const node = cluster.node('eu1');
    await cluster.run(node.createGroup('g0', { machine: 'counter' }));
    await expect(cluster.run(node.dropGroup('g0', { timeoutMs: 500 }))).rejects.toMatchObject({ outcome: 'not-applied' });
    expect(await cluster.run(node.listGroups())).toMatchObject([{ name: 'g0', leader: 'eu1', health: 'ok' }]);
    expect((await cluster.run(node.listNodes())).map(({ isUp }) => isUp)).toEqual([false, true, false]);
    await expectTotals(cluster, names, 1);
  });
});

test('a leader whose directory lags does not undo a later move', async () => {
  const { cluster, names, leader, from, to, config } = await beforeMove(raft);
  const stale = cluster.holders('g0').find((name) => name !== leader && name !== from) ?? '';
  const { directory, directoryReplica, replicas } = cluster.get(stale).context;
  const held: (() => void)[] = [];
  const [apply, query] = [directory.apply.bind(directory), directoryReplica.query.bind(directoryReplica)];
  directory.apply = (entry, ...rest) =>
    void held.push(apply.bind(undefined, entry.slice(), { ...rest[0] }, { ...rest[1], awaited: false }));
  directoryReplica.query = (...given) => void held.push(() => query(...given));
  await cluster.run(cluster.node(to).move('g0', { from, to }));
  const { id } = config();
  await cluster.run(replicas.of(1)?.replica?.transferLeadership?.(stale) ?? Promise.resolve());
  await cluster.advance(500);
  expect(held.length).toBeGreaterThan(3);
  Object.assign(directory, { apply });
  Object.assign(directoryReplica, { query });
  for (const release of held) release();
  await settle(cluster, (group) => isSound(group) && nodesOf(group).includes(to));
  expect(config().id).toBe(id);
  await expectTotals(cluster, names, 1);
});

test('a node that only the directory’s leader cannot reach keeps its replicas', async () => {
  const cluster = await TestCluster.start({ nodes: four, options });
  await createGroups(cluster, 2);
  await cluster.until(() => hasThreeVoters(cluster));
  const nodes = await cluster.run(anyNode(cluster).listNodes());
  const [leader = '', learner = ''] = ['leader', 'learner'].map(
    (role) => nodes.find((node) => node.directoryRole === role)?.name,
  );
  const { context } = cluster.get(leader);
  const before = [...context.directory.groups.values()];
  const cutOff = cluster.get(learner).context.self;
  expect(before.some(({ replicas }) => replicas.some(({ node }) => node === cutOff))).toBe(true);
  cluster.cut(leader, learner);
  await cluster.advance(5000);
  expect(context.network.isUp(cutOff)).toBe(false);
  expect([...context.directory.groups.values()]).toEqual(before);
});

test('leaders are not sent back to a node that is shutting down', async () => {
  const cluster = await TestCluster.start({ nodes: inRegions('eu1', 'us1', 'ap1') });
  await createGroups(cluster, 1, { leaderRegion: 'eu' });
  const { directoryReplica, placementCounters } = cluster.get('us1').context;
  await cluster.run(directoryReplica.transferLeadership?.('us1') ?? Promise.resolve());
  await cluster.advance(100);
  // A slow shutdown: the node's other replicas keep its connections open after this one has handed over.
  const { replicas, host } = cluster.get('eu1').context;
  const stop = replicas.stop.bind(replicas);
  replicas.stop = (how, done) => stop(how, () => host.at(host.monotonicMs() + 500, done));
  await cluster.close('eu1');
  expect(placementCounters.transfers).toBe(0);
});

function hasThreeVoters(cluster: TestCluster): boolean {
  return [...cluster.running.values()].every(({ context }) => {
    const { voters, next } = context.directoryReplica.status().config;
    return voters.length === 3 && next === undefined;
  });
}

/** Starts four nodes with one group, and chooses a move of a follower's replica to the free node. */
async function beforeMove(core: (typeof protocols)[number][1], nodeOptions = {}) {
  const cluster = await TestCluster.start({ core, nodes: four, options: nodeOptions });
  const names = await createGroups(cluster, 1);
  const [group] = await settle(cluster);
  const leader = group?.leader ?? '';
  const holders = cluster.holders('g0');
  const { directory, replicas } = cluster.get(leader).context;
  const replica = replicas.of(1)?.replica;
  if (replica === undefined) throw new Error('the leader has no replica');
  return {
    cluster,
    names,
    leader,
    from: holders.find((name) => name !== leader) ?? '',
    to: Object.keys(four).find((name) => !holders.includes(name)) ?? '',
    record: () => directory.named('g0'),
    config: () => replica.status().config,
  };
}

test("a leaving leader does not wait for a failed replica in the leader's region", async () => {
  let isBroken = false;
  const fragile = () => {
    const machine = plainMachine(counter);
    const { apply: whole } = machine;
    machine.apply = (...given) => {
      if (isBroken) throw new Error('broken');
      whole.apply(machine, given);
    };
    return machine;
  };
  const [us, ap] = [{ region: 'us' }, { region: 'ap' }];
  const nodes = { n1: us, n2: us, n3: ap, n4: ap, n5: { region: 'eu', machines: { counter: fragile } } };
  const cluster = await TestCluster.start({ nodes });
  const names = await createGroups(cluster, 1, { regions: ['eu', 'us'], leaderRegion: 'eu' });
  const { node, context } = cluster.get('n1');
  const placed = node.setPlacement('g0', { regions: ['eu', 'ap'], leaderRegion: 'eu' });
  cluster.stepUntil(() => context.directory.named('g0')?.goal !== undefined);
  isBroken = true;
  await cluster.run(Promise.allSettled([placed, node.group('g0', { machine: 'counter' }).execute(0)]));
  isBroken = false;
  await settle(cluster, (group) => nodesOf(group).join() === 'n3,n4,n5' && group.leader === 'n5');
  await expectTotals(cluster, names, 1);
});

test('a move ends at the present voters if the remaining ones would have no quorum', async () => {
  const cluster = await TestCluster.start();
  const names = await createGroups(cluster, 1);
  const [leader] = cluster.holders('g0', 'leader');
  const lost = leader === 'n3' ? 'n2' : 'n3';
  const keptNodes = new Set([leader, lost].map((name) => cluster.get(name).context.self));
  cluster.crash(lost);
  await cluster.advance(5000);
  const { directory, directoryReplica } = cluster.get(leader).context;
  const { id: group, revision, replicas } = directory.named('g0');
  const keep = replicas.filter(({ node }) => keptNodes.has(node)).map(({ member }) => member);
  propose(directoryReplica, { do: 'move', group, revision, keep, add: [] }, Infinity, () => {});
  await cluster.until(() => directory.named('g0').goal !== undefined);
  await cluster.until(() => directory.named('g0').goal === undefined, 10_000);
  expect(directory.named('g0').replicas).toEqual(replicas);
  await expectTotals(cluster, names, 1);
});

test.each(protocols)(
  '%s: an idle group that has grown survives a power loss without its first voter',
  async (_protocol, core) => {
    const cluster = await TestCluster.start({ core });
    const names = await createGroups(cluster, 1, { replicas: 1 });
    const [first] = cluster.holders('g0');
    await cluster.run(anyNode(cluster).setPlacement('g0', { replicas: 3 }));
    await settle(cluster, (group) => isSound(group) && group.replicas.length === 3);
    await cluster.advance(3000);
    const all = [...cluster.running.keys()];
    for (const name of all) cluster.crash(name);
    for (const name of all.filter((other) => other !== first)) await cluster.restart(name);
    await cluster.advance(5000);
    await expectTotals(cluster, names, 1);
  },
);
