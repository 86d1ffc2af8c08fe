import { defineState } from '@quorate/member';
import type { Output } from '@quorate/member';
import { openNode } from '@quorate/shards';
import { fuzz, testCluster, testNodes } from '@quorate/testing';
import { describe, expect, test } from 'vitest';
import { protocols } from '../fixtures/virtual-members.ts';

const hourMs = 3_600_000;
const state = defineState({
  name: 'alarm',
  initial: { dueMs: null as number | null, lateMs: [] as number[], mode: 'works', runs: 0 },
  mutations: {
    set(alarm, { inMs, mode = 'works' }: { inMs: number; mode?: string }, { wallMs }) {
      Object.assign(alarm, { dueMs: wallMs + inMs, mode });
    },
    ring(alarm, _command, { wallMs }, out: Output<{ rang: true }>) {
      if (alarm.mode === 'throws') throw new RangeError('the bell is broken');
      alarm.runs += 1;
      if (alarm.mode === 'stays') return;
      alarm.lateMs.push(wallMs - (alarm.dueMs ?? Number.NaN));
      alarm.dueMs = null;
      out.emit({ rang: true });
    },
  },
  timers: { ring: ({ dueMs, mode }) => (mode === 'no time' ? Number.NaN : dueMs) },
  queries: { lateMs: (alarm) => alarm.lateMs },
});
const lateMs = { type: 'lateMs' } as const;
const onTime = expect.toSatisfy((ms: number) => ms >= 0 && ms < 50);

describe.each(protocols)('%s', (_name, protocol) => {
  const core = protocol({ heartbeatMs: 200, electionTimeoutMs: 1000 });

  test('a timer runs once and on time, also after a failover and a restart of all', async () => {
    await using cluster = await testCluster({ state, core });
    await cluster.members.n1.execute({ type: 'set', inMs: 30_000 });
    cluster.crash(await cluster.leader());
    await cluster.advance(10_000);
    for (const name of ['n1', 'n2', 'n3'] as const) await cluster.restart(name);
    await cluster.advance(10_000);
    expect(await cluster.members.n1.read(lateMs)).toEqual([]);
    await cluster.advance(15_000);
    expect(await cluster.members.n1.read(lateMs)).toEqual([onTime]);
    expect((await cluster.leader()).status().failingTimers).toBeUndefined();
  });

  test('a timer that came due without a leader runs under the next', async () => {
    await using cluster = await testCluster({ state, core, onEvent() {} });
    await cluster.members.n1.execute({ type: 'set', inMs: 500 });
    cluster.partition('n1', 'n2');
    await cluster.advance(5000);
    cluster.heal();
    await cluster.until(async () => (await cluster.members.n1.read(lateMs, { consistency: 'local' })).length > 0);
    await cluster.advance(5000);
    expect(await cluster.members.n2.read(({ runs }) => runs)).toBe(1);
  });
});

test('a timer that is put off while its run is on the way does not run', async () => {
  await using cluster = await testCluster({ state });
  const leader = await cluster.leader();
  await leader.execute({ type: 'set', inMs: 100 });
  // The leader has prepared this mutation when the timer fires, but has not applied it.
  cluster.partition(leader);
  const putOff = leader.execute({ type: 'set', inMs: hourMs });
  await cluster.advance(200);
  cluster.heal();
  await putOff;
  await cluster.advance(3000);
  expect(await leader.read(({ runs }) => runs)).toBe(0);
  expect(leader.status().failingTimers).toBeUndefined();
  await leader.execute({ type: 'ring' });
  expect(await leader.read(({ runs }) => runs)).toBe(1);
});

test('a timer that is set earlier runs earlier, and one far ahead waits', async () => {
  await using cluster = await testCluster({ state, size: 1 });
  const { n1 } = cluster.members;
  await n1.execute({ type: 'set', inMs: 1000 * hourMs });
  await cluster.advance(100_000);
  for (const inMs of [100, 100]) await n1.execute({ type: 'set', inMs }).then(() => cluster.advance(200));
  expect(await n1.read(lateMs)).toEqual([onTime, onTime]);
});

test.each([
  ['throws', /RangeError: the bell is broken/u, 0],
  ['stays', /still due/u, 9],
  ['no time', /cannot be computed.* returned NaN/u, 0],
])('a timer that fails (%s) backs off, shows in the status, and recovers', async (mode, problem, runs) => {
  const warnings: string[] = [];
  await using cluster = await testCluster({
    state,
    size: 1,
    onEvent: (event) => void (event.type === 'log' && event.level === 'warn' && warnings.push(event.text)),
  });
  const { n1 } = cluster.members;
  await n1.execute({ type: 'set', inMs: 0, mode });
  await cluster.advance(200_000);
  expect(n1.status().failingTimers).toEqual([{ type: 'ring', problem: expect.stringMatching(problem) }]);
  expect(await n1.read((alarm) => alarm.runs)).toBe(runs);
  expect(warnings).toEqual([expect.stringMatching(problem)]);
  await n1.execute({ type: 'set', inMs: 0 });
  await cluster.advance(100);
  expect([n1.status().failingTimers, await n1.read(lateMs)]).toEqual([undefined, [onTime]]);
});

test('a node names the group whose timer fails', async () => {
  await using cluster = await testNodes({ open: (parts) => openNode({ ...parts, machines: { state }, onEvent() {} }), size: 1 });
  const group = await cluster.nodes.n1.createGroup('a', { machine: 'state' });
  await group.execute({ type: 'set', inMs: 0, mode: 'throws' });
  await cluster.advance(100);
  expect(cluster.nodes.n1.status().failingTimers).toEqual([{ group: 'a', type: 'ring', problem: expect.any(String) }]);
});

test.each([
  [{ mutations: { a() {} }, timers: { b: () => 0 } }, 'timers.b must have the name of a mutation (a)'],
  [{ mutations: { a() {} }, timers: { a: 5 } }, 'timers.a must be a synchronous function'],
  [{ commands: { a() {} }, timers: { a: () => 0 } }, 'timers.a needs mutations'],
])('refuses %j', async (given, text) => {
  expect(() => defineState({ name: 'x', initial: {}, ...given } as never)).toThrow(text);
  const { timers, ...functions } = given;
  const definition: unknown = { name: 'x', initial: {}, ...functions };
  const own = { ...defineState(definition as never), timers: timers as never };
  await expect(testCluster({ state: own })).rejects.toThrow(`state.${text}`);
});

test('a state with a timer can be fuzzed and deployed', async () => {
  const command = (random: { integer(from: number, to: number): number }) =>
    ({ type: 'set', inMs: random.integer(0, 50) }) as const;
  await fuzz({ state, command, seeds: 2 });
  await using cluster = await testCluster({ state });
  await cluster.deploy({ state, command });
  expect((await cluster.members.n1.read(lateMs)).length).toBeGreaterThan(0);
});

test('a timer runs on time while callers overload the leader', async () => {
  const flooded = defineState({
    name: 'flooded',
    initial: { dueMs: null as number | null, lateMs: -1, count: 0 },
    mutations: {
      set: (own, _command, { wallMs }) => void (own.dueMs = wallMs + 200),
      ring: (own, _command, { wallMs }) => void Object.assign(own, { dueMs: null, lateMs: wallMs - (own.dueMs ?? 0) }),
      count: (own) => ++own.count,
    },
    timers: { ring: ({ dueMs }) => dueMs },
  });
  await using cluster = await testCluster({
    state: flooded,
    limits: { inFlightCommands: 16 },
    callMs: { count: 2 },
    onEvent() {},
  });
  const leader = await cluster.leader();
  await leader.execute({ type: 'set' });
  const calls = await Promise.allSettled(Array.from({ length: 2000 }, () => leader.execute({ type: 'count' })));
  expect(calls.some(({ status }) => status === 'rejected')).toBe(true);
  await cluster.advance(5000);
  expect(await leader.read((own) => own.lateMs)).toSatisfy((ms: number) => ms >= 0 && ms < 200);
});
