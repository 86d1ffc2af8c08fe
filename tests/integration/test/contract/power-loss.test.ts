import { describe, expect, onTestFinished, test } from 'vitest';
import { testCluster } from '../../../../packages/testing/src/index.ts';
import { counter, protocols, TestCluster } from '../../../support/node-cluster.ts';

// Every service runs on a member or on a node. Here their disks lose what was not synced.

const names = ['n1', 'n2', 'n3'] as const;
const totalOf = ({ total }: typeof counter.initial) => total;
const kind = { machine: 'counter' } as const;

describe.each(protocols)('after a power loss under %s', (_, core) => {
  async function members() {
    const cluster = await testCluster({ state: counter, core: core() });
    onTestFinished(() => cluster.close());
    await (await cluster.leader()).execute(7);
    return cluster;
  }

  test('each member of an idle cluster has the last write by itself', async () => {
    const cluster = await members();
    await cluster.advance(1000);
    for (const name of names) cluster.crash(name);
    for (const member of Object.values(cluster.members)) {
      await cluster.restart(member);
      expect(await member.read(totalOf, { consistency: 'local' })).toBe(7);
      cluster.crash(member);
    }
  });

  test('a member that has just removed the others goes on alone', async () => {
    const cluster = await members();
    const leader = await cluster.leader();
    for (const { id, name } of leader.status().config.members) if (name !== leader.name) await leader.removeMember(id);
    for (const name of names) cluster.crash(name);
    await cluster.restart(leader);
    expect(await leader.execute(1, { timeoutMs: 30_000 })).toBe(8);
  });

  test('a node that has just removed the other one goes on alone', async () => {
    const cluster = await TestCluster.start({ core, nodes: { n1: {}, n2: {} } });
    const group = await cluster.run(cluster.node('n2').createGroup('g', kind));
    await cluster.run(group.execute(7));
    await cluster.run(cluster.node('n1').drain('n2'));
    await cluster.run(cluster.node('n1').removeNode('n2'));
    for (const name of ['n1', 'n2']) cluster.crash(name);
    const { node } = await cluster.restart('n1');
    expect(await cluster.run(node.group('g', kind).execute(1, { timeoutMs: 30_000 }))).toBe(8);
    await cluster.run(node.createGroup('next', kind));
    expect(await cluster.run(node.listNodes())).toMatchObject([{ name: 'n1' }]);
  });
});
