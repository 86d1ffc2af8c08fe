import { testCluster } from '@quorate/testing';
import { describe, expect, onTestFinished, test } from 'vitest';

const state = {
  name: 'text',
  initial: { text: '' },
  apply: (stored: { text: string }, text: string) => void (stored.text = text),
};
const patient = { timeoutMs: 90_000 };
const bytesPerMs = 125;
const largest = 'x'.repeat(2_000_000);
const transferMs = largest.length / bytesPerMs;

/** Returns a cluster, and a client that begins at n1. All links, or those between members, have 1 Mbit/s. */
async function narrow(links: 'all' | 'members', leader: 'n1' | 'n2' = 'n1', limits = {}) {
  const cluster = await testCluster({ state, limits, onEvent() {} });
  onTestFinished(() => cluster.close());
  await (await cluster.leader()).transferLeadership(leader);
  await cluster.leader();
  const names = ['n1', 'n2', 'n3'] as const;
  if (links === 'all') cluster.throttle(1000 * bytesPerMs);
  else for (const from of names) for (const to of names) if (from !== to) cluster.throttle(1000 * bytesPerMs, { from, to });
  return { cluster, client: cluster.connect(), startMs: cluster.now() };
}

describe.each([
  ['all', 'n1', 2],
  ['all', 'n2', 3],
  ['members', 'n1', 1],
  ['members', 'n2', 2],
] as const)('narrow links (%s), with the leader %s', (links, leader, hops) => {
  // A client moves to the leader once it is idle.
  const moves = Number(leader !== 'n1');

  test('the largest command is sent once', async () => {
    const { cluster, client, startMs } = await narrow(links, leader);
    await client.execute(largest, patient);
    expect(cluster.now() - startMs).toBeLessThan(1.2 * hops * transferMs);
    expect(client.status().linksLost).toBeLessThanOrEqual(moves);
  });

  test('a burst passes all links at the same time', async () => {
    const { cluster, client, startMs } = await narrow(links, leader);
    await Promise.all(Array.from({ length: 2000 }, () => client.execute('x'.repeat(1000), patient)));
    expect(cluster.now() - startMs).toBeLessThan(1.5 * transferMs);
    expect(client.status().linksLost).toBeLessThanOrEqual(moves);
  });
});

test('a large answer is sent once', async () => {
  const { cluster, client } = await narrow('all');
  await cluster.members.n1.execute(largest, patient);
  const startMs = cluster.now();
  expect(await client.read(({ text }) => text.length, patient)).toBe(largest.length);
  expect(cluster.now() - startMs).toBeLessThan(1.2 * transferMs);
  expect(client.status().linksLost).toBe(0);
});

test('the deadline of a call holds, and a member that falls silent is left after the stall timeout', async () => {
  const { cluster, client, startMs } = await narrow('all');
  await expect(client.execute(largest)).rejects.toMatchObject({ code: 'E_TIMEOUT' });
  expect([Math.round((cluster.now() - startMs) / 1000), client.status().linksLost]).toEqual([5, 0]);
  cluster.throttle(1, { from: 'n1' });
  await cluster.until(() => client.status().linksLost === 1, { timeoutMs: 2100 });
});

test('requests that arrive slowly count against the memory for clients', async () => {
  const { cluster, client } = await narrow('all', 'n1', { clientQueueBytes: 2_200_000, clientBytes: 2_200_000 });
  const clients = [client, cluster.connect()];
  await Promise.allSettled(clients.map((one) => one.execute(largest, { timeoutMs: 12_000 })));
  expect(clients.filter((one) => one.status().linksLost > 0)).toHaveLength(1);
});
