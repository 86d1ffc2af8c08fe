// A client's session needs every number, so a dropped command of a state with `commands` leaves a filler in the log.
import { describe, expect, test } from 'vitest';
import { testCluster } from '../../src/index.ts';
import { book, cores, outcomes, shop, times, total } from './shop.ts';

const patient = { timeoutMs: 120_000 };

async function start(options: object) {
  const cluster = await testCluster({ state: shop('commands').state, onEvent() {}, callMs: { book: 50 }, ...options });
  const client = cluster.connect();
  // The leader learns the cost of a command by applying one.
  for (let i = 0; i < 10; i++) await client.execute(book, patient);
  return Object.assign(cluster, { client });
}

describe.each(cores)('with %s', (_, core) => {
  test('late commands fail as not applied, and the members agree after a restart', async () => {
    await using cluster = await start({ core: core() });
    const calls = times(100, () => cluster.client.execute(book, { timeoutMs: 1500 }));
    const last = cluster.client.execute(book, patient);
    const counts = await outcomes(calls);
    expect(counts).toEqual({ ok: (await last) - 11, 'E_TIMEOUT not-applied': expect.any(Number) });
    for (const member of Object.values(cluster.members)) {
      cluster.crash(member);
      await cluster.restart(member);
      expect(await member.read(total, patient)).toBe(await last);
    }
    expect(await cluster.client.execute(book, patient)).toBe((await last) + 1);
  });

  test('commands whose callers have given up are dropped by the next leader too', async () => {
    await using cluster = await start({ core: core() });
    const calls = outcomes(times(300, () => cluster.client.execute(book, { timeoutMs: 1000 })));
    await cluster.advance(300);
    cluster.crash(await cluster.leader());
    await calls;
    expect(await cluster.client.execute(book, patient)).toBeLessThan(60);
  });
});
