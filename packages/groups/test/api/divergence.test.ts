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

    const follower = replicas.findIndex(({ isLeader }) => !isLeader);
    const kept = (await totals())[follower];
    await cluster.run(nodes[follower].imposeState('a'));
    await cluster.advance(10_000);
    expect(await totals()).toEqual([kept, kept, kept]);
    expect(nodes.flatMap((node) => node.status().divergence ?? [])).toEqual([]);
    await expect(nodes[0].imposeState('b')).rejects.toMatchObject({ code: 'E_NO_GROUP' });
  },
);
