import { setTimeout as delay } from 'node:timers/promises';
import { hasNamespaces, hasRedis } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';
import { startSplitNetwork, type GroupPlan, type SplitNetwork } from './split-network.ts';

const unguarded: GroupPlan = { name: 'unguarded', port: 6379, options: [] };
const guarded: GroupPlan = {
  name: 'guarded',
  port: 6380,
  options: ['--min-replicas-to-write', '1', '--min-replicas-max-lag', '2'],
};
const groups = [unguarded, guarded];
const patiently = { timeout: 60_000, interval: 100 };
const cannotRun = process.env['CI'] !== 'true' && !(hasNamespaces() && hasRedis());

/** A write of the client on host 1. `outcome` is `OK`, or the first word of the error. */
interface Write {
  readonly key: string;
  readonly sentMs: number;
  readonly outcome: string;
}

/** Writes a new key to the server on host 1 every 10 ms, until the test ends. Returns the growing list of writes. */
function keepWriting({ redis }: SplitNetwork, group: GroupPlan): readonly Write[] {
  const writes: Write[] = [];
  const stop = new AbortController();
  const ended = (async () => {
    for (; !stop.signal.aborted; await delay(10)) {
      const [key, sentMs] = [`w${writes.length}`, performance.now()];
      const reply = await redis(group, 1, 'SET', key, '1');
      writes.push({ key, sentMs, outcome: reply === 'OK' ? reply : ((reply as { error: string }).error.split(' ')[0] ?? '') });
    }
  })();
  onTestFinished(() => (stop.abort(), ended));
  return writes;
}

/** Returns the outcomes in their order, without repetitions. */
function phasesOf(writes: readonly Write[]): string[] {
  return writes.map(({ outcome }) => outcome).filter((outcome, i, all) => outcome !== all[i - 1]);
}

async function primaryHost({ sentinel }: SplitNetwork, askedHost: number, { name }: GroupPlan): Promise<number> {
  const [address = ''] = await sentinel(askedHost, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name);
  return Number(/^10\.0\.0\.(\d)$/u.exec(address)?.[1]);
}

/** Waits until the members know both replicas of each group, and both have a key that was written before the partition. */
async function untilSettled({ redis, sentinel }: SplitNetwork): Promise<void> {
  for (const group of groups) {
    const linkedReplicas = async (host: number) =>
      (await sentinel(host, 'SENTINEL', 'REPLICAS', group.name)).filter((line) => line === 'ok');
    for (const host of [1, 2, 3]) await expect.poll(() => linkedReplicas(host), patiently).toHaveLength(2);
    await expect.poll(() => redis(group, 1, 'SET', 'before', '1'), patiently).toBe('OK');
    for (const host of [2, 3]) await expect.poll(() => redis(group, host, 'GET', 'before'), patiently).toBe('1');
  }
}

/** Waits until the majority has a new primary whose replica gets its writes. Returns that primary's host, and when it was named. */
async function untilFailedOver(network: SplitNetwork, group: GroupPlan): Promise<{ host: number; atMs: number }> {
  await expect.poll(() => primaryHost(network, 2, group), patiently).toBeGreaterThan(1);
  const [atMs, host] = [performance.now(), await primaryHost(network, 2, group)];
  await expect.poll(() => network.redis(group, host, 'SET', 'during', '1'), patiently).toBe('OK');
  await expect.poll(() => network.redis(group, host === 2 ? 3 : 2, 'GET', 'during'), patiently).toBe('1');
  return { host, atMs };
}

test.skipIf(cannotRun /* needs unshare, ip and redis-server */)(
  'a primary that is cut off with a client loses what it acknowledges, until min-replicas-to-write stops it or the partition heals',
  async () => {
    const network = await startSplitNetwork(groups);
    const { redis, sentinel } = network;
    await untilSettled(network);

    network.setConnected(1, false);
    const cutMs = performance.now();
    const [openWrites, guardedWrites] = [keepWriting(network, unguarded), keepWriting(network, guarded)];
    const switches = await Promise.all(groups.map(async (group) => ({ group, ...(await untilFailedOver(network, group)) })));
    const having = (writes: readonly Write[], wanted: string): Write[] => writes.filter(({ outcome }) => outcome === wanted);
    await expect.poll(() => having(guardedWrites, 'NOREPLICAS').length, patiently).toBeGreaterThan(300);

    // The member that is cut off cannot fail over, says so, and still names the primary that it knows.
    await expect
      .poll(() => sentinel(1, 'SENTINEL', 'CKQUORUM', unguarded.name), patiently)
      .toEqual([expect.stringMatching(/^NOQUORUM/u)]);
    expect(await primaryHost(network, 1, unguarded)).toBe(1);
    // Without min-replicas-to-write no write is refused. With it some are still acknowledged, but none after the first refusal.
    expect([phasesOf(openWrites), phasesOf(guardedWrites)]).toEqual([['OK'], ['OK', 'NOREPLICAS']]);

    const healedMs = performance.now();
    network.setConnected(1, true);
    for (const { group, host, atMs } of switches) {
      const writes = group === guarded ? guardedWrites : openWrites;
      await expect.poll(() => writes.at(-1)?.outcome, patiently).toBe('READONLY');
      await expect.poll(() => redis(group, 1, 'GET', 'during'), patiently).toBe('1');
      for (const each of [1, 2, 3]) {
        await expect.poll(() => primaryHost(network, each, group), patiently).toBe(host);
        // What was replicated before the partition and what the new primary accepted is everywhere. All else is gone.
        expect(((await redis(group, each, 'KEYS', '*')) as string[]).toSorted()).toEqual(['before', 'during']);
      }
      const lost = having(writes, 'OK');
      const lastLostMs = lost.at(-1)?.sentMs ?? Number.NaN;
      const demotedMs = having(writes, 'READONLY')[0]?.sentMs ?? Number.NaN;
      if (group === unguarded) expect(lastLostMs).toBeGreaterThan(atMs);
      const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
      console.info(
        `${group.name}: partition of ${seconds(healedMs - cutMs)}, new primary after ${seconds(atMs - cutMs)}, ` +
          `${lost.length} writes lost in ${seconds(lastLostMs - cutMs)}, demoted ${seconds(demotedMs - healedMs)} after the healing`,
      );
    }
  },
  180_000,
);
