import { defineState } from '@quorate/member';
import type { Output } from '@quorate/member';
import { openNode } from '@quorate/shards';
import { testCluster, testNodes } from '@quorate/testing';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { protocols } from '../fixtures/virtual-members.ts';

let runs = 0;
const state = defineState({
  name: 'count',
  initial: { total: 0, other: 0 },
  mutations: {
    add(own, { count }: { count: number }, _stamp, out: Output<{ total: number }>) {
      for (let i = 0; i < count; i++) out.emit({ total: ++own.total });
    },
    touch: (own) => ++own.other,
  },
  queries: {
    total: (own) => (runs++, own.total),
    time: (_own, _query, { wallMs }) => wallMs,
    throws: (): number => JSON.parse('{'),
  },
});
const [total, add] = [{ type: 'total' } as const, (count: number) => ({ type: 'add', count }) as const];

async function take<T>(items: AsyncIterator<T>, count: number): Promise<T[]> {
  const taken: T[] = [];
  while (taken.length < count) taken.push((await items.next()).value);
  return taken;
}
const totalsOf = (items: readonly { event?: { total: number } | undefined }[]) => items.map(({ event }) => event?.total);

describe.each(['member', 'client'] as const)('at a %s', (kind) => {
  async function open(options: object = {}) {
    const cluster = await testCluster({ state, onEvent() {}, ...options });
    await cluster.members.n1.execute(add(1));
    return Object.assign(cluster, { at: kind === 'member' ? cluster.members.n2 : cluster.connect() });
  }

  test('every position resumes with the next event, here and elsewhere, also within a command', async () => {
    await using cluster = await open();
    using followed = cluster.at.follow(total);
    const [first] = await take(followed, 1);
    expect(first).toEqual({ value: 1, position: expect.any(String) });
    expectTypeOf(first?.value).toEqualTypeOf<number | undefined>();
    for (const command of [add(3), { type: 'touch' } as const, add(2)]) await cluster.members.n1.execute(command);
    const items = [first!, ...(await take(followed, 5))];
    await cluster.members.n1.execute(add(1));
    await cluster.restart('n3');
    for (const source of [cluster.members.n3, cluster.connect()])
      for (const [i, { position }] of items.entries()) {
        using resumed = source.events({ after: position });
        expect(totalsOf(await take(resumed, 6 - i))).toEqual([2, 3, 4, 5, 6, 7].slice(i));
      }
  });

  test('the events of follow begin exactly after its value, under writes', async () => {
    await using cluster = await open();
    const writes = Promise.all(
      [1, 2, 3].map(async () => {
        for (let i = 0; i < 40; i++) await cluster.members.n1.execute(add(1));
      }),
    );
    for (let i = 0; i < 6; i++) {
      using followed = i % 2 === 0 ? cluster.at.follow(total) : cluster.at.follow((own) => own.total);
      const [first, second] = await take(followed, 2);
      expect(second?.event?.total).toBe(Number(first?.value) + 1);
    }
    await writes;
    await expect(cluster.at.follow({ type: 'throws' }).next()).rejects.toMatchObject({ code: 'E_STATE_MACHINE' });
  });

  test('a position of another cluster, from the future, or before a snapshot cannot be resumed', async () => {
    await using cluster = await open();
    await using other = await open({ seed: 2 });
    const positionOf = async ({ at }: typeof cluster) => (await take(at.follow(total), 1))[0]?.position ?? '';
    const [foreign, own] = [await positionOf(other), await positionOf(cluster)];
    await cluster.members.n1.execute(add(5));
    const resume = (after: string) => cluster.at.events({ after }).next();
    for (const after of [foreign, own.replace(/-\d+-/u, '-9999-')])
      await expect(resume(after)).rejects.toMatchObject({ code: 'E_COMPACTED' });
    for (const name of ['n1', 'n2', 'n3'] as const)
      await cluster.members[name].ready().then(() => cluster.members[name].snapshot());
    for (const name of ['n1', 'n2', 'n3'] as const) await cluster.restart(name);
    await cluster.leader();
    await expect(resume(own)).rejects.toMatchObject({ code: 'E_COMPACTED' });
    for (const after of ['', 'x', `${own} `, 7]) expect(() => resume(after as string)).toThrow('after must be the "position"');
  });

  test('each kind of subscriber is told when it may be stale, and goes on afterwards', async () => {
    await using cluster = await open();
    const told: boolean[][] = [[], [], [], [], []];
    const options = (i: number) => ({ onStale: (isStale: boolean) => void told[i]?.push(isStale) });
    const { at } = cluster;
    const all = [at.watch(total, options(0)), at.watch((own) => own.total, options(1)), at.follow(total, options(2))];
    for (const one of all) await one.next();
    const next = Promise.all([...all, at.events(options(3))].map((one) => one.next()));
    await cluster.advance(5000);
    expect(told.flat()).toEqual([]);
    cluster.partition('n1', 'n2');
    await cluster.advance(3500);
    const late = at.watch(total, options(4));
    await cluster.advance(1);
    await late.return?.();
    expect(told).toEqual(told.map(() => [true]));
    cluster.heal();
    await cluster.members.n1.execute(add(1), { timeoutMs: 30_000 });
    expect((await next).map(({ done }) => done)).toEqual([false, false, false, false]);
    await cluster.advance(5000);
    expect(told).toEqual([[true, false], [true, false], [true, false], [true, false], [true]]);
    expect(() => at.events({ onStale: true as never })).toThrow('onStale must be a function');
  });

  test('a subscription that begins during a failover waits for the next leader', async () => {
    await using cluster = await open();
    const after = (await take(cluster.at.follow(total), 1))[0]?.position;
    await cluster.members.n1.execute(add(1));
    cluster.partition('n1', 'n2');
    const firsts = Promise.all([cluster.at.follow(total).next(), cluster.at.events({ after }).next()]);
    await cluster.advance(2500);
    cluster.heal();
    expect(await firsts).toMatchObject([{ value: { value: 2 } }, { value: { event: { total: 2 } } }]);
  });

  test('disposing ends a pending iteration', async () => {
    await using cluster = await open();
    let next: Promise<unknown>;
    {
      using events = cluster.at.events();
      next = events.next();
    }
    expect(await next).toEqual({ done: true, value: undefined });
  });
});

test.each(protocols)('%s: a member that is cut off from a working majority says so', async (_name, protocol) => {
  await using cluster = await testCluster({ state, core: protocol(), onEvent() {} });
  const leader = await cluster.leader();
  const told: boolean[] = [];
  await leader.watch(total, { onStale: (isStale) => told.push(isStale) }).next();
  cluster.partition(leader);
  await cluster.until(() => told.length > 0, { timeoutMs: 3100 });
  cluster.heal();
  await cluster.until(() => told.length > 1);
  expect(told).toEqual([true, false]);
});

test('the watch of a group says when it may be stale', async () => {
  await using cluster = await testNodes({ open: (parts) => openNode({ ...parts, machines: { state }, onEvent() {} }) });
  const group = await cluster.nodes.n1.createGroup('a', { machine: 'state' });
  const told: boolean[] = [];
  using watch = group.watch(total, { onStale: (isStale) => told.push(isStale) });
  await watch.next();
  cluster.partition('n1');
  await cluster.until(() => told.length > 0, { timeoutMs: 3100 });
  cluster.heal();
  await cluster.until(() => told.length > 1);
  expect(told).toEqual([true, false]);
});

test('200 identical watches run their query as often as one, and a later one gets a result of its own time', async () => {
  const runsOf = async (count: number): Promise<number> => {
    await using cluster = await testCluster({ state, size: 1 });
    const { n1 } = cluster.members;
    await n1.execute(add(1));
    runs = 0;
    const watches = Array.from({ length: count }, () => n1.watch(total));
    await Promise.all(watches.map((watch) => watch.next()));
    const next = Promise.all(watches.map((watch) => watch.next()));
    for (let i = 0; i < 5; i++) await n1.execute({ type: 'touch' }).then(() => cluster.advance(50));
    await n1.execute(add(1));
    expect((await next).map(({ value }) => value)).toEqual(watches.map(() => 2));
    const [before] = await take(n1.watch({ type: 'time' }), 1);
    await cluster.advance(500);
    expect((await take(n1.watch({ type: 'time' }), 1))[0]).toBeGreaterThanOrEqual(Number(before) + 500);
    return runs;
  };
  expect([await runsOf(1), await runsOf(200)]).toEqual([7, 7]);
});
