// Under lasting overload, calls with a short timeout must not starve behind those with a long one.
import { expect, test } from 'vitest';
import { testCluster } from '../../src/index.ts';
import type { Caller } from './overload.ts';
import { book, scan, shop, times } from './shop.ts';

type Path = 'leader' | 'follower' | 'client' | 'full client';
type Kind = 'mutations' | 'commands' | 'queries';

const callMs = 40;

/** Lets callers repeat their calls for 20 s, and counts the results of the last 10 s for each timeout. The capacity is 250 calls. */
async function compete(path: Path, kind: Kind, callersByTimeout: Record<number, number>) {
  const { state, onEvent } = shop(kind === 'commands' ? kind : 'mutations');
  await using cluster = await testCluster({ state, onEvent, callMs: { book: callMs, scan: callMs } });
  const leader = await cluster.leader();
  const follower = leader.name === 'n1' ? cluster.members.n2 : cluster.members.n1;
  const client = cluster.connect(path === 'full client' ? { maxInFlight: 4 } : {});
  const caller: Caller = path === 'leader' ? leader : path === 'follower' ? follower : client;
  for (let i = 0; i < 10; i++) await caller.execute(book, { timeoutMs: 5000 });
  const startMs = cluster.now();
  const run = async ([timeout, callers]: [string, number]) => {
    const [counts, options] = [{ ok: 0, failed: 0 }, { timeoutMs: Number(timeout) }];
    const repeat = async (): Promise<void> => {
      while (cluster.now() < startMs + 20_000) {
        const [{ status }] = await Promise.allSettled([
          kind === 'queries' ? caller.read(scan, options) : caller.execute(book, options),
        ]);
        if (Math.abs(cluster.now() - startMs - 15_000) < 5000) counts[status === 'fulfilled' ? 'ok' : 'failed'] += 1;
      }
    };
    await Promise.all(times(callers, repeat));
    return counts;
  };
  return await Promise.all(Object.entries(callersByTimeout).map(run));
}

test.each<[Kind, Path]>([
  ['mutations', 'leader'],
  ['mutations', 'follower'],
  ['mutations', 'client'],
  ['mutations', 'full client'],
  ['commands', 'leader'],
  ['queries', 'leader'],
  ['queries', 'full client'],
])('%s of a %s get their share with a timeout of 1 s, beside others with 3 s', async (kind, path) => {
  const [short, long] = (await compete(path, kind, { 1000: 120, 3000: 60 })).map(({ ok }) => ok) as [number, number];
  expect(short / (short + long)).toBeGreaterThan(0.4);
  expect(short / (short + long)).toBeLessThan(0.85);
  expect(short + long).toBeGreaterThan(200);
});

test.each([
  ['a lone caller with a short timeout', { 1000: 1, 4000: 50 }],
  ['callers whose timeout is too short for the work', { 50: 2, 4000: 30 }],
  ['callers with short timeouts, until the backlog has outlasted the long one', { 1000: 40, 60_000: 40 }],
])('no call with a long timeout is dropped for %s', async (_, callers) => {
  const [, long] = await compete('leader', 'mutations', callers);
  expect(long?.failed).toBe(0);
  expect(long?.ok).toBeGreaterThan(200);
});
