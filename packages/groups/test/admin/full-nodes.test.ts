import { expect, test } from 'vitest';
import { propose } from '../../src/directory/propose.ts';
import { TestCluster } from '../support/cluster.ts';

test('calls that need room on a full node say so, and succeed once it has room', async () => {
  const cluster = await TestCluster.start({ nodes: { n1: { region: 'eu' }, n2: { region: 'us' }, n3: { region: 'ap' } } });
  const { node, context } = cluster.get('n1');
  const machine = { machine: 'counter' } as const;
  await cluster.run(node.createGroup('a', machine));
  const { self } = (await cluster.join('n4', { region: 'ap' })).context;
  await cluster.until(() => context.directory.nodes.has(self));
  const fill = (id: number, isFull: boolean): Promise<unknown> =>
    cluster.run(new Promise((resolve) => propose(context.directoryReplica, { do: 'fill', node: id, isFull }, Infinity, resolve)));
  await fill(self, true);
  await fill(cluster.get('n3').context.self, true);

  const naming = (names: string) => ({ message: expect.stringContaining(`Full nodes take no new replicas: ${names}.`) });
  await expect(cluster.run(node.createGroup('b', machine))).rejects.toMatchObject({ code: 'E_PLACEMENT', ...naming('n3, n4') });
  await expect(cluster.run(node.move('a', { from: 'n3', to: 'n4' }))).rejects.toMatchObject(naming('n4'));
  await cluster.run(node.setPlacement('a', { survive: 'region' }));
  await expect(cluster.run(node.drain('n3', { timeoutMs: 500 }))).rejects.toMatchObject(naming('n4'));
  expect(cluster.holders('a')).toEqual(['n1', 'n2', 'n3']);

  await fill(self, false);
  await cluster.run(node.createGroup('b', machine));
  await cluster.until(() => ['a', 'b'].every((name) => cluster.holders(name).join() === 'n1,n2,n4'));
});
