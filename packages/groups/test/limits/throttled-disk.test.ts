import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { machines, ThrottledCluster } from './throttled-cluster.ts';

const windowBytes = 40_000;
const limits = { core: { windowBytes, messageBytes: 20_000, uncommittedBytes: 200_000 } };
/** Three times what a throttled disk writes, in commands of 15 kB. */
const load = { bytesPerMs: 150, forMs: 12_000 };
const throttled = 50;

async function start(kind: string, core: CoreKind<never>, options?: object): Promise<ThrottledCluster> {
  const cluster = new ThrottledCluster();
  await (kind === 'members' ? cluster.startMembers(core, options) : cluster.startNodes(core, 3, options));
  return cluster;
}

describe.each(Object.entries({ raft, 'multi-paxos': multiPaxos, zab }))('%s', (_name, protocol) => {
  const core = protocol({ heartbeatMs: 200, electionTimeoutMs: 1000 }) as unknown as CoreKind<never>;

  describe.each(['members', 'nodes'])('on %s', (kind) => {
    test('a leader whose disk falls behind hands over, and leads again only when the disk has kept up for a while', async () => {
      const cluster = await start(kind, core);
      cluster.throttle(0, throttled);
      expect(await cluster.write(1, { ...load, forMs: 6000 })).toBeGreaterThan(0.9);
      expect(cluster.log.join('\n')).toMatch(/n0: .*transferring leadership, because the disk/u);
      expect(cluster.elected).not.toEqual([]);
      // The disk catches up between the bursts.
      for (let burst = 0; burst < 3; burst++) {
        await cluster.driver.advance(25_000);
        expect(await cluster.write(1, { ...load, forMs: 2000 })).toBe(1);
      }
      expect(cluster.elected).not.toContain(0);
      await cluster.driver.until(() => cluster.elected.includes(0), 180_000);
    });

    test('a leader that shares a backlog with its followers stays', async () => {
      const cluster = await start(kind, core);
      // All disks need seven seconds for this burst. One slow sync puts the leader's disk two seconds behind the others.
      for (const machine of machines) cluster.throttle(machine, machine === 0 ? 300 : 1000);
      await cluster.write(1, { bytesPerMs: 10_000, forMs: 700 });
      cluster.throttle(0, 1000);
      // A follower is fit to lead only once the backlog has ended.
      await cluster.driver.advance(12_000);
      expect(cluster.peakBytes[0]).toBeGreaterThan(6_000_000);
      expect(cluster.log.join('\n')).not.toContain('because the disk');
      expect(cluster.elected).toEqual([]);
    });
  });

  test.each(['own', 'forwarded'])('a leader that cannot hand over refuses %s commands beyond a bound', async (origin) => {
    const cluster = await start('members', core, { limits });
    cluster.ignoresTransfers = true;
    cluster.throttle(0, 120);
    await cluster.write(origin === 'own' ? 0 : 1, { bytesPerMs: 900, forMs: 4000 });
    expect(cluster.elected).toEqual([]);
    expect(cluster.peakBytes[0]).toBeLessThan(limits.core.uncommittedBytes + 91_000);
  });

  test('a node withdraws while its followers together have too much waiting for the disk', async () => {
    const cluster = await start('nodes', core, { limits: { inFlightBytes: 1_500_000 } });
    cluster.throttle(2, 1000);
    await cluster.write(1, { bytesPerMs: 6000, forMs: 4500 });
    expect(cluster.log.join('\n')).toMatch(/n2: E_DISK_STALLED: too many entries wait/u);
    expect(cluster.peakBytes[2]).toBeLessThan(13_500_000);
    cluster.throttle(2, Infinity);
    await cluster.driver.advance(10_000);
    expect(await cluster.write(2, { ...load, forMs: 100 })).toBe(1);
  });

  test('a follower takes entries no faster than its disk writes them, and catches up later', async () => {
    const cluster = await start('members', core, { limits });
    cluster.throttle(2, 25);
    expect(await cluster.write(1, load)).toBe(1);
    expect(cluster.peakBytes[2]).toBeLessThan(3 * windowBytes);
    cluster.throttle(2, Infinity);
    await cluster.driver.advance(8000);
    expect(await cluster.write(2, { ...load, forMs: 100 })).toBe(1);
  });
});
