import type { CoreKind, StateMachine } from '@quorate/interface';
import { plainMachine, encodeCommand, decodeReply } from '@quorate/member/internal';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { describe, expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import { testCluster } from '../../src/index.ts';
import { counter } from './counter.ts';

const one = { type: 'add', amount: 1 } as const;
const total = (state: { total: number }): number => state.total;
const cores = Object.entries({ raft, multiPaxos, zab }) as [string, () => CoreKind<never>][];

describe.each(cores)('a test cluster with %s', (_name, core) => {
  test('times out in a minority, elects a leader in the majority, and catches up after healing', async () => {
    await using cluster = await testCluster({ state: counter, core: core(), size: 5 });
    const old = await cluster.leader();
    cluster.partition(old);
    const leader = await cluster.leader();
    expect(leader.name).not.toBe(old.name);
    await leader.execute(one);
    const beforeMs = cluster.now();
    await expect(old.read(total, { timeoutMs: 3000 })).rejects.toMatchObject({ outcome: 'not-applied' });
    expect(cluster.now() - beforeMs).toBeCloseTo(3000, -1);
    cluster.heal();
    expect(await old.read(total)).toBe(1);
  });

  test('keeps acknowledged commands, and applies them once, when all members lose power', async () => {
    await using cluster = await testCluster({ state: counter, core: core(), snapshotCount: 4 });
    const client = cluster.connect();
    for (let i = 0; i < 10; i++) await client.execute(one);
    const members = Object.values(cluster.members);
    for (const member of members) cluster.crash(member);
    const retried = client.execute(one, { timeoutMs: 30_000 });
    for (const member of members) await cluster.restart(member);
    expect(await retried).toBe(11);
    expect(await Promise.all(members.map((member) => member.read(total)))).toEqual([11, 11, 11]);
    expect(counter.initial).toEqual({ total: 0 });
  });
});

test('keeps the types of replies, events and names', async () => {
  await using cluster = await testCluster({ state: counter, size: 2 });
  expectTypeOf(await cluster.members.n1.execute(one)).toEqualTypeOf<number>();
  expectTypeOf(await cluster.connect().execute({ type: 'describe' })).toEqualTypeOf<string>();
  expectTypeOf<keyof typeof cluster.members>().toEqualTypeOf<'n1' | 'n2'>();
  // @ts-expect-error There are only two members.
  expect(() => cluster.crash('n3')).toThrow('no member called "n3". Pass one of n1, n2.');
});

test('gives the same run for the same seed, and another one for another seed', async () => {
  const run = async (seed: number): Promise<string> => {
    const trace: unknown[] = [];
    await using cluster = await testCluster({ state: counter, seed, onEvent: (event, name) => trace.push(name, event) });
    await Promise.all([cluster.connect().execute(one), cluster.members.n2.execute(one)]);
    await cluster.restart(await cluster.leader());
    return JSON.stringify([trace, (await cluster.leader()).status().identity, cluster.now()]);
  };
  const [first, second, other] = await Promise.all([run(7), run(7), run(8)]);
  expect(second).toBe(first);
  expect(other).not.toBe(first);
});

test('a crash rejects pending calls, and may or may not lose the command that was being synced', async () => {
  const totals = new Set<number>();
  for (let seed = 0; seed < 12; seed++) {
    await using cluster = await testCluster({ state: counter, size: 1, seed });
    const member = await cluster.leader();
    const pending = member.execute(one);
    await cluster.advance(0.5);
    cluster.crash(member);
    await expect(pending).rejects.toMatchObject({ code: 'E_STOPPED', outcome: 'unknown' });
    await expect(member.execute(one)).rejects.toMatchObject({ message: expect.stringContaining("cluster.restart('n1')") });
    await cluster.restart(member);
    totals.add(await member.read(total));
  }
  expect(totals).toEqual(new Set([0, 1]));
});

test('time stands still between calls, and advance moves it exactly', async () => {
  await using cluster = await testCluster({ state: counter });
  const beforeMs = cluster.now();
  // Real time must pass here, to show that virtual time does not follow it.
  await new Promise((resolve) => setTimeout(resolve, 5));
  expect(cluster.now()).toBe(beforeMs);
  await Promise.all([cluster.advance(300), cluster.advance(500)]);
  expect(cluster.now()).toBe(beforeMs + 500);
});

test('waiting for what cannot happen rejects, and says what the members are', async () => {
  await using cluster = await testCluster({ state: counter });
  await cluster.leader();
  cluster.crash('n1');
  cluster.partition('n2');
  await expect(cluster.leader({ timeoutMs: 5000 })).rejects.toThrow(/no leader had a majority within 5000 ms.*n1: down/u);
  await expect(cluster.members.n2.execute(one)).rejects.toMatchObject({ name: 'ConsensusError' });
  await expect(cluster.until(() => false, { timeoutMs: 50 })).rejects.toMatchObject({ code: 'E_TIMEOUT' });
});

describe.each([false, true])('with fake timers: %s', (isFake) => {
  const useTimers = (): void => {
    if (isFake) vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
  };

  test('a watcher alone moves time, at a member and at a client', async () => {
    useTimers();
    await using cluster = await testCluster({ state: counter });
    for (const [i, source] of [cluster.members.n3, cluster.connect()].entries()) {
      const leader = await cluster.leader();
      cluster.partition(leader.name === 'n3' ? [] : 'n3');
      await leader.execute(one);
      cluster.heal();
      let last = 0;
      for await (last of source.watch(total)) if (last === i + 1) break;
      expect(last).toBe(i + 1);
    }
  });

  test('leader tasks move to the next leader, and a crash ends tasks and iterators at once', async () => {
    useTimers();
    const runs: { name: string; token: number; signal: AbortSignal }[] = [];
    const { promise: begun, resolve } = withResolvers();
    await using cluster = await testCluster({
      state: counter,
      onStart: (member) =>
        void member.whileLeader(async ({ signal, token }) => {
          runs.push({ name: member.name, token, signal });
          resolve();
          while (!signal.aborted) {
            await member.execute(one);
            await cluster.advance(1000);
          }
        }),
    });
    await begun;
    const old = await cluster.leader();
    const events = old.events();
    expect((await events.next()).value).toMatchObject({ event: { added: 1 } });
    const next = events.next();
    cluster.crash(old);
    expect(runs).toMatchObject([{ name: old.name, signal: { aborted: true } }]);
    expect(await next).toMatchObject({ done: true });
    await cluster.until(() => runs.length === 2);
    expect(runs[1]?.token).toBeGreaterThan(runs[0]?.token ?? Number.NaN);
  });
});

function withResolvers(): { promise: Promise<void>; resolve: () => void } {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}

test('a watcher that is left behind stops moving time after a minute', async () => {
  await using cluster = await testCluster({ state: counter, size: 1 });
  const member = await cluster.leader();
  void member.events().next();
  const endMs = cluster.now() + 60_000;
  await vi.waitUntil(() => cluster.now() >= endMs, { timeout: 30_000, interval: 5 });
  // Real time must pass here, to show that virtual time does not follow it.
  await new Promise((resolve) => setTimeout(resolve, 5));
  expect(cluster.now()).toBe(endMs);
});

test('members are closed gracefully and upgraded one by one', async () => {
  await using cluster = await testCluster({ state: counter });
  await cluster.members.n1.execute(one);
  const state = { ...counter, version: 2, upgrade: (old: { total: number }) => void (old.total *= 100) };
  for (const member of Object.values(cluster.members)) {
    await member.close();
    await cluster.restart(member, { state });
  }
  await cluster.until(() => cluster.members.n1.status().machine.versionInForce === 2);
  expect(await cluster.members.n1.execute(one)).toBe(101);
  await expect(cluster.restart('n2', { state: { ...state, name: 'other' } })).rejects.toMatchObject({ code: 'E_SERVICE' });
  await cluster.restart('n2', { state });
  expect(await cluster.members.n2.read(total)).toBe(101);
});

test('a removed member stops without failing the test', async () => {
  await using cluster = await testCluster({ state: counter });
  const { n1, n3 } = cluster.members;
  await n1.removeMember(n3.status().identity?.member ?? 0);
  await cluster.advance(5000);
  await expect(n3.execute(one)).rejects.toThrow('n3 has stopped with E_REMOVED');
  expect(await (await cluster.leader()).execute(one)).toBe(1);
});

describe('a state machine', () => {
  test('is created for each start, and has clients that use bytes', async () => {
    const stateMachine = vi.fn<() => StateMachine>(() => plainMachine(counter));
    await using cluster = await testCluster({ stateMachine });
    expect(decodeReply(await cluster.connect().execute(encodeCommand(one)))).toBe(1);
    await cluster.restart('n1');
    expect(decodeReply(await cluster.members.n1.execute(encodeCommand(one)))).toBe(2);
    expect(stateMachine).toHaveBeenCalledTimes(4);
  });

  const broken = (): StateMachine =>
    Object.assign(plainMachine(counter), {
      apply(): never {
        throw new Error('the bug');
      },
    });

  test('that throws fails the test when the cluster is closed', async () => {
    const cluster = await testCluster({ stateMachine: broken, size: 1 });
    await expect(cluster.members.n1.execute(encodeCommand(one))).rejects.toThrow('the bug');
    await expect(cluster.close()).rejects.toThrow(/n1 has stopped with E_STATE_MACHINE.*the bug/u);
  });

  test('that throws is reported to onFailure instead', async () => {
    const failed: string[] = [];
    await using cluster = await testCluster({ stateMachine: broken, size: 1, onFailure: (_failure, name) => failed.push(name) });
    await expect(cluster.members.n1.execute(encodeCommand(one))).rejects.toThrow('the bug');
    expect(failed).toEqual(['n1']);
  });
});

test.each([
  [{}, 'stateMachine is missing'],
  [{ state: counter, size: 0 }, 'size is 0'],
  [{ state: counter, seeds: 3 }, 'unknown option seeds'],
  [{ state: counter, storage: {} }, 'sets these options itself: storage'],
  [{ stateMachine: plainMachine(counter) }, 'Pass a function'],
])('refuses invalid options: %#', async (options, text) => {
  await expect(testCluster(options as never)).rejects.toMatchObject({ code: 'E_USAGE', message: expect.stringContaining(text) });
});

test('a paused leader still believes that it leads, while its successor commits', async () => {
  await using cluster = await testCluster({ state: counter });
  const paused = await cluster.leader();
  cluster.pause(paused, 10_000);
  await cluster.advance(5000);
  const successor = await cluster.leader();
  expect(await successor.execute({ type: 'add', amount: 2 })).toBe(2);
  expect([paused.leader()?.name, paused.name === successor.name]).toEqual([paused.name, false]);
  await cluster.advance(6000);
  expect(await paused.read((state) => state.total, { consistency: 'local' })).toBe(2);
  expect(() => cluster.pause(paused, Number.POSITIVE_INFINITY)).toThrow('pause needs a finite number');
});
