import { defineState } from '@quorate/member';
import { expect, test } from 'vitest';
import type { GroupOf } from '../../src/api/group.ts';
import { TestCluster } from '../support/cluster.ts';

const sum = defineState({
  name: 'sum',
  initial: { total: 0 },
  commands: { add: (state) => ++state.total },
  queries: { times: (state, { by }: { by: number }) => by * state.total },
});
const [kind, query] = [{ machine: 'sum' }, { type: 'times', by: 10 } as const];
const names = ['n1', 'n2', 'n3'];

async function watched(consistency: 'linearizable' | 'local') {
  const cluster = await TestCluster.start({ machines: { sum } });
  await cluster.run(Promise.all(names.map((name) => cluster.node(name).ready())));
  await cluster.run(cluster.node('n1').createGroup('g', { ...kind, placement: { replicas: 1 } }));
  const groups = names.map((name): GroupOf<typeof sum> => cluster.node(name).group('g', kind));
  const watches = groups.map((group) => group.watch(query, { consistency }));
  const next = () => Promise.all(watches.map(async (watch): Promise<unknown> => (await watch.next()).value));
  expect(await cluster.run(next())).toEqual([0, 0, 0]);
  return { cluster, groups, watches, next };
}

test.each(['linearizable', 'local'] as const)('%s queries work at every node, also after a move', async (consistency) => {
  const { cluster, groups, next } = await watched(consistency);
  const values = next();
  const [from] = cluster.holders('g');
  await cluster.advance(3000);
  await cluster.run(cluster.node('n1').move('g', { from, to: names.find((name) => name !== from) }));
  await cluster.run(groups[0].execute({ type: 'add' }));
  expect(await cluster.run(values)).toEqual([10, 10, 10]);
  expect(await cluster.run(Promise.all(groups.map((group) => group.read(query, { consistency }))))).toEqual([10, 10, 10]);
});

test('a watch ends with its node', async () => {
  const { cluster, next } = await watched('linearizable');
  const ends = next();
  await cluster.advance(100);
  await cluster.run(Promise.all(names.map((name) => cluster.node(name).close())));
  expect(await cluster.run(ends)).toEqual([undefined, undefined, undefined]);
});

test('a watch throws when its group is dropped', async () => {
  const { cluster, watches } = await watched('linearizable');
  const ends = Promise.allSettled(watches.map((watch) => watch.next()));
  await cluster.run(cluster.node('n1').dropGroup('g'));
  expect(await cluster.run(ends)).toMatchObject(names.map(() => ({ reason: { code: 'E_NO_GROUP' } })));
});

test.each([0, 1])('a watch that has missed a drop does not follow a new group of that name with a total of %i', async (total) => {
  const { cluster, groups, watches } = await watched('linearizable');
  await cluster.run(cluster.node('n1').dropGroup('g'));
  await cluster.run(cluster.node('n1').createGroup('g', kind));
  if (total > 0) await cluster.run(groups[0].execute({ type: 'add' }));
  const ends = Promise.allSettled(watches.map((watch) => watch.next()));
  expect(await cluster.run(ends)).toMatchObject(names.map(() => ({ reason: { code: 'E_NO_GROUP' } })));
  expect(await cluster.run(groups[1].watch(query).next())).toMatchObject({ value: 10 * total });
});
