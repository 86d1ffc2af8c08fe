import { at as elementAt } from '@quorate/interface';
import type { CoreKind, StateMachine, Storage } from '@quorate/interface';
import { describe, expect, test, vi } from 'vitest';
import { startGroups, tally } from '../limits/rig.ts';
import { protocols } from '../support/cluster.ts';

const mib = 2 ** 20;
const small = new Uint8Array(1);
const patient = { timeoutMs: 60_000 };
const oneMbit = { bytesPerMs: 125 };

async function start(setup: Partial<Parameters<typeof startGroups>[0]> = {}) {
  const { cluster, at, replicas } = await startGroups({ groups: 2, ...setup });
  await cluster.advance(3000);
  const timeOf = async (work: Promise<unknown>): Promise<number> => {
    const startMs = cluster.nowMs;
    await cluster.run(work);
    return cluster.nowMs - startMs;
  };
  const roleChanges = (): number =>
    [...cluster.running.values()].flatMap(({ events }) => events).filter(({ type }) => type === 'role').length;
  return { cluster, at, replicas, busy: elementAt(at('n1'), 0), quiet: elementAt(at('n1'), 1), timeOf, roleChanges };
}

/** A state machine whose snapshot has 1 MiB. */
function heavy(): StateMachine {
  return {
    ...tally(),
    snapshot() {
      let chunks = 256;
      return { next: () => (chunks-- > 0 ? new Uint8Array(4096) : undefined), close: () => undefined };
    },
  };
}

/** Lets a snapshot replace the whole log. */
function withoutTail(core: () => CoreKind<unknown>): typeof core {
  const kind = core();
  return () => ({ ...kind, create: (setup) => kind.create({ ...setup, limits: { ...setup.limits, tailBytes: 0 } }) });
}

describe.each(protocols)('%s', (_name, core) => {
  test.each([
    { load: 'a burst on a shared uplink', count: 2048, limit: { bytesPerMs: 1250, shared: true }, copies: 2, settleMs: 1000 },
    { load: 'the largest command', count: 1, limit: oneMbit, copies: 1, settleMs: 4000 },
  ])('$load changes no leader, and a quiet group passes it', async ({ count, limit, copies, settleMs }) => {
    const { cluster, busy, quiet, timeOf, roleChanges } = await start({ core });
    const before = roleChanges();
    cluster.machines.throttle(limit);
    const load = Promise.all(Array.from({ length: count }, () => busy.execute(new Uint8Array((2 * mib) / count), patient)));
    await cluster.advance(settleMs);
    expect(await timeOf(quiet.execute(small))).toBeLessThan(500);
    // A retransmission would delay the next command.
    const restMs = await timeOf(load.then(() => busy.execute(small, patient)));
    expect(settleMs + restMs).toBeLessThan((1.2 * copies * 2 * mib) / limit.bytesPerMs);
    expect(roleChanges()).toBe(before);
  });

  test.each(['log', 'snapshot'])('a replica that the quorum needs catches up by %s', async (way) => {
    const { cluster, at, replicas, busy, timeOf } = await start({ core: withoutTail(core), machine: heavy });
    cluster.crash('n3');
    for (let i = 0; i < 64; i++) await cluster.run(busy.execute(way === 'log' ? new Uint8Array(mib / 64) : small));
    if (way === 'snapshot')
      await cluster.run(new Promise((done) => replicas('n1')[0]?.replica?.hooks?.snapshot?.(Infinity, done)));
    await cluster.advance(1000);
    cluster.crash('n2');
    await cluster.advance(3000);
    cluster.machines.throttle(oneMbit);
    const read = vi.spyOn(replicas('n1')[0]?.storage?.snapshots as Storage['snapshots'], 'read');
    await cluster.restart('n3');
    const tookMs = await timeOf(elementAt(at('n3'), 0).execute(small, patient));
    expect(tookMs).toBeGreaterThan(mib / oneMbit.bytesPerMs);
    expect(tookMs).toBeLessThan((1.5 * mib) / oneMbit.bytesPerMs + 2000);
    // Chunks shrink once the link is known to be narrow.
    expect(read.mock.calls.map((call) => call[2] < mib / 3)).toEqual(way === 'log' ? [] : [false, true]);
  });
});

test('status, log and errors name a saturated link, idle groups sleep on, and silence is noticed in time', async () => {
  const { cluster, busy, replicas } = await start();
  cluster.machines.throttle(oneMbit);
  const outcome = busy.execute(new Uint8Array(2 * mib), { timeoutMs: 5000 }).catch(String);
  await cluster.advance(1500);
  expect(replicas('n2').map(({ replica }) => replica?.status().core?.quiescent)).toEqual([false, true]);
  const named = /link to n2 is saturated at (?:0\.9|1\.\d) Mbit/u;
  expect(await cluster.run(outcome)).toMatch(named);
  const { node, events, context } = cluster.get('n1');
  expect(events.filter((event) => event.type === 'log' && named.test(event.text))).toHaveLength(1);
  expect(
    node
      .status()
      .saturatedLinks?.map((link) => link.node)
      .toSorted(),
  ).toEqual(['n2', 'n3']);
  cluster.mute('n1');
  await cluster.advance(1500);
  expect(cluster.get('n2').context.network.isUp(context.self)).toBe(false);
});

test('a short request passes the large response to another', async () => {
  const { cluster, timeOf } = await start();
  const [server, { requests }] = [cluster.get('n1').context, cluster.get('n2').context];
  server.requests.serve<number, null>('bytes', (length, reply) => reply(null, new Uint8Array(length)));
  const ask = (length: number) => new Promise((resolve) => requests.ask(server.self, 'bytes', length, Infinity, resolve));
  cluster.machines.throttle(oneMbit);
  const large = ask(mib);
  await cluster.advance(3000);
  expect(await timeOf(ask(1))).toBeLessThan(500);
  expect(await cluster.run(large)).toBeUndefined();
});
