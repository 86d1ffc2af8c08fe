import type { Stamp } from '@quorate/interface';
import { describe, expect, it } from 'vitest';
import { protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

const fees = (version: number, fee: (stamp: Stamp) => number) => ({
  name: 'fees',
  initial: { total: 0 },
  version,
  apply: (state: { total: number }, _: object, stamp: Stamp) => (state.total += fee(stamp)),
});
const [first, careless] = [fees(1, () => 10), fees(2, () => 11)];
const careful = fees(2, ({ version }) => (version === 1 ? 10 : 11));

describe.each(protocols)('a restart with new code on %s', (_, core) => {
  async function charged(state: object = first): Promise<Deployed> {
    const cluster = await new Deployed({ core: core(), state, allowJoin: true }).start();
    await cluster.lead('a');
    for (let i = 0; i < 3; i++) await cluster.send('a', {});
    return cluster;
  }

  it.each([1, 2])('keeps the total at version %i, also for a member that joins later', async (version) => {
    const [cluster, state] = [await charged(), fees(version, () => 11)];
    await cluster.deploy(state, ['b', 'a', 'c']);
    const join = { members: { d: 'memory://d' }, join: 'memory://a', joinTransport: cluster.network.transport() };
    await cluster.world.run((await cluster.open('d', { state, ...join })).ready());
    expect(await cluster.states()).toEqual(times(4, { total: 30 }));
    expect([...cluster.warnings, ...cluster.errors]).toEqual([]);
  });

  it('keeps the total if all members close right after a reply', async () => {
    const cluster = await charged();
    await cluster.close('a', 'b', 'c');
    await cluster.start(() => ({ state: careless }));
    expect(await cluster.states()).toEqual(times(3, { total: 30 }));
  });

  it('applies no command twice under load, and does not warn', async () => {
    const seen: number[] = [];
    const noting = (version: number) => fees(version, ({ ordinal }) => seen.push(ordinal) && 10);
    const cluster = await charged();
    await cluster.deploy(noting(1), ['b']);
    const [stop, begunMs] = [cluster.load('a', () => ({})), cluster.world.nowMs];
    await cluster.advance(5);
    await cluster.close('b');
    expect(cluster.world.nowMs - begunMs).toBeLessThan(100);
    const count = await stop();
    await cluster.open('b', { state: noting(2) });
    expect(await cluster.states()).toEqual(times(3, { total: 30 + 10 * count }));
    expect(seen).toHaveLength(count);
    expect(cluster.warnings).toEqual([]);
  });

  it('takes its snapshot without a quorum, although a command waits', async () => {
    const cluster = await charged();
    await cluster.states();
    cluster.isolate('a');
    const waiting = cluster
      .get('a')
      .execute({}, { timeoutMs: 60_000 })
      .catch(() => 'failed');
    await cluster.advance(1);
    await cluster.world.run(cluster.get('a').close({ timeoutMs: 400 }));
    expect(await waiting).toBe('failed');
    const member = await cluster.open('a', { state: careless });
    expect(await cluster.world.run(member.read(({ total }) => total, { consistency: 'local' }))).toBe(30);
  });

  it('warns of a replay across versions after a crash, and only then', async () => {
    const cluster = await charged();
    await cluster.deploy(first, ['b']);
    await cluster.send('a', {});
    await cluster.states();
    for (const state of [first, careful]) {
      expect(cluster.warnings).toEqual([]);
      cluster.crash('b');
      await cluster.open('b', { state });
      await cluster.states();
    }
    expect(cluster.warnings).toEqual([expect.stringContaining('commands of version 1 are replayed through version 2 of fees')]);
  });

  it('needs no old branch after an activation, even after a crash', async () => {
    const cluster = await charged();
    await cluster.deploy(careful, ['a', 'b']);
    await cluster.send('a', {});
    await cluster.deploy(careful, ['c']);
    cluster.crash('b');
    await cluster.open('b', { state: careless });
    expect(await cluster.states()).toEqual(times(3, { total: 40 }));
  });
});

describe('close', () => {
  it.each([
    [first, 0, 'higher timeoutMs'],
    [fees(1, () => Number.NaN), 1000, 'the state machine failed'],
  ])('warns if it has written no snapshot (%#)', async (state, timeoutMs, cause) => {
    const cluster = await new Deployed({ state }, ['a']).start();
    await cluster.send('a', {}).catch(() => undefined);
    await cluster.world.run(cluster.get('a').close({ timeoutMs }));
    expect(cluster.warnings).toEqual([expect.stringMatching(`closes without a snapshot.*${cause}`)]);
  });

  it('writes no second snapshot of an unchanged state, and takes the arguments of a listener', async () => {
    const cluster = await new Deployed({ state: first }, ['a']).start();
    await cluster.send('a', {});
    await cluster.deploy(first);
    expect(() => cluster.get('a').close({ timeoutMs: -1 })).toThrow('timeoutMs');
    const listener: (signal: string) => Promise<void> = cluster.get('a').close;
    await cluster.world.run(listener('SIGTERM'));
    expect(cluster.get('a').status()).toMatchObject({ state: 'stopped', counters: { snapshotsTaken: 0 } });
  });
});
