import { expect, test } from 'vitest';
import { isSettled, keyAt, startCluster, states } from './support/cluster.ts';

test('a split ends although a slice takes many election timeouts to cross a link', async () => {
  const cluster = await startCluster({ options: { partitionBytes: 2 * 2 ** 20 } });
  const space = await cluster.run(cluster.node('n1').createSpace('texts', { records: 'scripted' }));
  const write = (i: number) => cluster.run(space.execute(keyAt(i), { record: 'x'.repeat(100_000) }));
  for (let i = 0; i < 21; i++) await write(i);
  cluster.machines.throttle({ bytesPerMs: 125, shared: true });
  const startMs = cluster.nowMs;
  await cluster.until(() => isSettled(cluster));
  expect(states(cluster).length).toBeGreaterThan(1);
  // Half of the records go to the new leader, and from there to two followers.
  expect(cluster.nowMs - startMs).toBeLessThan((1.5 * 3 * 2 ** 20) / 125);
});
