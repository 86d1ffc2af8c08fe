// The ranks of `submit`, beside a backlog of other commands.
import { decodeText, encodeText } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { openMember } from '@quorate/member';
import type { Member, MemberOptions } from '@quorate/member';
import { plainMachine } from '@quorate/member/internal';
import { describe, expect, test } from 'vitest';
import { testCluster } from '../../src/index.ts';
import { book, cores, outcomes, shop, times } from './shop.ts';

type Rank = [urgent?: boolean, place?: 'first'];

/** Starts a cluster. `submit` makes a booking on the chosen member, and resolves to its place among all bookings. */
async function start(path: 'leader' | 'follower', options: object = {}) {
  const { state, onEvent } = shop();
  const hosts = new Map<string, Host>();
  const open = (given: MemberOptions<never>) => (hosts.set(given.name, given.host), openMember(given));
  const cluster = await testCluster({ stateMachine: () => plainMachine(state), onEvent, open, callMs: { book: 40 }, ...options });
  const leader = await cluster.leader();
  const caller = path === 'leader' ? leader : leader.name === 'n1' ? cluster.members.n2 : cluster.members.n1;

  async function submit(timeoutMs: number, ...rank: Rank): Promise<number> {
    const deadlineMs = hosts.get(caller.name)!.monotonicMs() + timeoutMs;
    const ends: Parameters<Parameters<Member['submit']>[2]>[] = [];
    caller.submit(encodeText(JSON.stringify(book)), deadlineMs, (...given) => void ends.push(given), ...rank);
    while (ends.length === 0) await cluster.advance(100);
    const [error, reply] = ends[0]!;
    if (error !== undefined) throw error;
    return JSON.parse(decodeText(reply!)!).reply;
  }
  await submit(60_000);
  return Object.assign(cluster, { submit });
}

describe.each(['leader', 'follower'] as const)('on a %s', (path) => {
  test.each(cores)(
    'with %s, renewals overtake a backlog in their order, and other urgent commands keep their place',
    async (_, core) => {
      await using cluster = await start(path, { core: core() });
      const backlog = times(50, () => cluster.submit(60_000));
      await cluster.advance(100);
      const release = cluster.submit(60_000, true);
      const renewals = await Promise.all(times(3, () => cluster.submit(60_000, true, 'first')));
      expect(renewals).toEqual(renewals.toSorted((a, b) => a - b));
      expect(Math.max(...renewals)).toBeLessThan(15);
      expect(await release).toBeGreaterThan(Math.max(...(await Promise.all(backlog))));
    },
  );

  test('a flood of renewals gets half of the time', async () => {
    await using cluster = await start(path);
    const others = times(20, () => cluster.submit(60_000));
    const renewals = times(100, () => cluster.submit(60_000, true, 'first'));
    expect(Math.max(...(await Promise.all(others)))).toBeLessThan(45);
    expect(await outcomes(renewals)).toEqual({ ok: 100 });
  });

  test('urgent commands are not dropped with the others', async () => {
    await using cluster = await start(path);
    const [others, urgent]: Promise<unknown>[][] = [[], []];
    for (let i = 0; i < 400; i++, await cluster.advance(10)) {
      others!.push(outcomes([cluster.submit(1000)]));
      if (i >= 200 && i % 20 === 0) urgent!.push(cluster.submit(1000, true));
    }
    expect(await outcomes(urgent!)).toEqual({ ok: 10 });
    expect((await Promise.all(others!)).filter((one) => 'ok' in (one as object)).length).toBeLessThan(150);
  });

  test('renewals have room of their own, which is bounded', async () => {
    await using cluster = await start(path, { limits: { inFlightCommands: 16 }, callMs: 0 });
    const others = outcomes(times(20, () => cluster.submit(60_000, true)));
    const renewals = outcomes(times(300, () => cluster.submit(60_000, true, 'first')));
    expect([await others, await renewals]).toEqual([
      { ok: 16, 'E_OVERLOADED not-applied': 4 },
      { ok: 256, 'E_OVERLOADED not-applied': 44 },
    ]);
    expect(await cluster.submit(60_000, true, 'first')).toBe(274);
  });
});

test('submit refuses an unknown place', async () => {
  await using cluster = await start('leader');
  await expect(cluster.submit(1000, true, 'last' as never)).rejects.toThrow(/place must be 'first'/u);
});
