import type { ConsensusError, CoreKind, Stamp } from '@quorate/interface';
import { describe, expect, expectTypeOf, it } from 'vitest';
import { defineState, type MemberOf, type Output } from '../../src/index.ts';
import { collect, protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

interface Notes {
  list: unknown[];
}

let runs = 0;
const functions = {
  add: (state: Notes, { item }: { item: unknown }) => state.list.push(item),
  draw(state: Notes, _: object, { ordinal }: Stamp, out: Output) {
    state.list.push({ run: ++runs, ordinal });
    out.emit({ last: state.list.at(-1) });
    return state.list.at(-1);
  },
  fail(state: Notes, { how }: { how: keyof typeof failures }, _: Stamp, out: Output): unknown {
    state.list.push('halfway');
    out.emit({});
    return failures[how](state);
  },
};
const failures = {
  throws(state: Notes): never {
    const error = Object.assign(new RangeError('too few'), { code: 'E_FEW', list: state.list, big: 1n, skipped: () => 0 });
    throw Object.defineProperty(error, 'issues', { value: [{ path: ['a'] }] });
  },
  stores: (state: Notes) => state.list.push(new Date()),
  replies: () => new Map(),
  waits: () => Promise.reject(new Error('later')),
  clones: (state: Notes) => structuredClone(state),
  recurses: (state: Notes): unknown => [failures.recurses(state)],
  floods: (state: Notes) => state.list.push('x'.repeat(3e6)),
};
const base = { name: 'notes', initial: { list: [] } as Notes };
const notes = defineState({ ...base, mutations: functions });
const memberOf = (cluster: Deployed, name: string) => cluster.get(name) as unknown as MemberOf<typeof notes>;
const draw = { type: 'draw' } as const;

/** Rejects every third run of proposals, so that the patches after it have no base. */
function rejecting(kind: CoreKind<unknown>): CoreKind<unknown> {
  let count = 0;
  const create: typeof kind.create = (setup) => {
    const core = kind.create(setup);
    const [step, drain] = [core.step.bind(core), core.drain.bind(core)];
    const rejected: ReturnType<typeof drain>['rejected'][number][] = [];
    core.step = (input, now) => {
      if (input.type !== 'propose' || ++count % 3 !== 0) step(input, now);
      else rejected.push({ first: input.run.firstId, count: input.run.count, reason: 'not-ready' });
    };
    core.drain = (now) => {
      const effects = drain(now);
      return { ...effects, rejected: [...effects.rejected, ...rejected.splice(0)] };
    };
    return core;
  };
  return { ...kind, create };
}

describe.each(protocols)('mutations on %s', (_, core) => {
  const started = (options: object = {}) => new Deployed({ core: core(), state: notes, ...options }).start();

  it.each([false, true])('happen once for members, clients, ids and leader tasks (with rejections: %s)', async (rejects) => {
    const cluster = await started(rejects ? { core: rejecting(core()) } : {});
    await cluster.lead('a');
    const client = cluster.connect(['c'], { state: notes } as never) as unknown as MemberOf<typeof notes>;
    const callers = [...['a', 'b', 'c'].map((name) => memberOf(cluster, name)), client];
    const events = collect(memberOf(cluster, 'b').events());
    await cluster.states();
    const replies: unknown[] = [await cluster.send('a', draw)];
    const stop = new AbortController();
    const task = memberOf(cluster, 'a').whileLeader(
      async ({ execute }) => void (replies.push(await execute(draw)) && stop.abort()),
      { signal: stop.signal },
    );
    for (let round = 0; round < 8; round++) {
      const once = Promise.all(callers.map((caller) => caller.execute(draw, { id: `id ${round}` })));
      const each = Promise.all(callers.flatMap((caller) => [caller.execute(draw), caller.execute(draw)]));
      const [same, different] = await cluster.world.run(Promise.all([once, each]));
      expect(same).toEqual(times(4, same[0]));
      replies.push(same[0], ...different);
    }
    await cluster.world.run(task);
    const list = (replies as { ordinal: number }[]).toSorted((a, b) => a.ordinal - b.ordinal);
    expect(await cluster.states()).toEqual(times(3, { list }));
    await cluster.advance(10);
    expect(events.items.map(({ event }) => event)).toEqual(list.map((last) => ({ last })));
    expect(cluster.get('a').status().counters.voided > 0).toBe(rejects);
    expect(cluster.errors).toEqual([]);
  });

  it('survive crashes, snapshots and an upgrade under load, and need no function at a follower', async () => {
    const cluster = await started();
    await cluster.lead('a');
    const list = [await cluster.send('b', draw)];
    const upgrade = (state: Notes) => state.list.unshift(Object.freeze({ upgraded: true }));
    const next = defineState({
      ...base,
      version: 2,
      minVersion: 1,
      initialVersion: 1,
      upgrade,
      mutations: { add: functions.add },
    });
    cluster.crash('b');
    await cluster.open('b', { state: next });
    list.push(await cluster.send('b', draw));
    await cluster.deploy(next, ['a']);
    await cluster.close('c');
    await cluster.open('c', { state: next });
    const stop = cluster.load('b', () => ({ type: 'add', item: 0 }));
    await cluster.world.until(() => cluster.versions().every((version) => version === 2));
    list.push(...times(await stop(), 0));
    expect(await cluster.states()).toEqual(times(3, { list: [{ upgraded: true }, ...list] }));
    expect([...cluster.errors, ...cluster.warnings]).toEqual([]);
  });

  it('take over from commands in a rolling deploy, and can be rolled back', async () => {
    const handlers = { add: (state: Notes) => state.list.push(Object.freeze({ n: state.list.length })) };
    const [before, after] = [defineState({ ...base, commands: handlers }), defineState({ ...base, mutations: handlers })];
    const cluster = await started({ state: before });
    const waits: unknown[] = [];
    for (const [state, name] of [after, before].flatMap((one) => ['a', 'b', 'c'].map((at) => [one, at] as const))) {
      await cluster.deploy(state, [name]);
      waits.push(cluster.get('a').status().pendingFeatures?.[0]?.waitsFor.toSorted().join());
      for (const leader of ['c', 'a']) {
        await cluster.lead(leader);
        await cluster.world.run(Promise.all(['a', 'b'].map((at) => cluster.get(at).execute({ type: 'add' } as never))));
      }
    }
    expect(waits.slice(0, 3)).toEqual(['b,c', 'c', undefined]);
    expect(await cluster.states()).toEqual(times(3, { list: Array.from({ length: 24 }, (__, n) => ({ n })) }));
    expect(cluster.errors).toEqual([]);
  });

  it('do not refuse on the word of a leader that is cut off', async () => {
    const cluster = await started();
    await cluster.lead('a');
    await cluster.send('a', draw);
    cluster.isolate('a');
    await expect(cluster.send('a', { type: 'fail', how: 'throws' })).rejects.toMatchObject({ outcome: 'unknown' });
  });
});

it.each([
  ['throws', 'RangeError: too few'],
  ['stores', 'state.list[1] is a Date'],
  ['replies', 'answer is a Map'],
  ['waits', 'must be synchronous'],
  ['clones', 'JSON.parse(JSON.stringify(part))'],
  ['recurses', 'call stack'],
  ['floods', 'E_TOO_LARGE'],
] as const)('a mutation that %s changes nothing', async (how, text) => {
  const cluster = await new Deployed({ state: notes }, ['a']).start();
  const client = cluster.connect(['a'], { state: notes } as never) as unknown as MemberOf<typeof notes>;
  const events: object[] = [];
  memberOf(cluster, 'a').subscribe((some) => events.push(...some));
  const failing = client.execute({ type: 'fail', how }).catch((error: unknown) => error) as Promise<ConsensusError>;
  const [error, size] = await cluster.world.run(Promise.all([failing, client.execute({ type: 'add', item: 1 })]));
  expectTypeOf(size).toBeNumber();
  expect([error.outcome, error.message, size, events]).toEqual(['not-applied', expect.stringContaining(text), 1, []]);
  const cause = { name: 'RangeError', message: 'too few', code: 'E_FEW', list: ['halfway'], big: '1', issues: [{ path: ['a'] }] };
  if (how === 'throws') expect(error.cause).toMatchObject(cause);
  if (how === 'floods') expect(error).not.toHaveProperty('cause');
  else expect((error.cause as Error).stack).not.toContain('run-mutation');
});

it('many large patches wait for each other', async () => {
  const mutations = { fill: (state: Notes) => (state.list = [String(++runs).padEnd(1e6)]).length };
  const cluster = await new Deployed({ state: defineState({ ...base, mutations }) }, ['a']).start();
  const calls = times(20, 0).map(() => cluster.get('a').execute({ type: 'fill' } as never));
  expect(await cluster.world.run(Promise.all(calls))).toEqual(times(20, 1));
  expect(cluster.get('a').status().counters.voided).toBeGreaterThan(0);
});

it('a mutation gets the command from prepare, and an unknown type is refused', async () => {
  const state = defineState({ ...base, mutations: { add: functions.add }, prepare: (command) => ({ ...command, item: 2 }) });
  const cluster = await new Deployed({ state }, ['a']).start();
  await cluster.send('a', { type: 'add', item: 1 });
  await expect(cluster.send('a', draw)).rejects.toThrow('"draw" (allowed: add)');
  expect(await cluster.states()).toEqual([{ list: [2] }]);
});
