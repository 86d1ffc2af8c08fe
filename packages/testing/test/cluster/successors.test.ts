import { describe, expect, test } from 'vitest';
import { testCluster } from '../../src/index.ts';
import { cores } from '../busy/shop.ts';

const state = { name: 'counter', initial: { total: 0 }, apply: (counter: { total: number }, _text: string) => ++counter.total };
const patient = { timeoutMs: 60_000 };

/** Returns a cluster that n1 leads. */
async function start(options: object) {
  const cluster = await testCluster({ state, size: 3, onEvent() {}, ...options });
  await (await cluster.leader()).transferLeadership('n1');
  await cluster.members.n3.execute('');
  return cluster;
}

type Cluster = Awaited<ReturnType<typeof start>>;

/** Writes at a member every 50 ms for two seconds, and returns the longest duration. */
async function longestWriteMs(cluster: Cluster, member: Cluster['members']['n1']): Promise<number> {
  const calls: Promise<number>[] = [];
  for (let i = 0; i < 40; i++, await cluster.advance(50)) {
    const startMs = cluster.now();
    calls.push(member.execute('').then(() => cluster.now() - startMs));
  }
  return Math.max(...(await Promise.all(calls)));
}

/** Leaves a member several seconds behind. */
async function fallBehind(cluster: Cluster, name: 'n2' | 'n3'): Promise<void> {
  cluster.throttle(125_000, { to: name });
  await cluster.members.n1.execute('x'.repeat(600_000));
}

const faults = { frozen: (cluster: Cluster, name: 'n2' | 'n3') => cluster.pause(name, 20_000), behind: fallBehind };

describe.each(cores)('with %s', (_, core) => {
  test.each(['frozen', 'behind'] as const)('a leader that closes passes over the first follower if that is %s', async (fault) => {
    await using cluster = await start({ core: core(), size: 5 });
    const { voters, members } = cluster.members.n1.status().config;
    const [sick, healthy] = voters.map((id) => members.find((one) => one.id === id)?.name).filter((name) => name !== 'n1');
    await faults[fault](cluster, sick as 'n2');
    const closed = cluster.members.n1.close();
    expect(
      await longestWriteMs(
        cluster,
        Object.values(cluster.members).find(({ name }) => name === healthy)!,
      ),
    ).toBeLessThan(100);
    await closed;
    expect((await cluster.leader()).name).not.toBe(sick);
  });

  test('a leader that closes serves its followers while it waits for the preferred successor', async () => {
    await using cluster = await start({ core: core(), size: 5, preferredLeaders: ['n1', 'n2', 'n4'] });
    cluster.pause('n2', 20_000);
    const closed = cluster.members.n1.close();
    expect(await longestWriteMs(cluster, cluster.members.n3)).toBeLessThan(100);
    await closed;
    expect((await cluster.leader()).name).toBe('n4');
  });

  test('a named target may catch up for as long as the caller allows, and commands go on meanwhile', async () => {
    await using cluster = await start({ core: core() });
    await fallBehind(cluster, 'n2');
    const { n3 } = cluster.members;
    const refusal = { code: 'E_NOT_CAUGHT_UP', outcome: 'not-applied' };
    await expect(cluster.members.n1.transferLeadership('n2', { timeoutMs: 1000 })).rejects.toMatchObject(refusal);
    const moved = n3.transferLeadership('n2', patient);
    expect(await longestWriteMs(cluster, cluster.members.n3)).toBeLessThan(100);
    expect(await moved).toBe('n2');
  });

  test('a transfer succeeds while large commands wait for narrow links', async () => {
    await using cluster = await start({ core: core() });
    cluster.throttle(125_000);
    const { n1 } = cluster.members;
    const calls = Array.from({ length: 2 }, () => n1.execute('x'.repeat(300_000), patient));
    await cluster.advance(5);
    expect(await n1.transferLeadership('n2', patient)).toBe('n2');
    await Promise.all(calls);
  });
});

test('a leader without a fit successor hands over to the voter that has applied the most', async () => {
  await using cluster = await start({ callMs: { listener: 100 } });
  const { n1, n2, n3 } = cluster.members;
  n2.subscribe(() => {});
  for (let i = 0; i < 2; i++) n3.subscribe(() => {});
  await Promise.all(Array.from({ length: 40 }, () => n1.execute('')));
  await n1.close();
  expect((await cluster.leader()).name).toBe('n2');
});

test('a leader whose followers are silent closes after an election timeout', async () => {
  await using cluster = await start({});
  await cluster.advance(200);
  for (const name of ['n2', 'n3'] as const) cluster.pause(name, 20_000);
  const startMs = cluster.now();
  await cluster.members.n1.close();
  expect(cluster.now() - startMs).toBeLessThan(1200);
});
