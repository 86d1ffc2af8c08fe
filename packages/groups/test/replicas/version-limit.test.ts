import { describe, expect, test } from 'vitest';
import { VersionLimit } from '../../src/replicas/version-limit.ts';
import { backUp, grown, notes, read, restore, write } from '../recovery/notes.ts';
import { protocols, TestCluster } from '../support/cluster.ts';
import { configOf, ScriptedNode } from '../support/scripted-node.ts';

const upgraded = { machines: { notes: () => ({ ...notes(), version: 2 }) } };
const nodes = { n1: upgraded, n2: upgraded, n3: {} };

function versionOf(cluster, name: string): number {
  const { replicas, directory } = cluster.get('n1').context;
  return replicas.of(directory.named(name).id).replica.status().machine.versionInForce;
}

async function create(cluster, name: string): Promise<number> {
  await cluster.run(cluster.node('n1').createGroup(name, { machine: 'notes' }));
  await write(cluster, 'n1', 'a', name);
  await read(cluster, 'n1', name);
  return versionOf(cluster, name);
}

test('the source of a split keeps its version until the split ends, while the target may catch up', () => {
  const source = { id: 1, replicas: [], partition: { space: 1 } };
  const target = { id: 2, replicas: [], partition: { space: 1, splitFrom: 1 } };
  const directory = { groups: new Map([source, target].map((group) => [group.id, group])), partitionsOf: () => [source, target] };
  const limits = () => [1, 2].map((group) => new VersionLimit({ directory }, { group }, () => []).get(() => true));
  expect(limits()).toEqual([undefined, Infinity]);
  delete target.partition.splitFrom;
  expect(limits()).toEqual([Infinity, Infinity]);
});

test.each([
  ['both vote in an upgraded group', configOf(1, [1, 2, 3]), 2],
  ['only one votes in an upgraded group', configOf(1, [1, 2]), 1],
  ['one is still joining an upgraded group', configOf(1, [1, 2], [3]), 1],
])('a new group goes by the older of two nodes that are down: %s', (_case, config, expected) => {
  const node = new ScriptedNode().withGroup();
  for (const [name, group] of Object.entries({ old: 2, new: 3 })) {
    node.apply({ do: 'create', name, machine: 'm', placement: {} });
    node.apply({ do: 'place', group, revision: 0, nodes: [3, 2, 1] });
  }
  for (const id of [2, 3]) node.setUp(id, false);
  const running = (group: number, versionInForce: number, inForce) => ({
    description: { group, machine: 'm' },
    replica: { status: () => ({ ordinal: 1, machine: { versionInForce }, config: inForce }) },
  });
  const replicas = [running(1, 2, config), running(2, 1, configOf(1, [4, 5, 6]))];
  expect(new VersionLimit(node, { group: 3 }, () => replicas).get(() => false)).toBe(expected);
});

describe.each(protocols)('%s', (_name, core) => {
  test('a new group keeps the version of a node that is slow or down, until that node is upgraded', async () => {
    const cluster = await TestCluster.start({ core, machines: { notes }, nodes });
    const { storage, host } = cluster.get('n3').context;
    const createReplica = storage.createReplica.bind(storage);
    storage.createReplica = (...given) => void host.at(host.monotonicMs() + 1700, () => createReplica(...given));
    expect(await create(cluster, 'slow')).toBe(1);
    await cluster.close('n3');
    expect(await create(cluster, 'down')).toBe(1);
    await cluster.restart('n3', upgraded);
    await cluster.until(() => versionOf(cluster, 'slow') === 2 && versionOf(cluster, 'down') === 2);
  });

  test('outside an upgrade, new groups start in the installed version although a node is down', async () => {
    const cluster = await TestCluster.start({ core, ...upgraded });
    await cluster.until(() => cluster.get('n1').context.directory.nodes.size === 3);
    await cluster.close('n3');
    expect([await create(cluster, 'first'), await create(cluster, 'second')]).toEqual([2, 2]);
  });

  test('a group that the absent node is not part of says nothing about its version', async () => {
    const cluster = await TestCluster.start({ core, machines: { notes }, nodes });
    await cluster.until(() => cluster.get('n1').context.directory.nodes.size === 3);
    await cluster.close('n3');
    await cluster.run(cluster.node('n1').createGroup('single', { machine: 'notes', placement: { replicas: 1 } }));
    await write(cluster, 'n1', 'a', 'single');
    expect(await create(cluster, 'all')).toBe(1);
  });

  test('a group that is restored at an upgraded node can grow onto the others', async () => {
    const cluster = await TestCluster.start({ core, machines: { notes }, nodes });
    await create(cluster, 'g');
    const backup = await backUp(cluster, 'n1');
    await cluster.run(restore(cluster, 'n1', 'copy', backup));
    await cluster.run(restore(cluster, 'n1', 'single', backup, { placement: { replicas: 1 } }));
    await grown(cluster, 'n1', 'copy', 3);
    expect([await read(cluster, 'n3', 'copy'), versionOf(cluster, 'copy')]).toEqual(['a,(restore)', 1]);
    await cluster.until(() => versionOf(cluster, 'single') === 2);
  });
});
