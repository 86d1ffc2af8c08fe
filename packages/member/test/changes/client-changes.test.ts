import { createClient } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { ConsensusError, encodeText } from '@quorate/interface';
import type { ClientAccess, ClientGuard } from '@quorate/replica';
import { memoryStorage } from '@quorate/storage-memory';
import { describe, expect, test } from 'vitest';
import { plainMachine } from '../../src/state/plain-machine.ts';
import { Cluster, collect, counter, protocols, times, totals } from '../fixtures/cluster.ts';
import type { Counter } from '../fixtures/cluster.ts';
import { echoMachine } from '../fixtures/echo-machine.ts';

const one = { add: 1 };
const total = (state: Counter): number => state.total;
const alone = (options: object = {}): Promise<Cluster> => new Cluster(options, ['a']).start();
const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

describe.each(protocols)('with %s', (_name, core) => {
  test.each(['crash', 'isolate', 'close'] as const)(
    'a client misses and repeats nothing at a failover after %s',
    async (fault) => {
      const cluster = await new Cluster({ core: core() }).start();
      const client = cluster.connect(['a', 'b', 'c']);
      const [events, values] = [collect(client.events()), collect(client.watch(total))];
      await cluster.execute(client, one);
      await cluster.world.advance(2500);
      const [old] = await cluster.roles();
      expect(client.status().endpoint).toBe(`memory://for-${old}`);
      if (fault === 'close') await cluster.world.run(cluster.get(old).close());
      else cluster[fault](old);
      await cluster.execute((await cluster.roles(old))[0], one, one, one);
      await cluster.world.until(() => values.items.at(-1) === 4 && events.items.length >= 4, 6000);
      expect([totals(events), events.end, values.items]).toEqual([
        upTo(4),
        undefined,
        [...new Set(values.items)].toSorted((a, b) => a - b),
      ]);
    },
  );
});

test('a client fetches the state once for all watchers, and only if it has changed', async () => {
  const cluster = await alone();
  const client = cluster.connect(['a']);
  const values = upTo(10).map(() => collect(client.watch(total)));
  await cluster.world.until(() => values.every(({ items }) => items.length > 0));
  const counters = () => cluster.get('a').status().counters;
  const before = counters();
  await cluster.execute('a', ...times(10, {}));
  await cluster.world.advance(10_000);
  expect(counters().reads).toBe(before.reads);
  expect(counters().framesIn - before.framesIn).toBeLessThanOrEqual(11);
  await cluster.execute('a', one);
  await cluster.world.advance(10);
  expect([values.map(({ items }) => items), counters().reads, client.status().linksLost]).toEqual([
    times(10, [0, 1]),
    before.reads + 1,
    0,
  ]);
});

test('a slow client gets the latest value, and all events that the member still has', async () => {
  const cluster = await alone();
  const client = cluster.connect(['a']);
  const [values, behind, tooFar] = [client.watch(total), client.events(), client.events()];
  await cluster.world.run(values.next());
  await cluster.execute(client, ...times(5, { add: 1, pad: 300_000 }));
  expect((await cluster.world.run(values.next())).value).toBe(5);
  const events = collect(behind);
  await cluster.execute(client, ...times(4, { add: 1, pad: 4_000_000 }));
  await cluster.world.advance(100);
  expect([totals(events), events.end]).toEqual([upTo(9), undefined]);
  await expect(cluster.world.run(tooFar.next())).rejects.toMatchObject({ code: 'E_COMPACTED' });
});

describe('after an outage', () => {
  async function watched(options: object = {}) {
    const cluster = await alone(options);
    const client = cluster.connect(['a']);
    const [events, values] = [collect(client.events()), collect(client.watch(total))];
    await cluster.execute(client, one, one);
    await cluster.world.advance(10);
    return { cluster, events, values };
  }

  test('a client continues where it was', async () => {
    const { cluster, events, values } = await watched();
    await cluster.execute('a', one);
    cluster.crash('a');
    await cluster.world.advance(40_000);
    await cluster.open('a');
    await cluster.execute('a', one);
    await cluster.world.until(() => values.items.at(-1) === 4 && events.items.length >= 4);
    expect(totals(events)).toEqual(upTo(4));
  });

  test('a cluster that has lost its history ends watch and events with an error', async () => {
    const { cluster, events, values } = await watched();
    cluster.crash('a');
    await cluster.open('a', { storage: memoryStorage({ host: cluster.world.host() }) });
    await cluster.world.until(() => values.end !== undefined && events.end !== undefined);
    expect([values.end, events.end]).toMatchObject(times(2, { code: 'E_CLUSTER_ID' }));
  });

  test('a new cluster ends both with E_CLUSTER_ID', async () => {
    const { cluster, events, values } = await watched();
    cluster.crash('a');
    await cluster.open('a', { forceNewCluster: true });
    await cluster.world.until(() => values.end !== undefined && events.end !== undefined);
    expect([events.end, values.end]).toMatchObject(times(2, { code: 'E_CLUSTER_ID' }));
  });
});

test('an abort and close end the iterations, and leave no request behind', async () => {
  const cluster = await alone();
  const client = cluster.connect(['a']);
  const abort = new AbortController();
  const aborted = [collect(client.watch(total, abort)), collect(client.events(abort))];
  await cluster.execute(client, one);
  await cluster.world.advance(10);
  abort.abort();
  await cluster.world.advance(2000);
  expect([aborted.map(({ end }) => end), client.status().pending]).toEqual([['done', 'done'], 0]);
  const closed = [collect(client.watch(total)), collect(client.events())];
  await cluster.world.advance(10);
  await cluster.world.run(client.close());
  expect(closed.map(({ end }) => end)).toEqual(['done', 'done']);
});

test('a wrong address fails as a read does, and holds back no command for longer', async () => {
  const cluster = new Cluster({}, ['a']);
  const client = cluster.connect(['a'], { timeoutMs: 500 });
  const ends = [collect(client.watch(total)), collect(client.events())];
  const command = client.execute(one, { timeoutMs: 20_000 });
  await cluster.world.advance(600);
  expect(ends).toMatchObject(times(2, { end: { code: 'E_UNAVAILABLE' } }));
  await cluster.start();
  expect(await cluster.world.run(command)).toBe(1);
});

test.each([
  // Without the handler of polls, a plain state behaves as it does in older releases.
  ['an older release', plainMachine(counter), 'E_VERSION'],
  ['a state machine', echoMachine(), 'E_USAGE'],
])('a member with %s gives a clear error', async (_what, stateMachine, code) => {
  const cluster = await alone({ state: undefined, stateMachine });
  const client = cluster.connect(['a']);
  const [events, values] = [collect(client.events()), collect(client.watch(total))];
  await cluster.world.until(() => values.end !== undefined && events.end !== undefined);
  expect([events.end, values.end]).toMatchObject([{ code: 'E_VERSION' }, { code }]);
});

test.each(['poll {', 'poll {"for":"events","waitMs":1}', 'poll {"for":"state","hash":1,"waitMs":-1}'])(
  '%s is refused',
  async (poll) => {
    const cluster = await alone();
    const parts = { transport: cluster.network.transport(), host: cluster.world.host(), codec: runtimeCodec };
    const client = createClient({ endpoints: ['memory://for-a'], ...parts });
    await expect(cluster.world.run(client.read(encodeText(poll)))).rejects.toMatchObject({ code: 'E_USAGE' });
  },
);

describe('a client guard', () => {
  const denied = new ConsensusError('E_PERMISSION', 'not for you.', 'not-applied');
  const unknown = new ConsensusError('E_UNAUTHENTICATED', 'log in.', 'not-applied');
  const guardOf =
    (check: ClientAccess['check']): ClientGuard =>
    () => {
      let user: string | undefined;
      return { logIn: ({ token }, done) => ((user = token), done()), identify: () => user ?? unknown, check };
    };

  test.each<[string, ClientAccess['check'], string, string]>([
    ['has not logged in', (request) => request, '', 'E_UNAUTHENTICATED'],
    [
      'may not read the state',
      (request) => (new TextDecoder().decode(request) === 'state' ? denied : request),
      'ann',
      'E_PERMISSION',
    ],
    ['gets its reads rewritten', () => new Uint8Array(0), 'ann', 'E_PERMISSION'],
    ['is refused with an unlisted code', () => new ConsensusError('E_MINE' as never, 'no.', 'not-applied'), 'ann', 'E_USAGE'],
  ])('refuses events to a client that %s', async (_what, check, token, code) => {
    const cluster = await alone({ clientGuard: guardOf(check) });
    await expect(cluster.world.run(cluster.connect(['a'], { token }).events().next())).rejects.toMatchObject({ code });
  });

  test('that delays the beginning of events also delays the commands that follow it', async () => {
    const later = new ConsensusError('E_NOT_READY', 'try later.', 'not-applied');
    let delays = 3;
    const cluster = await alone({
      clientGuard: guardOf((request, kind) => (kind === 'query' && delays-- > 0 ? later : request)),
    });
    const client = cluster.connect(['a'], { token: 'ann' });
    const events = collect(client.events());
    await cluster.execute(client, one);
    await cluster.world.advance(2000);
    expect(totals(events)).toEqual([1]);
  });

  test('stops the delivery as soon as it withdraws the right', async () => {
    let mayRead = true;
    const cluster = await alone({ clientGuard: guardOf((request) => (mayRead ? request : denied)) });
    const client = cluster.connect(['a'], { token: 'ann' });
    const [events, values] = [collect(client.events()), collect(client.watch(total))];
    await cluster.execute(client, one);
    await cluster.world.advance(10);
    mayRead = false;
    await cluster.execute('a', one);
    await cluster.world.advance(10);
    expect([totals(events), values.items.at(-1), events.end, values.end]).toMatchObject([
      [1],
      1,
      { code: 'E_PERMISSION' },
      { code: 'E_PERMISSION' },
    ]);
  });
});
