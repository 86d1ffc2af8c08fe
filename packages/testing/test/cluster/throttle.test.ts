import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { testCluster } from '@quorate/testing';
import { zab } from '@quorate/zab';
import { describe, expect, test } from 'vitest';

const state = {
  name: 'counter',
  initial: { total: 0 },
  apply: (counter: { total: number }, _text: string) => (counter.total += 1),
};
const kibibyte = 'x'.repeat(1024);
const patient = { timeoutMs: 40_000 };
/** Without a listener, members print their warnings about saturated links. */
const onEvent = (): void => undefined;
const bytesPerSecond = 500_000;
const transferMs = (commands: number): number => (1000 * commands * kibibyte.length) / bytesPerSecond;

describe.each(Object.entries({ raft, multiPaxos, zab }))('%s at 4 Mbit/s', (_, protocol) => {
  const core = protocol() as unknown as CoreKind<never>;

  test('a burst succeeds, and the leader stays', async () => {
    await using cluster = await testCluster({ state, core, onEvent });
    const leader = await cluster.leader();
    cluster.throttle(bytesPerSecond);
    const startMs = cluster.now();
    await Promise.all(Array.from({ length: 2048 }, () => leader.execute(kibibyte, patient)));
    expect(cluster.now() - startMs).toBeGreaterThan(transferMs(2048));
    expect(cluster.now() - startMs).toBeLessThan(1.5 * transferMs(2048));
    expect((await cluster.leader()).name).toBe(leader.name);
  });

  test('a member that the quorum needs catches up', async () => {
    await using cluster = await testCluster({ state, core, onEvent });
    const leader = await cluster.leader();
    const [behind, lost] = Object.values(cluster.members).filter((member) => member !== leader) as [typeof leader, typeof leader];
    await behind.execute('');
    await behind.close();
    for (let i = 0; i < 24; i++) await Promise.all(Array.from({ length: 64 }, () => leader.execute(kibibyte)));
    await lost.close();
    cluster.throttle(bytesPerSecond);
    await cluster.restart(behind);
    const startMs = cluster.now();
    await cluster.until(() => leader.execute('', { timeoutMs: 3000 }).then(Boolean, () => false), patient);
    expect(cluster.now() - startMs).toBeLessThan(1.5 * transferMs(1536) + 2000);
  });
});

test('a limit applies to the chosen links, until it is lifted', async () => {
  await using cluster = await testCluster({ state });
  const leader = await cluster.leader();
  const tenthsOfSecond = async (): Promise<number> => {
    const startMs = cluster.now();
    await leader.execute(kibibyte.repeat(10));
    return Math.round((cluster.now() - startMs) / 100);
  };
  cluster.throttle(100_000, { to: leader });
  expect(await tenthsOfSecond()).toBe(0);
  cluster.throttle(100_000, { from: leader, shared: true });
  expect(await tenthsOfSecond()).toBe(2);
  cluster.throttle(Infinity, { from: leader, shared: true });
  expect(await tenthsOfSecond()).toBe(0);
  expect(() => cluster.throttle(1, { from: ['n1'] as never })).toThrow('not a list');
  expect(() => cluster.throttle(1, { from: leader, to: leader })).toThrow('no link to itself');
  expect(() => cluster.throttle(1, { shared: 'no' as never })).toThrow('true or false');
  expect(() => cluster.throttle(0)).toThrow('above 0');
  expect(() => cluster.throttle(1, leader as never)).toThrow('selects links');
  expect(() => cluster.throttle(1, { to: leader, shared: true })).toThrow('Remove "to"');
});
