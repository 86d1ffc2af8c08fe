import { ConsensusError, decodeText, encodeText } from '@quorate/interface';
import type { ClientAccess, ClientGuard } from '@quorate/replica';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { connect, defineState } from '../../src/index.ts';
import type { MemberOf } from '../../src/index.ts';
import { plainMachine } from '../../src/state/plain-machine.ts';
import { Cluster, collect, times } from '../fixtures/cluster.ts';
import { echoMachine } from '../fixtures/echo-machine.ts';

/** Called by the query `slow`, and by every walk of a state that has the probe. */
let onWork = (): void => undefined;

const initial: { byKey: Record<string, string>; list: number[] } = { byKey: {}, list: [] };
const notes = defineState({
  name: 'notes',
  initial,
  commands: {
    set: (state, { key, text }: { key: string; text: string }) => void (state.byKey[key] = text),
    push: (state) => state.list.push(0),
    fill: (state, { count }: { count: number }) => void (state.list = times(count, 0)),
    probe: (state) => void Object.defineProperty(state.byKey, 'probe', { enumerable: true, get: () => (onWork(), '') }),
  },
  queries: {
    get: (state, { key }: { key: string }) => state.byKey[key],
    slow: (state) => (onWork(), state.list.length),
    version: (_state, _query, { version }) => version,
    throws: () => JSON.parse('{') as number,
    mutates: (state) => state.list.push(1),
    rejects: () => Promise.reject(new Error('late')) as unknown,
    date: () => ({ at: new Date(0) as unknown }),
  },
});
const [getA, push, slow] = [{ type: 'get', key: 'a' }, { type: 'push' }, { type: 'slow' }] as const;

async function open(options: object = {}, names = ['a']) {
  onWork = () => undefined;
  const cluster = await new Cluster({ state: notes, ...options }, names).start();
  const { world, network } = cluster;
  const urls = names.map((name) => `memory://for-${name}`);
  const clientOf = (more: object = {}) =>
    connect(urls, { state: notes, transport: network.transport(), host: world.host(), ...more });
  const [leader] = await cluster.roles();
  const member = cluster.get(leader) as unknown as MemberOf<typeof notes>;
  const client = clientOf();
  const run = world.run.bind(world);
  const set = (key: string, text: string) => run(member.execute({ type: 'set', key, text }));
  return { cluster, world, leader, member, client, clientOf, run, set };
}

function guardOf(check: ClientAccess['check']): ClientGuard {
  return () => {
    let user = 'guest';
    return { logIn: ({ token }, done) => ((user = token), done()), identify: () => user, check };
  };
}

test.each(['linearizable', 'session', 'local'] as const)('a query is read and watched at the level %s', async (consistency) => {
  const { world, member, client, run, set } = await open();
  const watches = [collect(member.watch(getA, { consistency })), collect(client.watch(getA, { consistency }))];
  await world.advance(100);
  await set('a', 'one');
  const reads = await run(Promise.all([member.read(getA, { consistency }), client.read(getA, { consistency })]));
  expectTypeOf(reads).toEqualTypeOf<[string | undefined, string | undefined]>();
  await world.advance(100);
  const before = member.status().counters.reads;
  await set('b', 'other');
  await world.advance(3000);
  expect([reads, member.status().counters.reads]).toEqual([['one', 'one'], before]);
  expect(watches).toEqual(times(2, { items: [undefined, 'one'], end: undefined }));
});

test('a watch outlasts a failover, and a local one needs no quorum', async () => {
  const { cluster, world, leader, member, client, run } = await open({}, ['a', 'b', 'c']);
  const values = collect(client.watch(getA));
  await world.advance(2500);
  cluster.isolate(leader);
  await run(client.execute({ type: 'set', key: 'a', text: 'new' }, { id: 'x', timeoutMs: 20_000 }));
  await world.until(() => values.items.length === 2);
  expect(values.items).toEqual([undefined, 'new']);
  expect(await run(member.watch(getA, { consistency: 'local' }).next())).toEqual({ done: false, value: undefined });
});

test.each([
  ['throws', 'E_STATE_MACHINE', 'the query "throws" threw SyntaxError'],
  ['mutates', 'E_STATE_MACHINE', 'must not modify the state'],
  ['rejects', 'E_STATE_MACHINE', 'its result is a Promise'],
  ['date', 'E_STATE_MACHINE', 'result.at is a Date'],
  ['constructor', 'E_VERSION', 'lacks the query "constructor" (it has: get, '],
])('the query %s fails only its caller', async (type, code, text) => {
  const { member, client, run } = await open();
  const query = { type: type as 'throws' };
  const calls = [member.read(query), client.read(query), member.watch(query).next(), client.watch(query).next()];
  const reason = { code, outcome: 'not-applied', message: expect.stringContaining(text) as string };
  expect(await run(Promise.allSettled(calls))).toMatchObject(times(4, { reason }));
  expect(await run(client.read(slow))).toBe(0);
});

test('mistakes in queries are refused early', async () => {
  const { client } = await open();
  // @ts-expect-error The key is a text.
  await expect(client.read({ type: 'get', key: new Date(0) })).rejects.toThrow('query.key is a Date');
  await expect(open({ state: { ...notes, queries: { get: async () => 1 } } })).rejects.toThrow(
    'queries.get must be a synchronous',
  );
});

test('a query is told the version of the state, and not that of its program', async () => {
  const { cluster, leader, run } = await open({}, ['a', 'b', 'c']);
  cluster.crash(leader);
  const member = (await cluster.open(leader, { state: { ...notes, version: 2 } })) as unknown as MemberOf<typeof notes>;
  expect(await run(member.read({ type: 'version' }))).toBe(1);
});

test.each([
  ['an older release', { ...plainMachine(notes), read: () => new Uint8Array(0) }],
  ['a state machine', echoMachine()],
])('the reply of %s is not taken for a result', async (_what, stateMachine) => {
  const { client, run } = await open({ state: undefined, stateMachine });
  await expect(run(client.read(getA))).rejects.toMatchObject({ code: 'E_VERSION' });
});

test('a guard rewrites and refuses a watched query as it does a read one', async () => {
  let allowed = JSON.stringify(getA);
  const denied = new ConsensusError('E_PERMISSION', 'not for you.', 'not-applied');
  const clientGuard = guardOf((request) =>
    decodeText(request) === allowed ? encodeText('{"type":"get","key":"ann/a"}') : denied,
  );
  const { world, member, client, set } = await open({ clientGuard });
  const values = collect(client.watch(getA));
  for (const key of ['a', 'ann/a']) {
    await set(key, key);
    await world.advance(100);
  }
  // A poll for the query as it was sent would report a change all the time.
  expect(member.status().counters.reads).toBe(2);
  allowed = '';
  await world.until(() => values.end !== undefined);
  expect(values).toMatchObject({ items: [undefined, 'ann/a'], end: { code: 'E_PERMISSION' } });
});

test('follow gives a guarded client the value of the rewritten query, and neither the events nor the whole state', async () => {
  const denied = new ConsensusError('E_PERMISSION', 'not for you.', 'not-applied');
  const clientGuard = guardOf((request) =>
    decodeText(request) === JSON.stringify(getA) ? encodeText('{"type":"get","key":"ann/a"}') : denied,
  );
  const { client, run, set } = await open({ clientGuard });
  for (const key of ['a', 'ann/a']) await set(key, key);
  const followed = client.follow(getA);
  expect((await run(followed.next())).value).toMatchObject({ value: 'ann/a' });
  for (const refused of [followed, client.follow(slow), client.follow((state) => state)])
    await expect(run<unknown>(refused.next())).rejects.toMatchObject({ code: 'E_PERMISSION' });
});

describe('a large state', () => {
  test('is refused to a function with the advice to use a query', async () => {
    const { client, run, set } = await open({ limits: { commandBytes: 65_536, clientBytes: 131_072 } });
    for (const key of 'abc') await set(key, 'x'.repeat(50_000));
    await expect(run(client.read(() => 0))).rejects.toThrow(/E_TOO_LARGE.*"queries"/u);
    expect(await run(client.read(getA))).toHaveLength(50_000);
  });

  test('is serialised once for many reads, and again after a command', async () => {
    const { member, client, clientOf, run } = await open();
    await run(member.execute({ type: 'probe' }));
    await run(client.read(() => 0));
    let walks = 0;
    onWork = () => void walks++;
    const { reads } = member.status().counters;
    await run(Promise.all([...times(20, client), clientOf()].map((one) => one.read(() => 0))));
    expect([walks, member.status().counters.reads - reads]).toEqual([0, 2]);
    await run(member.execute(push));
    expect(await run(client.read(({ list }) => list))).toEqual([0]);
  });

  test('is not checked after commands', async () => {
    const { member, run } = await open();
    await run(member.execute({ type: 'fill', count: 20_000 }));
    await run(member.execute({ type: 'probe' }));
    let walks = 0;
    onWork = () => void walks++;
    await run(Promise.all(times(20, push).map((command) => member.execute(command))));
    expect(walks).toBe(0);
  });

  test('is measured for a command only if the process has grown', async () => {
    const { cluster, world, run } = await open();
    let [bytes, walks] = [0, 0];
    const limit = { heapBytes: 2 ** 30, totalBytes: 2 ** 30 };
    cluster.memory = { limit, allocated: () => ({ heapBytes: bytes, totalBytes: bytes }), collectGarbage: () => undefined };
    cluster.crash('a');
    // A hash walks the state too.
    const member = (await cluster.open('a', { state: { ...notes, compareStates: false } })) as unknown as MemberOf<typeof notes>;
    await run(member.execute({ type: 'fill', count: 20_000 }));
    await run(member.execute({ type: 'probe' }));
    onWork = () => void ((world.nowMs += 10), walks++);
    const walksOf = async (commands: number): Promise<number> => {
      walks = 0;
      for (let i = 0; i < commands; i++, await world.advance(1500)) await run(member.execute(push));
      return walks;
    };
    await walksOf(3);
    expect(await walksOf(3)).toBe(0);
    bytes = 2 ** 28;
    expect(await walksOf(1)).toBe(1);
  });

  test.each(['query', 'function'])('lets a command pass 50 slow reads with a %s', async (form) => {
    const { world, member, client, run } = await open();
    let done = 0;
    onWork = () => void ((world.nowMs += 50), done++);
    const reads = times(50, slow).map((query) => (form === 'query' ? client.read(query) : member.read(onWork)));
    await world.until(() => done > 0);
    await run(member.execute(push));
    expect(done).toBeLessThan(10);
    await run(Promise.all(reads));
  });

  test.each(['query', 'function'])('leaves most of the time to commands while five clients watch a %s', async (form) => {
    const { world, member, clientOf, run } = await open();
    await run(member.execute({ type: 'fill', count: 20_000 }));
    await run(member.execute({ type: 'probe' }));
    const watches = times(5, 0).map(() =>
      collect(form === 'query' ? clientOf().watch(slow) : clientOf().watch(({ list }) => list.length)),
    );
    await world.advance(100);
    let [workMs, length] = [0, 0];
    onWork = () => void ((world.nowMs += 10), (workMs += 10));
    for (const endMs = world.nowMs + 2000; world.nowMs < endMs; await world.advance(5)) length = await run(member.execute(push));
    expect(workMs).toBeLessThan(300);
    await world.until(() => watches.every(({ items }) => items.at(-1) === length), 1000);
  });
});

describe("a client's command with an id", () => {
  test.each([true, false])('is applied once among clients and members (sessions: %s)', async (sessions) => {
    const { member, clientOf, run } = await open();
    const [client, id] = [clientOf({ sessions }), { id: 'é' }];
    expect(await run(Promise.all([client.execute(push), client.execute(push, id), client.execute(push, id)]))).toEqual([1, 2, 2]);
    expect(await run(Promise.all([clientOf().execute(push, id), member.execute(push, id), client.execute(push)]))).toEqual([
      2, 2, 3,
    ]);
    await expect(client.execute(push, { id: '' })).rejects.toMatchObject({ code: 'E_USAGE' });
  });

  test('is applied once if its member crashes', async () => {
    const { cluster, leader, member, client, run } = await open({}, ['a', 'b', 'c']);
    for (let i = 0; i < 2; i++) await run(client.read(slow));
    member.subscribe(() => cluster.crash(leader));
    expect([await run(client.execute(push, { id: 'x', timeoutMs: 20_000 })), await run(client.read(slow))]).toEqual([1, 1]);
  });

  test('is sent again after a refusal that passes', async () => {
    const refusals = [new ConsensusError('E_NOT_READY', 'later.', 'not-applied')];
    const { client, run } = await open({ clientGuard: guardOf((request) => refusals.pop() ?? request) });
    expect([await run(client.execute(push, { id: 'x' })), refusals]).toEqual([1, []]);
  });

  test('belongs to the identity that sent it', async () => {
    const { clientOf, run } = await open({ clientGuard: guardOf((request) => request) });
    const pushAs = (token: string, id = 'x') => run(clientOf({ token }).execute(push, { id }));
    expect([await pushAs('ann'), await pushAs('bob'), await pushAs('ann')]).toEqual([1, 2, 1]);
    await expect(pushAs('ann', 'x'.repeat(128))).rejects.toThrow('identity takes 6');
  });
});

test('a query is not run once its deadline has passed behind slow queries', async () => {
  const { world, member, run } = await open();
  let runs = 0;
  onWork = () => void ((world.nowMs += 50), runs++);
  const results = await run(Promise.allSettled(times(10, slow).map((query) => member.read(query, { timeoutMs: 120 }))));
  expect([runs, results.at(-1)]).toMatchObject([3, { reason: { code: 'E_TIMEOUT' } }]);
});

test('a watching client sees each of many changes that come at a leisurely pace', async () => {
  const { world, member, client, run } = await open();
  const lengths = collect(client.watch(slow));
  await world.advance(100);
  for (let i = 0; i < 30; i++, await world.advance(40)) await run(member.execute(push));
  expect(lengths.items).toEqual([...times(31, 0).keys()]);
});
