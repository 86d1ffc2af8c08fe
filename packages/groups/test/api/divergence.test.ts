import { expect, test } from 'vitest';
import { protocols, TestCluster } from '../support/cluster.ts';

test.each(protocols)(
  '%s: a group whose states differ is reported, stays asleep, and takes a chosen state',
  async (_name, core) => {
    let draws = 0;
    const counter = { name: 'draws', initial: { total: 0 }, apply: (state: { total: number }) => (state.total = ++draws) };
    const cluster = await TestCluster.start({ core, machines: { counter } });
    const nodes = [...cluster.running.values()].map(({ node }) => node);
    const groups = nodes.map((node) => node.group('a', { machine: 'counter' }));
    const totals = () =>
      cluster.run(Promise.all(groups.map((group) => group.read(({ total }) => total, { consistency: 'local' }))));
    await cluster.run(nodes[0].createGroup('a', { machine: 'counter' }));
    await cluster.run(groups[0].execute({ add: 1 }));
    await cluster.advance(5000);
    for (const node of nodes) {
      expect(node.status().divergence).toMatchObject([{ group: 'a', sides: [['n1'], ['n2'], ['n3']] }]);
      expect(node.metrics()).toContain('\nquorate_node_diverged_groups 1\n');
    }

    const replicas = [...cluster.running.values()].flatMap(({ context }) => [...context.replicas.all()]);
    const turns = () => replicas.map(({ replica }) => replica?.status().counters.turns);
    const before = turns();
    await cluster.advance(30_000);
    expect(turns()).toEqual(before);

    expect(await cluster.run(nodes[0].listGroups())).toMatchObject([
      { health: 'no-quorum', reason: expect.stringContaining('imposeState') },
    ]);
    const follower = replicas.findIndex(({ isLeader }) => !isLeader);
    const kept = (await totals())[follower];
    await cluster.run(nodes[follower].imposeState('a'));
    await cluster.advance(10_000);
    expect(await totals()).toEqual([kept, kept, kept]);
    expect(nodes.flatMap((node) => node.status().divergence ?? [])).toEqual([]);
    await expect(nodes[0].imposeState('b')).rejects.toMatchObject({ code: 'E_NO_GROUP' });
  },
);

test.each(protocols)('%s: a wrong replica neither leads nor answers, and its node asks the others', async (_name, core) => {
  const cluster = await TestCluster.start({ core });
  const kind = { machine: 'counter' } as const;
  await cluster.run((await cluster.run(cluster.node('n1').createGroup('a', kind))).execute(1));
  await cluster.advance(5000);
  const [name] = cluster.holders('a', 'leader');
  const [wrong] = cluster.get(name).context.replicas.all();
  wrong.machine.state().total = 100;
  const group = cluster.node(name).group('a', kind);
  await cluster.run(group.execute(1));
  await cluster.advance(5000);
  const { leaderChanges } = wrong.replica.status().counters;
  const read = (consistency) => cluster.run(group.read(({ total }) => total, { consistency }));
  expect([await cluster.run(group.execute(1)), await read('linearizable'), await read('local')]).toEqual([3, 3, 102]);
  expect(await cluster.run(cluster.node(name).listGroups())).toMatchObject([
    { health: 'at-risk', reason: `its state on ${name} is wrong.` },
  ]);
  await cluster.advance(60_000);
  expect([wrong.isLeader, wrong.state, wrong.replica.status().counters.leaderChanges]).toEqual([false, 'running', leaderChanges]);
});
