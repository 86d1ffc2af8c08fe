import { memorySharedStorage } from '@quorate/storage-memory';
import { expect, test } from 'vitest';
import { protocols, TestCluster } from '../../../tests/support/node-cluster.ts';
import { resolveNodeOptions } from '../src/api/node-options.ts';
import { startNode } from '../src/api/open-node.ts';
import { isRejoining } from '../src/node/repair-check.ts';

const start = (given) =>
  startNode(
    resolveNodeOptions({
      ...given,
      storage: memorySharedStorage({ host: given.host }),
      joinTransport: () => given.joinTransport,
    }),
  );

test.each(protocols)('%s: nodes in memory keep their groups through a rolling restart', async (_name, core) => {
  const cluster = await TestCluster.start({ core, start });
  const groups = ['a', 'b', 'c', 'd'];
  const addToAll = (at: string) =>
    cluster.run(Promise.all(groups.map((name) => cluster.node(at).group(name, { machine: 'counter' }).execute(1))));
  for (const name of groups) await cluster.run(cluster.node('n1').createGroup(name, { machine: 'counter' }));
  await addToAll('n1');
  for (const [i, name] of ['n1', 'n2', 'n3'].entries()) {
    await cluster.close(name);
    await cluster.run((await cluster.restart(name)).node.ready());
    for (const group of groups) expect(cluster.holders(group)).toEqual(['n1', 'n2', 'n3']);
    expect(await addToAll(name)).toEqual(groups.map(() => i + 2));
  }
});

test.each([
  [0, false],
  [1, true],
])('a node that was replaced %i times waits for a group that counts on a lost node: %s', (own, waits) => {
  const context = {
    storage: { isVolatile: true },
    directoryReplica: { status: () => ({ repairs: { own }, config: { members: [{ id: 1 }] } }) },
    directory: { groups: new Map([[1, { replicas: [{ node: 1 }, { node: 2 }] }]]) },
  };
  expect(isRejoining(context as never)).toBe(waits);
});
