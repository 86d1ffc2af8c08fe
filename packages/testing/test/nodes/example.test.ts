import { openNode } from '@quorate/groups';
import { testNodes } from '@quorate/testing';
import { expect, test } from 'vitest';
import { counter } from '../cluster/counter.ts';

test('a group survives the loss of a region', async () => {
  await using cluster = await testNodes({
    regions: ['eu', 'us', 'asia'],
    open: (parts) => openNode({ ...parts, machines: { counter } }),
  });
  const visits = await cluster.nodes.n2.createGroup('visits', { machine: 'counter', placement: { survive: 'region' } });
  await visits.execute({ type: 'add', amount: 2 });
  cluster.partition('n1');
  expect(await visits.read((state) => state.total)).toBe(2);
});

test('the deploy in the manual runs', async () => {
  const released = { ...counter, runsOnLeader: true };
  const next = { ...released, version: 2, minVersion: 1, initialVersion: 2 };
  await using cluster = await testNodes({ open: (parts) => openNode({ ...parts, machines: { counter: released } }) });
  await cluster.nodes.n1.createGroup('visits', { machine: 'counter' });
  await cluster.deploy({
    open: (parts) => openNode({ ...parts, machines: { counter: next } }),
    group: (node) => node.group('visits', { machine: 'counter' }),
    command: (random) => ({ type: 'add', amount: random.integer(1, 9) }),
  });
  expect(cluster.nodes.n1.status().pendingUpgrade).toBeUndefined();
});
