import { describe, expect, test, vi } from 'vitest';
import type { HeldLock } from '../../src/client/index.ts';
import { ClientWorld, codeOf, pause, timed } from '../fixtures/client-world.ts';
import { until } from '../fixtures/raw-http.ts';

const world = new ClientWorld();
const shared = { mode: 'shared' } as const;
const times = <T>(count: number, call: (i: number) => T): T[] => Array.from({ length: count }, (_, i) => call(i));
const forceRelease = (name: string) => world.post(`/v1/locks/${name}/force-release`, { by: 'test', reason: 'test' });

describe('readers that share a client', () => {
  test('hold a lock together in any number, also by tries, until the last one releases it', async () => {
    const client = world.client();
    const locks = await Promise.all(times(100, (i) => client.acquire('x', { ...shared, tryOnly: i % 2 === 1 })));
    locks.push(await client.acquire('x', { ...shared, tryOnly: true }));
    const last = locks.splice(50, 1)[0] as HeldLock;
    expect(new Set(await Promise.all(locks.map((lock) => lock.release())))).toEqual(new Set([true]));
    expect([locks[0]?.remainingMs(), locks[0]?.signal.aborted, last.signal.aborted]).toEqual([0, true, false]);
    expect(await codeOf(world.client().acquire('x', { tryOnly: true }))).toBe('E_LOCK_HELD');
    void last.release();
    expect(await codeOf(client.acquire('x', { tryOnly: true }))).toBe('ok');
  });

  test.each([600, 9000])("that take %i ms each do not starve another client's writer", async (holdMs) => {
    const client = world.client({ ttlMs: 60_000 });
    const stop = new AbortController();
    const readers = times(3, async (i) => {
      await pause((i * holdMs) / 3);
      while (!stop.signal.aborted) await client.withLock('x', shared, () => pause(holdMs));
    });
    await pause(holdMs);
    await (await world.client().acquire('x', { timeoutMs: 4 * holdMs })).release().finally(() => stop.abort());
    expect(await codeOf(Promise.all(readers))).toBe('ok');
  });

  test.each(['own', 'other'])('nest behind a writer of the %s client, after a pause', async (whose) => {
    const client = world.client();
    const outer = await client.acquire('x', shared);
    const writer = (whose === 'own' ? client : world.client()).acquire('x');
    await pause(100);
    expect(await codeOf(client.acquire('x', { ...shared, tryOnly: true }))).toBe('E_LOCK_HELD');
    expect(await timed(client.withLock('x', shared, () => undefined))).toBeCloseTo(4000, -3);
    await outer.release();
    expect((await writer).token).toBeGreaterThan(outer.token);
  });

  test.each(['own', 'other'])('with a timeout pass a writer of the %s client at their deadline, one at a time', async (whose) => {
    const client = world.client();
    const outer = await client.acquire('x', shared);
    const writer = (whose === 'own' ? client : world.client()).acquire('x');
    await pause(100);
    const brief = { ...shared, timeoutMs: 1000 };
    const first = await client.acquire('x', { ...brief, lockDelayMs: 5 });
    expect(await codeOf(client.acquire('x', brief))).toBe('E_TIMEOUT');
    await first.release();
    expect(await timed(client.withLock('x', brief, () => undefined))).toBeCloseTo(1000, -3);
    await outer.release();
    expect((await writer).token).toBeGreaterThan(outer.token);
  });

  test('wait twice as long only while a reader that has passed the writer still holds', async () => {
    const client = world.client({ ttlMs: 60_000 });
    await client.acquire('x', shared);
    void codeOf(client.acquire('x'));
    const nested = () => timed(client.withLock('x', shared, () => undefined));
    expect(await nested()).toBeCloseTo(4000, -3);
    const inner = await client.acquire('x', shared);
    expect(await nested()).toBeCloseTo(8000, -3);
    void pause(5000).then(() => inner.release());
    expect(await nested()).toBeCloseTo(5000, -3);
  });

  test.each([true, false])('that release together all report whether the lock was still held (%s)', async (isHeld) => {
    const client = world.client();
    const locks = await Promise.all(times(2, () => client.acquire('x', shared)));
    if (!isHeld) await forceRelease('x');
    world.slowPath = 'check';
    expect(await Promise.all(locks.map((lock) => lock.release()))).toEqual([isHeld, isHeld]);
  });

  test('go on soon after the writer has given up', async () => {
    const client = world.client();
    await client.acquire('x', shared);
    const writer = codeOf(world.client().acquire('x', { timeoutMs: 1000 }));
    await pause(100);
    expect(await timed(client.acquire('x', shared))).toBeCloseTo(1100, -3);
    expect(await writer).toBe('E_TIMEOUT');
  });

  test('learn of a forced release, and later ones get a new grant with the longest lock delay', async () => {
    const client = world.client();
    const old = await Promise.all(times(2, () => client.acquire('x', shared)));
    await forceRelease('x');
    const [fresh] = await Promise.all([0, 700, 300].map((lockDelayMs) => client.acquire('x', { ...shared, lockDelayMs })));
    expect(await Promise.all(old.map((lock) => lock.release()))).toEqual([false, false]);
    const { holders } = (await (await fetch(`${world.listeners.urls[0]}/v1/locks/x`)).json()) as { holders: object[] };
    expect(holders).toMatchObject([{ token: fresh?.token, delayMs: 700, count: 1 }]);
  });
});

test('a name is used as a lock or as an election, also within a client', async () => {
  const client = world.client();
  await client.acquire('x');
  expect(await codeOf(client.campaign('x', { timeoutMs: 1000 }))).toBe('E_LOCK_USE');
});

test('with no time to wait, a call takes what is free', async () => {
  const [one, other, now] = [world.client(), world.client(), { timeoutMs: 0 }];
  const calls = (client: typeof one) =>
    [client.acquire('x', now), client.campaign('y', now), client.acquireNodeLock('/z', now)].map(codeOf);
  expect(await Promise.all(calls(one))).toEqual(times(3, () => 'ok'));
  expect(await Promise.all([...calls(one), ...calls(other)])).toEqual(times(6, () => 'E_TIMEOUT'));
});

test('every call refuses a name that is not one, and a wrong option, before it sends anything', async () => {
  const client = world.client();
  const withOptions = (name: never, options: never): Promise<unknown>[] => [
    client.acquire(name, options),
    client.acquireNodeLock(name, options),
    client.campaign(name, options),
    client.observe(name, options)[Symbol.asyncIterator]().next(),
    client.withLock(['!first', name], options, () => undefined),
  ];
  const others = [['a', 'b'], ['a'], Number.NaN, Infinity, false, undefined, null, {}, Object.create(null), Symbol('s'), pause];
  for (const name of [...others, '', '.', '..', 'a\uD800'] as never[]) {
    const calls = [...withOptions(name, {} as never), client.check(name, 1), client.checkNodeLock(name, 1)];
    expect(await Promise.all(calls.map(codeOf))).toEqual(times(7, () => 'E_NAME'));
  }
  for (const options of [{ lockDelay: 5 }, { timeoutMs: '5' }, { tryOnly: 'false' }, { signal: {} }, 'b', null] as never[])
    expect(await Promise.all(withOptions('/a' as never, options).map(codeOf))).toEqual(times(5, () => 'E_OPTIONS'));
  expect(world.sent).toEqual([]);
});

test.each([42, 42n, { toString: () => '42' }] as never[])('the name %o is the lock of its text', async (name) => {
  const [one, other] = [world.client(), world.client()];
  const attempt = () => codeOf(other.acquire('42', { tryOnly: true }));
  expect(await one.withLock([name, '42'], {}, attempt)).toBe('E_LOCK_HELD');
});

describe('a silent member', () => {
  test('costs a new client a second, once', async () => {
    world.set(0, 'frozen');
    const client = world.client();
    expect(await timed(client.acquire('x'))).toBeCloseTo(1000, -3);
    expect(await timed(client.check('x', 1))).toBeLessThan(200);
    expect(await timed(world.client().check('x', 1))).toBeCloseTo(1000, -3);
    expect(await timed(world.client().observe('e')[Symbol.asyncIterator]().next())).toBeLessThan(2000);
  });

  test('is named with what the others did, and ends a try', async () => {
    for (const member of [0, 1, 2]) world.set(member, member === 1 ? 'stopped' : 'frozen');
    const [a, b, c] = world.listeners.urls;
    const error = await world
      .client()
      .acquire('x', { tryOnly: true })
      .catch((thrown: Error) => thrown);
    expect(error).toMatchObject({ code: 'E_UNAVAILABLE' });
    for (const part of [`${a} (no answer`, `${b} (the connection was re`, `${c} (no answer`])
      expect((error as Error).message).toContain(part);
  });

  test('is not assumed because this process was blocked', async () => {
    const client = world.client({ ttlMs: 60_000 });
    await client.acquire('x');
    world.delayMs = 1100;
    const checking = client.check('x', 1);
    await pause(10);
    world.stall(500);
    await checking;
    expect(world.sent.filter(({ member }) => member !== 0)).toEqual([]);
  });

  test('is not assumed if it answers other calls, although a renewal goes to another member', async () => {
    const client = world.client();
    await client.acquire('x');
    world.slowPath = 'keepalive';
    for (let i = 0; i < 25; i++, await pause(200)) await client.check('x', 1);
    expect(world.sent.filter(({ member }) => member !== 0)).toEqual([{ member: 1, path: expect.stringMatching(/keepalive$/u) }]);
  });

  test('is not looked for while an event stream is open', async () => {
    await world.client().observe('e')[Symbol.asyncIterator]().next();
    await pause(2000);
    expect(world.sent).toHaveLength(1);
  });

  test('is not assumed on a slow link', async () => {
    world.delayMs = 1500;
    const client = world.client({ ttlMs: 60_000 });
    await client.acquire('x');
    world.sent.length = 0;
    await client.withLock('y', {}, () => undefined);
    expect(world.sent.map(({ member }) => member)).toEqual([0, 0]);
  });
});

describe('a call that no member serves', () => {
  test('is repeated with pauses, and its outcome is unknown', async () => {
    for (const member of [0, 1, 2]) world.set(member, 'stopped');
    await expect(world.client().check('x', 1)).rejects.toMatchObject({ code: 'E_UNAVAILABLE', outcome: 'unknown' });
    expect(world.sent.length).toBeLessThan(150);
  });

  test('has the last refusal as its cause', async () => {
    const refusal = { code: 'E_NO_LEADER', message: 'E_NO_LEADER: none', outcome: 'not-applied' };
    const client = world.client({ fetch: () => Promise.resolve(Response.json(refusal, { status: 503 })) });
    await expect(client.check('x', 1)).rejects.toMatchObject({ outcome: 'not-applied', cause: { code: 'E_NO_LEADER' } });
  });

  test('does not take the JSON of a proxy for an error of the service', async () => {
    const client = world.client({ fetch: () => Promise.resolve(Response.json({ message: 'no route' }, { status: 404 })) });
    await expect(client.check('x', 1)).rejects.toThrow(/404/u);
  });

  test('asks no further member after its deadline', async () => {
    const asked: string[] = [];
    const fail = async (url: unknown): Promise<Response> => {
      asked.push(String(url));
      await pause(900);
      throw new TypeError('reset');
    };
    const endpoints = times(20, (i) => `http://member${i}`);
    expect(await codeOf(world.client({ endpoints, fetch: fail }).check('x', 1))).toBe('E_UNAVAILABLE');
    expect(asked.length).toBeLessThan(14);
  });
});

test('a failover costs one request for the waiters of a name, and a few cancellations for each name', async () => {
  const [holder, client] = [world.client({ endpoints: world.listeners.urls.toReversed() }), world.client()];
  const names = times(40, (i) => `n${i}`);
  const pool = { mode: 'permit', permits: 1 } as const;
  await Promise.all(names.map((name) => holder.acquire(name, pool)));
  for (const name of times(400, (i) => names[i % 40] as string)) void codeOf(client.acquire(name, pool));
  const waitsAt = (member: number) => world.listeners.listeners[member]?.listener.waiting().waits;
  await pause(200);
  const abort = vi.spyOn(AbortController.prototype, 'abort');
  world.sent.length = 0;
  world.set(0, 'stopped');
  await until(() => waitsAt(1) === 40);
  expect([world.sent.length <= 80, abort.mock.calls.length <= 200]).toEqual([true, true]);
  abort.mockRestore();
});

describe('hundreds of calls at once', () => {
  const sentTo = (action: string) => world.sent.filter(({ path }) => path.endsWith(action));
  async function busyClient(count: number, ttlMs: number) {
    const client = world.client({ ttlMs });
    const held = await client.acquire('x');
    world.sent.length = 0;
    return { held, all: Promise.all(times(count, (i) => codeOf(client.acquire(`n${i}`)))) };
  }

  test('delay neither a renewal nor a release, and stay few in flight while answers are late', async () => {
    const { held } = await busyClient(400, 3000);
    world.delayMs = 400;
    await pause(1100);
    expect(sentTo('keepalive')).toHaveLength(1);
    expect(sentTo('acquire').length).toBeLessThanOrEqual(3 * 16);
    expect(await timed(held.release())).toBeLessThan(1000);
  });

  test('fill a long link', async () => {
    world.delayMs = 400;
    const { all } = await busyClient(240, 60_000);
    expect(await timed(all)).toBeLessThan(2200);
  });

  test('leave the search for another member to one call per second', async () => {
    const { all } = await busyClient(40, 60_000);
    for (const member of [0, 1]) world.set(member, 'frozen');
    expect(await timed(all)).toBeLessThan(2600);
    expect(sentTo('acquire').filter(({ member }) => member === 1).length).toBeLessThanOrEqual(2);
  });
});

describe('withLock', () => {
  test('returns the result or the error of its task, and releases', async () => {
    const client = world.client();
    const grant = await client.withLock('x', {}, async (given) => ({ ...given, ...(await client.check('x', given.token)) }));
    expect(grant).toMatchObject({ valid: true, tokens: { x: grant.token }, signal: { aborted: true } });
    await expect(client.withLock('x', {}, () => JSON.parse('') as never)).rejects.toThrow(SyntaxError);
    expect(await codeOf(world.client().acquire('x', { tryOnly: true }))).toBe('ok');
  });

  test('rejects if a lock was lost', async () => {
    const client = world.client({ ttlMs: 1000 });
    expect(await codeOf(client.withLock(['x', 'y'], {}, () => forceRelease('y')))).toBe('E_LOCK_LOST');
    const cutOff = client.withLock('z', {}, async ({ signal }) => {
      for (const member of [0, 1, 2]) world.set(member, 'frozen');
      await until(() => signal.aborted);
      signal.throwIfAborted();
    });
    await expect(cutOff).rejects.toMatchObject({ code: 'E_LOCK_LOST', outcome: 'unknown', cause: { code: 'E_SESSION_EXPIRED' } });
  });

  test('takes several names without a deadlock, within one timeout', async () => {
    const [one, other] = [world.client(), world.client()];
    const orders = [
      ['a', 'b', 'a'],
      ['b', 'a'],
    ];
    const grants = await Promise.all(
      times(6, (i) => (i % 3 === 0 ? one : other).withLock(orders[i % 2] ?? [], {}, (grant) => grant)),
    );
    for (const { token, tokens } of grants) expect([Object.keys(tokens), token]).toEqual([['a', 'b'], tokens['b']]);
    const [a] = await Promise.all([other.acquire('a'), other.acquire('b')]);
    void pause(600).then(() => a.release());
    const late = one.withLock(['a', 'b'], { timeoutMs: 1000 }, () => undefined);
    expect(await timed(codeOf(late))).toBeLessThan(1300);
    expect(await codeOf(late)).toBe('E_TIMEOUT');
    expect(await codeOf(other.acquire('a', { tryOnly: true }))).toBe('ok');
  });

  test('begins anew if a name was released by force while a later one was awaited', async () => {
    const [client, other] = [world.client(), world.client()];
    const b = await other.acquire('b');
    const task = client.withLock(['a', 'b'], {}, async ({ token, tokens }) => ({
      token,
      ...(await client.check('a', tokens['a'] ?? 0)),
    }));
    await pause(200);
    await forceRelease('a');
    const a = await other.acquire('a');
    await b.release();
    await pause(200);
    await a.release();
    expect(await task).toMatchObject({ valid: true });
  });

  test('begins anew if the session ends between two names', async () => {
    const client = world.client({ ttlMs: 1000 });
    const b = await world.client({ endpoints: world.listeners.urls.toReversed() }).acquire('b');
    const valid = client.withLock(['a', 'b'], {}, ({ tokens }) => client.check('a', tokens['a'] ?? 0));
    await pause(200);
    const { holders } = (await (await fetch(`${world.listeners.urls[0]}/v1/locks/a`)).json()) as {
      holders: [{ session: number }];
    };
    await fetch(`${world.listeners.urls[0]}/v1/sessions/${holders[0].session}`, { method: 'DELETE' });
    await b.release();
    expect(await valid).toMatchObject({ valid: true });
  });

  test('refuses what it cannot use', async () => {
    const call = world.client().withLock.bind(world.client()) as (...given: unknown[]) => Promise<unknown>;
    const codes = (all: unknown[][]) => Promise.all(all.map((given) => codeOf(call(...given))));
    expect(
      await codes([
        [[], {}, pause],
        [undefined, {}, pause],
        [[{}], {}, pause],
        [pause, {}, pause],
        [Number.NaN, {}, pause],
      ]),
    ).toEqual(times(5, () => 'E_NAME'));
    expect(
      await codes([
        ['x', pause],
        ['x', { timeout: 1 }, pause],
        ['x', { timeoutMs: '1' }, pause],
        ['x', { tryOnly: 'false' }, pause],
        ['x', { signal: new AbortController() }, pause],
      ]),
    ).toEqual(times(5, () => 'E_OPTIONS'));
  });
});
