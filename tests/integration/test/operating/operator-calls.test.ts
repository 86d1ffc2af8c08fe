import { failure } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { memoryStorage } from '@quorate/storage-memory';
import { describe, expect, test } from 'vitest';
import { protocols, withMembers } from '../fixtures/virtual-members.ts';
import type { Counter } from '../fixtures/virtual-members.ts';

async function add(member: Counter, times: number): Promise<void> {
  await Promise.all(Array.from({ length: times }, () => member.execute(1)));
}

describe.each(protocols)('%s', (_name, core) => {
  test('a snapshot compacts the log, and serves a restart and a member that is behind', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found();
      await cluster.at(other).close();
      await add(cluster.at(follower), 20);
      for (const member of [cluster.at(leader), cluster.at(follower)]) {
        await member.read(() => 0);
        const { applied } = member.status();
        const [one, same] = await Promise.all([member.snapshot(), member.snapshot()]);
        expect([one.index, same, await member.snapshot()]).toEqual([applied, one, one]);
        expect(member.status()).toMatchObject({ snapshot: one, core: { first: applied + 1 }, counters: { snapshotsTaken: 1 } });
      }
      const { snapshot } = cluster.at(follower).status();
      await cluster.at(follower).close();
      expect((await cluster.openFounder(follower)).status().snapshot).toEqual(snapshot);
      expect(await (await cluster.openFounder(other)).read(({ total }) => total)).toBe(21);
      expect(cluster.at(other).status().counters.snapshotsReceived).toBe(1);
    }));

  test('each member knows the leader’s client URL, until it loses the leader', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found((name) => ({ advertiseClientUrl: `https://${name}.test` }));
      const seen = (): unknown => [leader, follower, other].map((name) => cluster.at(name).leader()?.clientUrl);
      await cluster.pass(300);
      expect(seen()).toEqual(Array.from({ length: 3 }, () => `https://${leader}.test`));
      await cluster.at(leader).transferLeadership(follower);
      await cluster.pass(300);
      cluster.connect('cut', other);
      await cluster.until(() => cluster.at(other).leader() === undefined);
      expect(seen()).toEqual([`https://${follower}.test`, `https://${follower}.test`, undefined]);
      await cluster.at(leader).close();
      expect(cluster.at(leader).leader()).toBeUndefined();
    }));

  test('leader and followers report who is reachable, and how far behind', () =>
    withMembers(core, async (cluster) => {
      const { leader, follower, other } = await cluster.found((name) => ({ advertiseClientUrl: `tcp://${name}:1` }));
      const view = async (at: string, of: string) => (await cluster.at(at).peers()).find(({ name }) => name === of);
      await cluster.pass(300);
      const { applied } = cluster.at(leader).status();
      const healthy = { reachable: true, applied, lag: 0, roundTripMs: expect.any(Number) as number };
      expect(await view(leader, other)).toMatchObject({ ...healthy, role: 'follower', clientUrl: `tcp://${other}:1` });
      expect(await view(other, leader)).toMatchObject({ ...healthy, role: 'leader' });
      cluster.connect('cut', other, [leader]);
      await add(cluster.at(leader), 5);
      expect(await view(follower, other)).toMatchObject({ reachable: true, applied, lag: 5 });
      expect(await view(leader, other)).toMatchObject({ reachable: false, applied: undefined, lag: undefined });
      cluster.connect('cut', other);
      expect((await cluster.at(other).peers()).map(({ reachable }) => reachable)).toEqual([false, false]);
    }));
});

test('peers() waits only for a peer that is connected but silent, and reports it as unreachable', () =>
  withMembers(raft as never, async (cluster) => {
    const transport = cluster.network.transport('memory://n3');
    await cluster.openFounder('n1');
    await cluster.openFounder('n2');
    await (await cluster.openFounder('n3', { transport })).execute(1, { timeoutMs: 30_000 });
    const askedMs = cluster.host.monotonicMs();
    expect(await cluster.at('n1').peers({ timeoutMs: 250 })).toMatchObject([{ reachable: true }, { reachable: true }]);
    expect(cluster.host.monotonicMs() - askedMs).toBeLessThan(50);
    transport.send = () => true;
    const startMs = cluster.host.monotonicMs();
    expect(await cluster.at('n1').peers({ timeoutMs: 250 })).toMatchObject([{ reachable: true }, { reachable: false }]);
    expect(cluster.host.monotonicMs() - startMs).toBeCloseTo(250);
    await expect(Promise.all([cluster.at('n1').peers({ timeoutMs: 60_000 }), cluster.at('n1').close()])).rejects.toThrow(
      'E_STOPPED',
    );
    await expect(cluster.at('n1').peers()).rejects.toThrow('E_STOPPED');
  }));

test('a snapshot that fails, hangs or is cut short rejects with the cause', () =>
  withMembers(raft as never, async (cluster) => {
    const storage = memoryStorage({ host: cluster.host });
    const member = await cluster.open('n1', { storage });
    const writer = storage.snapshots.writer.bind(storage.snapshots);
    await add(member, 1);
    storage.snapshots.writer = (_meta, _resume, done) => done(failure('E_DISK_FULL', 'no space.', 74));
    await expect(member.snapshot()).rejects.toThrow('E_UNAVAILABLE: no snapshot was taken: E_DISK_FULL: no space.');
    storage.snapshots.writer = writer;
    expect((await member.snapshot()).index).toBe(member.status().applied);
    await add(member, 1);
    storage.snapshots.writer = () => undefined;
    await expect(member.snapshot({ timeoutMs: 100 })).rejects.toThrow('E_TIMEOUT');
    await expect(Promise.all([member.snapshot(), member.close()])).rejects.toThrow('E_STOPPED');
    await expect(member.snapshot()).rejects.toThrow('E_STOPPED');
  }));

test('a state that cannot be written fails the snapshot', () =>
  withMembers(raft as never, async (cluster) => {
    const state = { name: 'broken', initial: { total: 0 }, apply: (own: object) => (Object.assign(own, { total: 1n }), 0) };
    const member = await cluster.open('n1', { state });
    await expect(member.execute(1)).rejects.toThrow('E_STATE_MACHINE');
    await expect(member.snapshot()).rejects.toThrow('E_STATE_MACHINE: no snapshot was taken');
  }));

test('a call during a snapshot gets a later one, and scheduled snapshots keep their tail afterwards', () =>
  withMembers(raft as never, async (cluster) => {
    const storage = memoryStorage({ host: cluster.host });
    const member = await cluster.open('n1', { storage, snapshotCount: 50, limits: { snapshotGrowthBytes: 0 } });
    const writer = storage.snapshots.writer.bind(storage.snapshots);
    storage.snapshots.writer = (...given) => void cluster.host.at(cluster.host.monotonicMs() + 100, () => writer(...given));
    await add(member, 1);
    const first = member.snapshot();
    await cluster.pass(10);
    await add(member, 1);
    const { index } = await member.snapshot();
    expect(index).toBe((await first).index + 1);
    await add(member, 100);
    await cluster.until(() => member.status().snapshot.index > index);
    expect(member.status().core?.first).toBe(index + 1);
  }));
