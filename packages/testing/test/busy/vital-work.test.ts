// What keeps an application alive, beside a backlog of other calls.
import { expect, test } from 'vitest';
import { testCluster } from '../../src/index.ts';
import { book, outcomes, scan, shop, times } from './shop.ts';

const patient = { timeoutMs: 120_000 };

async function start(kind?: 'commands') {
  const { state, onEvent } = shop(kind);
  const cluster = await testCluster({ state, onEvent, callMs: { book: 40, scan: 40 } });
  const leader = await cluster.leader();
  const follower = leader.name === 'n1' ? cluster.members.n2 : cluster.members.n1;
  await follower.execute(book);
  return Object.assign(cluster, { callers: { leader, follower } });
}

test.each([undefined, 'commands'] as const)(
  'a leader task begins and goes on behind callers who wait for long (%s)',
  async (kind) => {
    await using cluster = await start(kind);
    const { leader } = cluster.callers;
    const backlog: Promise<unknown>[] = [];
    for (let i = 0; i < 60; i++, await cluster.advance(50)) backlog.push(...times(10, () => leader.execute(book, patient)));
    let [tenures, steps] = [0, 0];
    const task = leader.whileLeader(async ({ execute }) => {
      for (tenures += 1; steps < 3; steps++) await execute(book);
    });
    await cluster.until(() => steps === 3, { timeoutMs: 12_000 });
    expect([tenures, await outcomes(backlog)]).toEqual([1, { ok: 600 }]);
    await leader.close();
    await task;
  },
);

test("a leader task's command does not overtake while it has time, so an expiry stays behind a renewal", async () => {
  await using cluster = await start();
  const { leader } = cluster.callers;
  let place = 0;
  const task = leader.whileLeader(async ({ execute }) => {
    const backlog = outcomes(times(30, () => leader.execute(book, patient)));
    place = await execute(book);
    await backlog;
  });
  await cluster.until(() => place > 0);
  expect(place).toBe(32);
  await leader.close();
  await task;
});

test("a leader task's queries are not dropped with the others", async () => {
  await using cluster = await start();
  const { leader } = cluster.callers;
  let ofTask: AbortSignal | undefined;
  const task = leader.whileLeader(({ signal }) => new Promise((resolve) => (ofTask = signal).addEventListener('abort', resolve)));
  await cluster.until(() => ofTask !== undefined);
  const reads: Promise<unknown>[] = [];
  for (let i = 0; i < 400; i++, await cluster.advance(10)) {
    void outcomes([leader.read(scan, { timeoutMs: 1000 })]);
    if (i >= 200 && i % 20 === 0) reads.push(leader.read(scan, { timeoutMs: 1000, signal: ofTask! }));
  }
  expect(await outcomes(reads)).toEqual({ ok: 10 });
  await leader.close();
  await task;
});

test('a new client gets its session ahead of a backlog', async () => {
  await using cluster = await start();
  const backlog = outcomes(Object.values(cluster.callers).flatMap((caller) => times(100, () => caller.execute(book, patient))));
  await cluster.advance(100);
  const client = cluster.connect();
  const call = client.execute(book, patient);
  await cluster.until(() => client.status().sessionsOpened === 1, { timeoutMs: 1500 });
  expect(await outcomes([call, backlog])).toEqual({ ok: 2 });
});
