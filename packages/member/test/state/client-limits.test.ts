// A limit that a client's call meets ends that call, and no other.
import { runtimeCodec } from '@quorate/codec-protobuf';
import type { Hello } from '@quorate/runtime';
import { describe, expect, test } from 'vitest';
import { defineState } from '../../src/index.ts';
import { Cluster } from '../fixtures/cluster.ts';

const mib = 2 ** 20;
const functions = {
  add: (state: { total: number }, { reply = 0, event = 0 }, _stamp: unknown, out: { emit(event: object): void }) => {
    state.total += 1;
    if (event > 0) out.emit({ text: 'x'.repeat(event) });
    return reply === 0 ? state.total : 'x'.repeat(reply);
  },
};
const common = { name: 'sizes', initial: { total: 0 }, queries: { total: (state: { total: number }) => state.total } };
const commands = defineState({ ...common, commands: functions });
const mutations = defineState({ ...common, mutations: functions });
const [add, total] = [{ type: 'add' }, { type: 'total' }] as const;
const refused = 'E_TOO_LARGE not-applied';

/** Returns a request whose JSON has this size. */
const sized = (request: object, bytes: number): never =>
  ({ ...request, pad: 'x'.repeat(bytes - JSON.stringify({ ...request, pad: '' }).length) }) as never;

const results = (cluster: Cluster, calls: readonly Promise<unknown>[]): Promise<unknown[]> =>
  cluster.world.run(Promise.all(calls.map((call) => call.catch(({ code, outcome }) => `${code} ${outcome}`))));

describe('a request', () => {
  const limits = { commandBytes: 4096, clientBytes: 65_536 };

  test('above the limit fails alone, before and after the client has connected', async () => {
    const cluster = await new Cluster({ state: commands, limits }, ['a']).start();
    const client = cluster.connect(['a']);
    for (const before of [0, 3]) {
      const calls = [4096, 4097, 100, 6 * mib].map((bytes) => client.execute(sized(add, bytes)));
      calls.push(...[6 * mib, 100].map((bytes) => client.execute(sized(add, bytes), { id: `${before} ${bytes}` })));
      expect(await results(cluster, calls)).toEqual([before + 1, refused, before + 2, refused, refused, before + 3]);
      const reads = [65_000, 65_537, 6 * mib].map((bytes) => client.read(sized(total, bytes)));
      expect(await results(cluster, reads)).toEqual([before + 3, refused, refused]);
    }
    await expect(cluster.world.run(client.execute(sized(add, 4097)))).rejects.toThrow('4097 bytes, but the limit is 4096');
    expect(client.status()).toMatchObject({ linksLost: 0, sessionsOpened: 1, pending: 0 });
  });

  test('that one member has taken is not repeated to a member with a lower limit', async () => {
    const cluster = new Cluster({ state: commands });
    await cluster.start((name) => ({ limits: name === 'a' ? { commandBytes: 8 * mib } : limits }));
    await cluster.roles();
    await cluster.world.run(cluster.get('a').transferLeadership('a'));
    const client = cluster.connect(['a', 'b']);
    expect(await results(cluster, [client.execute(add as never)])).toEqual([1]);
    cluster.isolate('a');
    const calls = [
      client.execute(sized(add, 6 * mib), { timeoutMs: 30_000 }),
      client.execute(add as never, { timeoutMs: 30_000 }),
    ];
    expect(await results(cluster, calls)).toEqual(['E_TOO_LARGE unknown', 2]);
  });

  test('shares a frame with only so many others', async () => {
    const cluster = await new Cluster({ state: commands }, ['a']).start();
    const client = cluster.connect(['a'], { maxInFlightBytes: 32 * mib });
    const reads = Array.from({ length: 18 }, () => client.read(sized(total, mib)));
    expect([new Set(await results(cluster, reads)), client.status().linksLost]).toEqual([new Set([0]), 0]);
  });
});

test('a reply or an event that is too large ends only its call or its iteration', async () => {
  const cluster = await new Cluster({ state: commands, limits: { clientBytes: 65_536 } }, ['a']).start();
  const client = cluster.connect(['a']);
  const events = client.events();
  const calls = [{ event: 40_000 }, { event: 40_000 }, { reply: 70_000, event: 70_000 }, {}].map((sizes) =>
    client.execute({ ...add, ...sizes } as never),
  );
  expect(await results(cluster, calls)).toEqual([1, 2, 'E_TOO_LARGE unknown', 4]);
  await expect(calls[2]).rejects.toThrow('The command was applied');
  const next = () => results(cluster, [events.next().then(({ done }) => done)]);
  expect([await next(), await next(), await next()].flat()).toEqual([false, false, refused]);
  expect(client.status()).toMatchObject({ linksLost: 0, sessionsOpened: 1 });
});

describe.each(Object.entries({ commands, mutations }))('with %s, large replies to other clients', (_, state) => {
  /** Returns the number of sessions that a quiet client needs for two calls, and the number that each member has afterwards. */
  async function sessionsAfterLargeReplies(cluster: Cluster, before = 0): Promise<readonly number[]> {
    const quiet = cluster.connect(['a']);
    expect(await cluster.world.run(quiet.execute(add as never))).toBe(before + 1);
    for (let i = 0; i < 9; i++) await cluster.world.run(cluster.connect(['b']).execute({ ...add, reply: 2_000_000 } as never));
    expect(await cluster.world.run(quiet.execute(add as never))).toBe(before + 11);
    cluster.crash('b');
    await cluster.world.run((await cluster.open('b')).ready());
    const members = [...cluster.members.values()];
    await cluster.world.run(Promise.all(members.map((member) => member.read(() => 0))));
    return [
      quiet.status().sessionsOpened,
      ...members.map((member) => Number(/^quorate_sessions (\d+)/mu.exec(member.metrics())?.[1])),
    ];
  }

  test('end no session', async () => {
    expect(await sessionsAfterLargeReplies(await new Cluster({ state }).start())).toEqual([1, 10, 10, 10]);
  });

  test('end sessions only while a member runs an older release, and a quiet client then opens another', async () => {
    const cluster = new Cluster({ state });
    const transport = cluster.network.transport('memory://c');
    const start = transport.start.bind(transport);
    transport.start = (handlers, done) => {
      const hello = runtimeCodec.decode(handlers.hello) as Hello;
      const features = { known: [], own: (hello.features?.own ?? 0) & ~(1 << 19) };
      start({ ...handlers, hello: runtimeCodec.encode({ ...hello, features }) }, done);
    };
    await cluster.start((name) => (name === 'c' ? { transport } : {}));
    await cluster.roles();
    await cluster.world.run(cluster.get('a').transferLeadership('a'));
    expect(await sessionsAfterLargeReplies(cluster)).toEqual([2, 9, 9, 9]);

    await cluster.world.run(cluster.get('c').close());
    await cluster.world.run((await cluster.open('c')).ready());
    expect((await cluster.roles())[0]).toBe('a');
    expect((await sessionsAfterLargeReplies(cluster, 11))[0]).toBe(1);
  });
});
