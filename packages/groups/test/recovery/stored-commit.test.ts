import { describe, expect, test } from 'vitest';
import { protocols, TestCluster } from '../support/cluster.ts';

const kind = { machine: 'counter' } as const;

function syncsAt(cluster: TestCluster, name: string): number {
  return Number(cluster.get(name).context.storage.journal.stats()['syncs'] ?? expect.unreachable());
}

describe.each(protocols)('the commit index of a group under %s', (_, core) => {
  test('survives a power loss on every node, and an idle group then writes nothing', async () => {
    const cluster = await TestCluster.start({ core });
    const group = await cluster.run(cluster.node('n1').createGroup('g', kind));
    await cluster.run(group.execute(7));
    await cluster.advance(3000);
    const names = [...cluster.running.keys()];
    const before = names.map((name) => syncsAt(cluster, name));
    await cluster.advance(10_000);
    expect(names.map((name) => syncsAt(cluster, name))).toEqual(before);
    for (const name of names) cluster.crash(name);
    for (const name of names) {
      const { node } = await cluster.restart(name);
      await cluster.until(() => cluster.holders('g').length === 1);
      expect(await cluster.run(node.group('g', kind).read(({ total }) => total, { consistency: 'local' }))).toBe(7);
      cluster.crash(name);
    }
  });

  test('shares its sync with other groups', async () => {
    const cluster = await TestCluster.start({ core, nodes: { n1: {} } });
    const created = Array.from({ length: 20 }, (__, i) => cluster.node('n1').createGroup(`g${i}`, kind));
    const groups = await cluster.run(Promise.all(created));
    await cluster.advance(5000);
    const before = syncsAt(cluster, 'n1');
    for (const group of groups) await cluster.run(group.execute(1));
    await cluster.advance(1000);
    expect(syncsAt(cluster, 'n1') - before - groups.length).toBeOneOf([1, 2]);
  });
});
