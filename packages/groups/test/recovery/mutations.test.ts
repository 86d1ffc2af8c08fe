import { defineState } from '@quorate/member';
import { expect, test } from 'vitest';
import { TestCluster } from '../support/cluster.ts';
import { backUp, grown, restore } from './notes.ts';

let runs = 0;
const notes = defineState({
  name: 'notes',
  initial: { list: [] as number[] },
  mutations: { draw: (state) => (state.list = [...state.list, ++runs]) },
});

test('a group with mutations is restored and revived without running them again', async () => {
  const cluster = await TestCluster.start({ machines: { notes } });
  const group = (node: string, name: string) => cluster.node(node).group(name, { machine: 'notes' });
  const draw = (name: string) => cluster.run(group('n1', name).execute({ type: 'draw' }));
  await cluster.run(cluster.node('n1').createGroup('g', { machine: 'notes' }));
  await draw('g');
  await cluster.run(restore(cluster as never, 'n1', 'copy', await backUp(cluster as never, 'n1')));
  expect([await draw('copy'), await draw('g')]).toEqual([
    [1, 2],
    [1, 3],
  ]);

  await cluster.advance(300);
  for (const name of ['n1', 'n2', 'n3']) cluster.crash(name);
  await cluster.restart('n1', { forceNewCluster: true });
  await cluster.run(cluster.node('n1').reviveGroup('g'));
  await draw('g');
  for (const name of ['n2', 'n3']) await cluster.join(name);
  await grown(cluster as never, 'n1', 'g', 3);
  expect(await cluster.run(group('n3', 'g').read(({ list }) => list))).toEqual([1, 3, 4]);
});
