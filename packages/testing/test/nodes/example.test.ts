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
