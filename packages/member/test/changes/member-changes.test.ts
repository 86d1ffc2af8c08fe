import { describe, expect, expectTypeOf, test } from 'vitest';
import type { LoggedEvent, Subscription, Member, Output } from '../../src/index.ts';
import { Cluster, collect, counter, protocols, times, totals } from '../fixtures/cluster.ts';
import type { Added, Collected, Counter } from '../fixtures/cluster.ts';
import { echoMachine } from '../fixtures/echo-machine.ts';

const one = { add: 1 };
const total = (state: Counter): number => state.total;
const snapshots = { snapshotCount: 10, limits: { snapshotGrowthBytes: 0, core: { tailBytes: 1, appliedBytes: 1 } } };
const alone = (options: object = {}): Promise<Cluster> => new Cluster(options, ['a']).start();

describe.each(protocols)('with %s', (_name, core) => {
  test('every member of a new cluster hears of each change from its first command on', async () => {
    const cluster = await new Cluster({ core: core() }).start();
    const members = [...cluster.members.values()];
    const events = members.map((member) => collect(member.events()));
    const heard = members.map(() => [] as number[]);
    members.forEach((member, i) => member.subscribe((emitted) => heard[i]?.push(emitted.length)));
    await cluster.execute('a', one);
    const values = members.map((member) => collect(member.watch(total)));
    await cluster.world.advance(200);
    await cluster.execute('b', { other: 1 }, one);
    await cluster.world.advance(200);
    expect(values.map(({ items }) => items)).toEqual(times(3, [1, 2]));
    expect(events.map(totals)).toEqual(times(3, [1, 2]));
    expect(events[1]?.items).toEqual(events[0]?.items);
    expect(events[0]?.items[1]?.index).toBe(cluster.get('a').status().applied);
    expect(heard).toEqual(times(3, [1, 0, 1]));
  });

  test('a restart delivers neither the commands that it applies late nor those that it has missed', async () => {
    const cluster = await new Cluster({ core: core() }).start();
    const [leader, follower, other] = await cluster.roles();
    await cluster.execute(leader, one, one);
    cluster.crash(other);
    await cluster.execute(leader, one);
    for (const name of [leader, follower]) cluster.crash(name);
    await cluster.world.advance(10);
    const seen: { events: Collected<LoggedEvent<Added>>; values: Collected<number>; heard: unknown[] }[] = [];
    for (const name of [leader, follower, other]) {
      // A clock that is an hour behind makes all history look new, which must not matter for the entries that were stored here.
      const member = await cluster.open(name, {}, name === follower ? -3_600_000 : 0);
      const heard: unknown[] = [];
      member.subscribe((events) => heard.push(events));
      seen.push({ events: collect(member.events()), values: collect(member.watch(total)), heard });
    }
    expect(cluster.get(other).status().ordinal).toBeLessThan(3);
    await cluster.world.until(() => seen.every(({ values }) => values.items.length > 0));
    await cluster.execute(leader, one);
    await cluster.world.advance(200);
    expect(seen.map(({ events, values, heard }) => [totals(events), values.items, heard.length])).toEqual(
      times(3, [[4], [3, 4], 1]),
    );
  });

  test('a snapshot from the leader gives watch the new value, and ends events with an error', async () => {
    const cluster = await new Cluster({ core: core(), ...snapshots }).start();
    const [leader, follower] = await cluster.roles();
    const [values, events] = [collect(cluster.get(follower).watch(total)), collect(cluster.get(follower).events())];
    await cluster.execute(follower, one);
    cluster.isolate(follower);
    await cluster.execute(leader, ...times(40, one));
    await cluster.world.advance(5000);
    cluster.isolate(follower, 'heal');
    await cluster.world.until(() => values.items.at(-1) === 41);
    expect([totals(events), events.end]).toMatchObject([[1], { code: 'E_COMPACTED' }]);
    const again = collect(cluster.get(follower).events());
    await cluster.execute(follower, one);
    expect(totals(again)).toEqual([42]);
  });
});

test('a member whose clock is ahead hears of everything after its first read', async () => {
  const cluster = new Cluster();
  for (const name of ['a', 'b']) await cluster.open(name);
  const [leader] = await cluster.roles();
  const member = await cluster.open('c', {}, 3_600_000);
  const events = collect(member.events());
  await cluster.world.run(member.read(total));
  await cluster.execute(leader, one);
  await cluster.world.until(() => events.items.length === 1);
});

test.each([{}, snapshots])('a learner that joins is told of no history (%j)', async (options) => {
  const cluster = await alone(options);
  await cluster.execute('a', ...times(30, one));
  await cluster.world.run(cluster.get('a').addMember({ peerUrls: ['memory://d'], learner: true }));
  const learner = await cluster.open('d', { existing: cluster.network.transport() });
  const [values, events] = [collect(learner.watch(total)), collect(learner.events())];
  await cluster.world.until(() => values.items.length > 0);
  await cluster.execute('a', one);
  await cluster.world.until(() => values.items.length > 1);
  expect([values.items, totals(events), events.end]).toEqual([[30, 31], [31], undefined]);
});

describe('watch', () => {
  test('runs the selector once for a batch, and not at all for a consumer that is busy', async () => {
    const cluster = await alone();
    const member = cluster.get('a');
    let runs = 0;
    const values = member.watch((state) => (runs++, state.total));
    await cluster.world.run(values.next());
    const next = values.next();
    await cluster.world.run(Promise.all(times(100, one).map((command) => member.execute(command))));
    expect([(await next).value, runs]).toEqual([100, 2]);
    await cluster.execute('a', one, one, one);
    expect([runs, (await values.next()).value, runs]).toEqual([2, 103, 3]);
  });

  test('gives an expensive selector only a share of the time', async () => {
    const cluster = await alone();
    const values = collect(cluster.get('a').watch((state) => ((cluster.world.nowMs += 20), state.total)));
    await cluster.execute('a', ...times(20, one));
    await cluster.world.until(() => values.items.at(-1) === 20);
    expect(values.items.length).toBeLessThan(5);
  });

  test('compares and delivers copies, and may deliver undefined', async () => {
    const cluster = await alone();
    const [states, odd] = [
      collect(cluster.get('a').watch((state) => state)),
      collect(cluster.get('a').watch((state) => state.total % 2 || undefined)),
    ];
    await cluster.world.until(() => states.items.length > 0);
    await cluster.execute('a', {}, one, one);
    expect([states.items.map(total), odd.items]).toEqual([
      [0, 1, 2],
      [undefined, 1, undefined],
    ]);
  });

  test('throws what the selector throws, which cannot change the state', async () => {
    const cluster = await alone();
    const values = cluster.get('a').watch((state) => (state.total = 5));
    await expect(cluster.world.run(values.next())).rejects.toThrow(/must not modify the state/u);
    expect([await values.next(), await cluster.world.run(cluster.get('a').read(total))]).toEqual([{ done: true }, 0]);
    expect(() => cluster.get('a').watch('total' as never)).toThrow(/selector/u);
  });
});

describe('events', () => {
  test('are typed, and share nothing with the state or with other consumers', async () => {
    const cluster = await alone();
    const [first, second] = [cluster.get('a').events(), cluster.get('a').events()];
    expectTypeOf(first).toEqualTypeOf<Subscription<LoggedEvent<Added>>>();
    await cluster.execute('a', { add: 1, other: 1 }, one);
    for await (const { event } of first) {
      event.state.total = 99;
      break;
    }
    expect((await second.next()).value).toMatchObject({ event: { state: { total: 1, other: 0 } } });
  });

  test('end with an error for a consumer that falls too far behind, and only for that one', async () => {
    const cluster = await alone();
    const [slow, fast] = [cluster.get('a').events(), collect(cluster.get('a').events())];
    await cluster.execute('a', ...times(5, { add: 1, pad: 4_000_000 }), one);
    await expect(slow.next()).rejects.toMatchObject({ code: 'E_COMPACTED' });
    expect([totals(fast), fast.end]).toEqual([[1, 2, 3, 4, 5, 6], undefined]);
  });

  test('that are not plain data fail their command, as does a late emit', async () => {
    let late: Output | undefined;
    const apply = (_state: object, _command: unknown, _stamp: unknown, out: Output): void =>
      (late = out).emit({ at: new Date(0) });
    const cluster = await alone({ state: { ...counter, apply } });
    await expect(cluster.execute('a', one)).rejects.toThrow(/event\.at is a Date/u);
    expect(() => late?.emit({})).toThrow(/after apply\(\) had returned/u);
  });

  test('of a state machine are copies, and one that cannot be copied is an error', async () => {
    const live = { count: 0, seen: new Set<number>(), at: new Date(5) };
    const eventOf = (command: Uint8Array): object =>
      command.length === 0 ? { eventOf } : { command, live: (live.seen.add(++live.count), live) };
    const cluster = await alone({ state: undefined, stateMachine: echoMachine(eventOf) });
    const member = cluster.get('a') as unknown as Member;
    const events = member.events();
    for (const byte of [7, 8]) await cluster.world.run(member.execute(Uint8Array.of(byte)));
    const { event } = (await events.next()).value as LoggedEvent<{ command: Uint8Array }>;
    expect([event, event.command.buffer.byteLength]).toEqual([
      { command: Uint8Array.of(7), live: { count: 1, seen: new Set([1]), at: new Date(5) } },
      1,
    ]);
    await cluster.world.run(member.execute(new Uint8Array(0)));
    await expect(events.next()).rejects.toThrow(/cannot be copied.*a function/u);
  });
});

test('a listener that throws is logged, and affects no one else', async () => {
  const cluster = await alone();
  let calls = 0;
  cluster.get('a').subscribe(() => {
    throw new Error('oops');
  });
  const unsubscribe = cluster.get('a').subscribe(() => calls++);
  await cluster.execute('a', one);
  unsubscribe();
  await cluster.execute('a', one);
  expect([calls, cluster.errors]).toEqual([1, times(2, expect.stringContaining('oops') as unknown)]);
});

describe('a waiting consumer', () => {
  test('ends at an abort, at return and at close, also without a leader', async () => {
    const cluster = new Cluster();
    const member = await cluster.open('a');
    const abort = new AbortController();
    const { signal } = abort;
    const [aborted, closed] = [{ signal }, {}].map((options) => [
      collect(member.watch(total, options)),
      collect(member.events(options)),
    ]);
    const returned = member.events();
    const pending = returned.next();
    await cluster.world.advance(10);
    abort.abort();
    await returned.return?.();
    await cluster.world.advance(0);
    expect([await pending, await member.events({ signal }).next()]).toEqual(times(2, { done: true }));
    expect([aborted, closed]).toEqual([times(2, { items: [], end: 'done' }), times(2, { items: [], end: undefined })]);
    const startMs = cluster.world.nowMs;
    await cluster.world.run(member.close());
    expect([closed, await member.watch(total).next()]).toEqual([times(2, { items: [], end: 'done' }), { done: true }]);
    expect(cluster.world.nowMs - startMs).toBeLessThan(100);
  });

  test('gets the failure of its member', async () => {
    const cluster = await alone({ state: { ...counter, apply: () => Promise.resolve() } });
    const ends = [collect(cluster.get('a').watch(total)), collect(cluster.get('a').events())];
    await expect(cluster.execute('a', one)).rejects.toThrow(/failed/u);
    expect(ends).toMatchObject(times(2, { end: { code: 'E_STATE_MACHINE' } }));
  });
});
