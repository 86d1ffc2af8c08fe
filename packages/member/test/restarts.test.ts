import { expect, test, vi } from 'vitest';
import { Cluster, protocols } from './fixtures/cluster.ts';

test.each(protocols)('the only voter of %s finishes the membership change in its log after a restart', async (_, core) => {
  const cluster = await new Cluster({ core: core() }, ['a', 'b']).start();
  const [leader, follower] = await cluster.roles();
  const config = () => cluster.get(leader).status().config;
  void cluster.get(leader).removeMember(follower);
  await cluster.world.until(() => config().voters.length === 1);
  expect(config().members).toHaveLength(2);
  for (const name of [leader, follower]) cluster.crash(name);
  await cluster.open(leader);
  await cluster.world.advance(10_000);
  expect(config().members).toMatchObject([{ name: leader }]);
});

test('a follower whose first write after a restart is its commit index flushes the report of that progress', async () => {
  const cluster = await new Cluster({}, ['a', 'b', 'c', 'd', 'e']).start();
  const [leader, follower, mute] = await cluster.roles();
  await cluster.execute(leader, { add: 1 });
  for (const name of [follower, mute]) cluster.crash(name);
  // The report goes only to peers whose handshake is pending.
  await cluster.open(mute, { transport: Object.assign(cluster.network.transport(`memory://${mute}`), { send: () => true }) });
  const transport = cluster.network.transport(`memory://${follower}`);
  const [send, flush] = [vi.spyOn(transport, 'send'), vi.spyOn(transport, 'flush')];
  await cluster.open(follower, { transport });
  const host = cluster.world.host();
  const endMs = host.monotonicMs() + 3000;
  await cluster.world.until(() => {
    expect(flush.mock.invocationCallOrder.at(-1) ?? 0).toBeGreaterThanOrEqual(send.mock.invocationCallOrder.at(-1) ?? 0);
    return host.monotonicMs() > endMs;
  });
  expect(cluster.get(follower).status().applied).toBe(cluster.get(leader).status().applied);
});
