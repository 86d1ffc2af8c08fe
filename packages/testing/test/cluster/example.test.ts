import { testCluster } from '@quorate/testing';
import { expect, test } from 'vitest';
import { counter } from './counter.ts';

test('the total survives the crash of the leader', async () => {
  await using cluster = await testCluster({ state: counter });
  await cluster.members.n1.execute({ type: 'add', amount: 2 });
  cluster.crash(await cluster.leader());
  const leader = await cluster.leader();
  expect(await leader.execute({ type: 'add', amount: 3 })).toBe(5);
});
