import { defineState } from '@quorate/member';
import { describe, expect, test } from 'vitest';
import { testCluster } from '../../src/index.ts';
import { book, cores, outcomes, scan, shop, times, total } from './shop.ts';

const patient = { timeoutMs: 120_000 };
const dropped = 'E_TIMEOUT not-applied';

async function start(options: object, kind?: 'commands') {
  const { state, onEvent, seen } = shop(kind);
  const cluster = await testCluster({ state, onEvent, ...options });
  const leader = await cluster.leader();
  const follower = leader.name === 'n1' ? cluster.members.n2 : cluster.members.n1;
  await follower.read(total);
  seen.leaders = 0;
  const callers = { leader, follower, client: cluster.connect() };
  return Object.assign(cluster, { seen, callers });
}

const paths = ['leader', 'follower', 'client'] as const;

describe.each(cores)('with %s', (name, core) => {
  test.each(paths)('a burst of slow mutations from a %s runs once each, in order, under one leader', async (path) => {
    await using cluster = await start({ core: core(), callMs: { book: 40 } });
    const replies = await Promise.all(times(100, () => cluster.callers[path].execute(book, patient)));
    expect(replies).toEqual(times(100, (i) => i + 1));
    expect(cluster.seen).toMatchObject({ leaders: 0, runs: 100 });
  });

  test('two long calls never run between two heartbeats, whatever their kinds', async () => {
    await using cluster = await start({ core: core(), callMs: { book: 600, scan: 600, selector: 600 } });
    const { leader, follower } = cluster.callers;
    const calls = times(5, () => [
      leader.execute(book, patient),
      follower.execute(book, patient),
      leader.read(scan, { ...patient, consistency: 'local' }),
      leader.read((state) => state.total, { ...patient, consistency: 'local' }),
    ]);
    expect(await outcomes(calls.flat())).toEqual({ ok: 20 });
    expect(cluster.seen.leaders).toBe(0);
  });

  test.each(paths)('a mutation from a %s that costs each leader its role is not carried on', async (path) => {
    await using cluster = await start({ core: core(), callMs: { bulk: 4000 } });
    const call = cluster.callers[path].execute({ type: 'bulk' }, { id: 'bulk', ...patient });
    const outcome = await call.catch(({ outcome, message }) => `${outcome} ${message}`);
    // A leader of Multi-Paxos recovers the patch of its predecessor, and one of Raft may be elected again with its own.
    const isRecovered = name === 'multiPaxos' || (name === 'raft' && outcome === 1000);
    expect(String(outcome)).toMatch(isRecovered ? /^1000$/u : /^not-applied E_STATE_MACHINE: .* Split the mutation/u);
    expect(cluster.seen.bulkRuns).toBeLessThanOrEqual(3);
    expect(await cluster.callers[path].execute(book, patient)).toBe(isRecovered ? 1001 : 1);
  });

  test.each(paths)('a mutation from a %s is not blamed for a pause of the leader that has hit it', async (path) => {
    const callMs = { bulk: 4000 };
    await using cluster = await start({ core: core(), callMs });
    const call = cluster.callers[path].execute({ type: 'bulk' }, { id: 'bulk', ...patient });
    await cluster.until(() => cluster.seen.bulkRuns > 0);
    callMs.bulk = 0;
    // The successor hears of the call before it can run it.
    cluster.partition(...Object.values(cluster.members));
    await cluster.advance(6000);
    cluster.heal();
    expect(await call).toBe(1000);
  });
});

test('a long mutation that can commit succeeds', async () => {
  const { state, onEvent } = shop();
  await using cluster = await testCluster({ state, onEvent, size: 1, callMs: { bulk: 4000 } });
  expect(await cluster.members.n1.execute({ type: 'bulk' }, { id: 'bulk', ...patient })).toBe(1000);
});

test.each(['leader', 'follower'] as const)(
  'mutations from a %s that cannot run in time are dropped, and not applied',
  async (path) => {
    await using cluster = await start({ callMs: { book: 40 } });
    const counts = await outcomes(times(100, () => cluster.callers[path].execute(book, { timeoutMs: 1000 })));
    expect(counts).toEqual({ ok: expect.any(Number), [dropped]: expect.any(Number) });
    expect(counts['ok']).toBeGreaterThanOrEqual(20);
    await cluster.advance(5000);
    expect([cluster.seen.runs, await cluster.callers.leader.read(total)]).toEqual([counts['ok'], counts['ok']]);
  },
);

test.each(['n1', 'n2'] as const)(
  "a client's late mutations are dropped without a gap in its session (%s leads)",
  async (name) => {
    await using cluster = await start({ callMs: { book: 100 } });
    const { client } = cluster.callers;
    await cluster.members.n1.transferLeadership(name);
    await client.execute(book);
    const calls = times(30, () => client.execute(book, { timeoutMs: 800 }));
    await cluster.advance(1);
    const last = client.execute(book, patient);
    const counts = await outcomes(calls);
    expect(counts).toEqual({ ok: (await last) - 2, [dropped]: expect.any(Number) });
  },
);

test('a follower learns in time of dropped mutations, although queries and the mutations of the leader come between', async () => {
  await using cluster = await start({ callMs: { book: 100, scan: 100 } });
  const { leader, follower } = cluster.callers;
  const others = outcomes(times(40, () => [leader.execute(book, patient), leader.read(scan, patient)]).flat());
  const calls: Promise<unknown>[] = [];
  for (let i = 0; i < 60; i++, await cluster.advance(50)) calls.push(outcomes([follower.execute(book, { timeoutMs: 2000 })]));
  expect((await Promise.all(calls)).filter((one) => 'E_TIMEOUT unknown' in (one as object)).length).toBeLessThan(3);
  expect(await others).toEqual({ ok: 80 });
});

test('each forwarded mutation keeps its own deadline', async () => {
  await using cluster = await start({ callMs: { book: 40 } });
  const calls = times(60, (i) => cluster.callers.follower.execute(book, { timeoutMs: i === 30 ? 500 : 10_000 }));
  expect(await outcomes(calls)).toMatchObject({ ok: 59 });
  expect(cluster.seen.runs).toBe(59);
});

test.each([...paths.map((path) => [path, undefined] as const), ['leader', 'commands'], ['follower', 'commands']] as const)(
  'at twice the capacity, most of the work is for a %s that still waits (%s)',
  async (path, kind) => {
    await using cluster = await start({ callMs: { book: 100 } }, kind);
    const calls: Promise<unknown>[] = [];
    for (let i = 0; i < 200; i++, await cluster.advance(50))
      calls.push(
        cluster.callers[path].execute(book, { timeoutMs: 1000 }).then(
          () => true,
          () => false,
        ),
      );
    const answered = (await Promise.all(calls)).filter(Boolean).length;
    const applied = await cluster.callers.leader.read(total, patient);
    expect(answered).toBeGreaterThan(95);
    expect(answered / applied).toBeGreaterThan(0.9);
    expect(cluster.seen.leaders).toBe(0);
  },
);

test('a leader that hands over in the middle of a forwarded batch loses and repeats none of it', async () => {
  await using cluster = await start({ callMs: { book: 40 } });
  const { leader, follower } = cluster.callers;
  const calls = times(50, () => follower.execute(book, patient));
  await cluster.until(() => cluster.seen.runs >= 10);
  await leader.close();
  expect((await Promise.all(calls)).toSorted((a, b) => a - b)).toEqual(times(50, (i) => i + 1));
});

test('committed commands all run, under one leader', async () => {
  await using cluster = await start({ callMs: { book: 200 } }, 'commands');
  expect(await outcomes(times(30, () => cluster.callers.leader.execute(book, patient)))).toEqual({ ok: 30 });
  expect(cluster.seen.leaders).toBe(0);
});

test.each([
  [40, 1],
  [1, 40],
])('mutations of %i ms and queries of %i ms share the time evenly', async (bookMs, scanMs) => {
  await using cluster = await start({ callMs: { book: bookMs, scan: scanMs } });
  const { leader } = cluster.callers;
  const options = { timeoutMs: 1000 };
  await outcomes([
    ...times(900 / bookMs, () => leader.execute(book, options)),
    ...times(900 / scanMs, () => leader.read(scan, { ...options, consistency: 'local' })),
  ]);
  expect((cluster.seen.runs * bookMs) / (cluster.seen.scans * scanMs)).toBeCloseTo(1, 0);
});

test("a follower's backlog and the leader's own take turns", async () => {
  await using cluster = await start({ callMs: { book: 40 } });
  const { leader, follower } = cluster.callers;
  const replies = await Promise.all([follower, leader].map((one) => Promise.all(times(20, () => one.execute(book, patient)))));
  for (const ofOne of replies) expect(Math.max(...ofOne.slice(0, 10))).toBeLessThan(25);
});

test('the function of a read is dropped at its deadline', async () => {
  await using cluster = await start({ callMs: { selector: 40 } });
  let runs = 0;
  const counts = await outcomes(times(100, () => cluster.callers.leader.read(() => ++runs, { timeoutMs: 1000 })));
  expect(counts).toEqual({ ok: runs, [dropped]: 100 - runs });
  expect(runs).toBeCloseTo(25, -1);
});

test('many watchers and listeners all see a change, under one leader', async () => {
  await using cluster = await start({ callMs: { scan: 20, selector: 20, listener: 20 } });
  const { leader } = cluster.callers;
  const watchers = times(200, (i) => (i % 2 === 0 ? leader.watch(scan) : leader.watch((state) => state.total)));
  const nextValues = () => Promise.all(watchers.map(async (one) => (await one.next()).value));
  expect(new Set(await nextValues())).toEqual(new Set([0]));
  const heard: number[] = [];
  times(100, (i) => leader.subscribe(() => void heard.push(i)));
  const values = nextValues();
  await leader.execute(book, patient);
  expect(heard).toEqual(times(100, (i) => i));
  expect(new Set(await values)).toEqual(new Set([1]));
  expect(cluster.seen.leaders).toBe(0);
});

test('listeners that wait for their time get each command before the next is applied, unless they have unsubscribed', async () => {
  await using cluster = await start({ callMs: { listener: 20 } });
  const { leader } = cluster.callers;
  const heard: string[] = [];
  const ends = times(3, (i) =>
    leader.subscribe((_events, { index }) => {
      heard.push(`${i} ${index - leader.status().applied}`);
      if (heard.length === 4) ends[1]?.();
    }),
  );
  await Promise.all(times(2, () => leader.execute(book)));
  expect(heard).toEqual(['0 1', '1 1', '2 1', '0 1', '2 1']);
});

test('a member that closes between two listeners tells the rest, and takes its snapshot', async () => {
  await using cluster = await start({ callMs: { listener: 200 } }, 'commands');
  const { leader, follower } = cluster.callers;
  let heard = 0;
  times(40, () => follower.subscribe(() => void (heard += 1)));
  await leader.execute(book);
  await cluster.until(() => heard > 0);
  await follower.close({ timeoutMs: 10_000 });
  expect([heard, cluster.seen.warnings.filter((text) => text.includes('without a snapshot'))]).toEqual([40, []]);
});

test('closing a member ends the watchers that wait for their time', async () => {
  await using cluster = await start({ callMs: { scan: 20 } });
  const { leader } = cluster.callers;
  const firsts = Array.from({ length: 100 }, (_, i) => leader.watch({ ...scan, i } as typeof scan).next());
  await cluster.until(() => cluster.seen.scans > 0);
  await leader.close();
  expect((await Promise.all(firsts)).at(-1)).toEqual({ done: true, value: undefined });
  expect(cluster.seen.scans).toBeLessThan(10);
});

test('closing a member ends the identical watchers that pause after a slow query', async () => {
  await using cluster = await start({ callMs: { scan: 20 } });
  const { leader } = cluster.callers;
  const watches = times(3, () => leader.watch(scan));
  await Promise.all(watches.map((watch) => watch.next()));
  const seconds = watches.map((watch) => watch.next());
  cluster.crash(await cluster.leader());
  expect((await Promise.all(seconds)).map(({ done }) => done)).toEqual([true, true, true]);
});

test('metrics have the time of each type, and a warning names a slow type once a minute', async () => {
  await using cluster = await start({ callMs: { book: 20, total: 1 } });
  const { leader } = cluster.callers;
  const slow = () => cluster.seen.warnings.filter((text) => text.includes('time slice'));
  await Promise.all(times(2, () => leader.execute(book)));
  await Promise.all(times(100, () => leader.read(total)));
  expect(slow()).toEqual([]);
  await Promise.all(times(8, () => leader.execute(book)));
  expect(slow()).toEqual([
    expect.stringMatching(/^the mutation "book" of shop has blocked the event loop for 20 ms; 3 of 3 calls/u),
  ]);
  const value = (name: string, labels: string) =>
    Number(leader.metrics().split(`quorate_function_${name}_total{${labels}} `)[1]?.split('\n')[0]);
  const values = (labels: string) => ['calls', 'seconds', 'overruns'].map((name) => Number(value(name, labels).toFixed(3)));
  expect([values('kind="mutation",state="shop",type="book"'), values('kind="query",state="shop",type="total"')]).toEqual([
    [10, 0.2, 10],
    [100, 0.1, 0],
  ]);
  await cluster.advance(60_000);
  await leader.execute(book);
  expect(slow()).toHaveLength(2);
});

test.each([-1, Number.NaN, '40', { book: -1 }, [40]])('callMs refuses %j', async (callMs) => {
  await expect(testCluster({ state: shop().state, callMs: callMs as never })).rejects.toMatchObject({ code: 'E_USAGE' });
});

test('a misspelt type in callMs fails the test', async () => {
  const cluster = await testCluster({ state: shop().state, callMs: { book: 1, scan: 1, selector: 1, boko: 40 } });
  await expect(cluster.close()).rejects.toThrow(/^E_USAGE: callMs names "boko", .*allowed: .*book/u);
  await cluster.close();
});

test('a leader survives if forwarded mutations fill its window just before its own', async () => {
  const state = defineState({
    name: 'texts',
    initial: { count: 0, text: '' },
    mutations: { fill: (texts) => void (texts.text = String(++texts.count).padEnd(12_000)) },
  });
  const limits = { commandBytes: 16_384, core: { windowBytes: 32_768, messageBytes: 16_384 } as never };
  await using cluster = await testCluster({ state, limits });
  const leader = await cluster.leader();
  await leader.execute({ type: 'fill' });
  // The pause makes the calls of all members arrive in one turn.
  cluster.pause(leader, 20);
  await Promise.all(Object.values(cluster.members).flatMap((member) => times(5, () => member.execute({ type: 'fill' }))));
  expect(await leader.read(({ count }) => count)).toBe(16);
});

test('a client that is refused for overload sends again only as room becomes free', async () => {
  await using cluster = await start({ callMs: { book: 5 }, limits: { inFlightCommands: 64 } });
  const { leader, client } = cluster.callers;
  await client.execute(book);
  await cluster.advance(2000);
  await client.execute(book);
  expect(await outcomes(times(600, () => client.execute(book, patient)))).toEqual({ ok: 600 });
  const refusals = Number(/^quorate_overloaded_total (\d+)/mu.exec(leader.metrics())?.[1]);
  expect(refusals).toBeGreaterThan(0);
  expect(refusals).toBeLessThan(2000);
});

test("under lasting overload, a client succeeds as often as the leader's own callers", async () => {
  await using cluster = await start({ callMs: { book: 40 } });
  const { leader, client } = cluster.callers;
  const [own, ofClient]: Promise<unknown>[][] = [[], []];
  for (let i = 0; i < 1200; i++, await cluster.advance(10)) {
    const call = (i % 4 === 3 ? client : leader).execute(book, { timeoutMs: 1000 });
    call.catch(() => {});
    if (i >= 400) (i % 4 === 3 ? ofClient : own)!.push(call);
  }
  const shares = await Promise.all([own!, ofClient!].map(async (calls) => ((await outcomes(calls))['ok'] ?? 0) / calls.length));
  for (const share of shares) expect(share).toBeGreaterThan(0.15);
});

test('a client stays with a follower until its burst of commands is answered', async () => {
  const { state, onEvent } = shop('commands');
  await using cluster = await testCluster({ state, onEvent, callMs: { book: 40 } });
  await cluster.members.n1.transferLeadership('n2');
  const client = cluster.connect();
  const counts = await outcomes(times(100, () => client.execute(book, { timeoutMs: 3000 })));
  expect(counts['ok']).toBeGreaterThan(65);
});
