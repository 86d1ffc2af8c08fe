import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { lockClient, type LockClientError } from '../../src/client/index.ts';
import { ClientWorld, codeOf, pause, timed } from '../fixtures/client-world.ts';
import { until } from '../fixtures/raw-http.ts';
import { TestProxy } from '../fixtures/test-proxy.ts';

const world = new ClientWorld();
const isFree = async (name: string): Promise<boolean> =>
  (await codeOf(world.client({ endpoints: world.listeners.urls.slice(2) }).acquire(name, { tryOnly: true }))) === 'ok';

describe("a proxy's own answer", () => {
  test.each([200, 403, 404, 522])('with the status %i ends neither a release nor a cancellation', async (status) => {
    const proxy = new TestProxy(world);
    const client = proxy.client();
    const [held, busy] = [await client.acquire('held'), await world.client().acquire('busy')];
    const untilMs = performance.now() + 3000;
    proxy.rule = ({ verb }) => (verb !== 'acquire' && verb !== 'keepalive' && performance.now() < untilMs ? { status } : {});
    expect(await codeOf(client.acquire('busy', { timeoutMs: 100 }))).toBe('E_TIMEOUT');
    await busy.release();
    expect(await held.release()).toBe(true);
    expect(await codeOf(world.client().withLock(['held', 'busy'], { timeoutMs: 2000 }, () => undefined))).toBe('ok');
  });

  test('that lasts for a TTL ends the renewals, and holders learn of that before the service does', async () => {
    const proxy = new TestProxy(world);
    const client = proxy.client({ ttlMs: 3000 });
    const [stuck, other] = [await client.acquire('stuck'), await client.acquire('other')];
    proxy.rule = ({ verb }) => (verb === 'release' ? { status: 404 } : {});
    const released = stuck.release();
    const tookMs = await timed(released);
    expect([await released, tookMs > 4500, tookMs < 6100]).toEqual([false, true, true]);
    expect(other.signal.reason).toMatchObject({ code: 'E_SESSION_EXPIRED', message: expect.stringMatching(/release.*404/u) });
    await client.close();
    expect(world.listeners.cluster.count('close-session')).toBe(0);
  });

  test('that ends just after a TTL costs no lock', async () => {
    const proxy = new TestProxy(world);
    const client = proxy.client({ ttlMs: 9000 });
    const [stuck, other] = [await client.acquire('stuck'), await client.acquire('other')];
    const untilMs = performance.now() + 10_000;
    proxy.rule = ({ verb }) => (verb === 'release' && performance.now() < untilMs ? { status: 404 } : {});
    expect(await stuck.release()).toBe(true);
    await pause(9000);
    expect(await other.release()).toBe(true);
  });

  test('fails an acquire at once if the path has never worked, and else only if other calls get through', async () => {
    const proxy = new TestProxy(world);
    const client = proxy.client();
    let untilMs = Infinity;
    proxy.rule = () => (performance.now() < untilMs ? { status: 404 } : {});
    await expect(client.acquire('x')).rejects.toThrow(/404/u);
    expect(proxy.seen).toHaveLength(1);
    untilMs = 0;
    await client.acquire('x');
    untilMs = performance.now() + 12_000;
    expect(await codeOf(client.acquire('y'))).toBe('ok');
    proxy.rule = ({ verb }) => (verb === 'acquire' ? { status: 404 } : {});
    expect(await codeOf(client.acquire('z'))).toBe('E_UNAVAILABLE');
  });

  test.each([{ code: 'E_NOT_HELD' }, { message: 'E_NOT_HELD' }, { code: 404, message: 'E_NOT_HELD' }])(
    "with the body %j is not taken for the service's",
    async (body) => {
      const client = world.client({ fetch: () => Promise.resolve(Response.json(body, { status: 400 })) });
      await expect(client.check('x', 1)).rejects.toMatchObject({ code: 'E_UNAVAILABLE', outcome: 'unknown' });
    },
  );

  test('does not end `close`', async () => {
    const proxy = new TestProxy(world);
    const client = proxy.client();
    await client.acquire('x');
    const untilMs = performance.now() + 500;
    proxy.rule = () => (performance.now() < untilMs ? { status: 404 } : {});
    await client.close();
    expect(await isFree('x')).toBe(true);
  });

  test('makes an observer warn once of a 404, and go on', async () => {
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    await world.client().campaign('e', { value: 'v' });
    const proxy = new TestProxy(world);
    const untilMs = performance.now() + 5000;
    proxy.rule = () => (performance.now() < untilMs ? { status: 404 } : {});
    expect((await proxy.client().observe('e')[Symbol.asyncIterator]().next()).value).toMatchObject({ value: 'v' });
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/404 from http:\/\/proxy/u), 'QuorateWarning']]);
    expect(proxy.seen.length).toBeLessThan(12);
  });
});

test('a refused try that a proxy delivers again gets no grant', async () => {
  const proxy = new TestProxy(world);
  const holder = await world.client().acquire('x');
  proxy.rule = ({ verb }) => (verb === 'acquire' ? { copyAfterMs: 500 } : {});
  expect(await codeOf(proxy.client().acquire('x', { tryOnly: true }))).toBe('E_LOCK_HELD');
  await holder.release();
  await proxy.drain();
  expect(await isFree('x')).toBe(true);
});

test.each([0, 1])('a name that the service refuses costs no other lock, after %i attempts in doubt', async (doubts) => {
  const proxy = new TestProxy(world);
  const client = proxy.client({ ttlMs: 1000 });
  const held = await client.acquire('x');
  proxy.rule = ({ verb }) => (verb === 'acquire' && proxy.count(verb) <= 1 + doubts ? { status: 502 } : {});
  expect(await codeOf(client.acquire('n'.repeat(2000)))).toBe('E_REQUEST_FORM');
  await pause(2500);
  expect([proxy.count('cancel'), await held.release()]).toEqual([doubts, true]);
});

describe('a silent member behind one address', () => {
  test('costs the first call a second, and later ones a quarter of that', async () => {
    world.set(0, 'frozen');
    const client = new TestProxy(world).client();
    expect(await timed(client.acquire('x'))).toBeCloseTo(1000, -3);
    expect(await timed(client.acquire('y'))).toBeLessThan(500);
  });

  test('is passed as quickly after an answer that has waited for an election', async () => {
    const proxy = new TestProxy(world);
    const client = proxy.client({ ttlMs: 60_000 });
    await client.acquire('x');
    proxy.rule = () => ({ delayMs: 950 });
    await client.check('x', 1);
    world.set(0, 'frozen');
    proxy.rule = () => ({});
    expect(await timed(client.acquire('y'))).toBeLessThan(1400);
  });

  test('does not hold up a call while other calls are answered', async () => {
    const proxy = new TestProxy(world);
    const client = proxy.client();
    await client.acquire('x');
    world.set(0, 'frozen');
    proxy.rule = ({ verb }) => ({ member: verb === 'acquire' && proxy.count(verb) === 2 ? 0 : 1 });
    const stuck = codeOf(client.acquire('y', { timeoutMs: 1500 }));
    for (let i = 0; i < 15; i++, await pause(100)) await client.check('x', 1);
    expect(await stuck).toBe('ok');
  });

  test('does not hide a grant from a waiter for long', async () => {
    const holder = await world.client({ endpoints: world.listeners.urls.slice(1) }).acquire('x');
    world.set(0, 'frozen');
    const proxy = new TestProxy(world);
    proxy.rule = ({ body }) => ({ member: (body.waitMs ?? 0) > 0 ? 0 : 1 });
    const waiting = proxy.client().acquire('x');
    await until(() => proxy.count('acquire') === 2);
    await holder.release();
    expect(await timed(waiting)).toBeLessThan(2500);
  });

  test('keeps neither `close` from ending the session, nor an observer from beginning', async () => {
    const proxy = new TestProxy(world, 1);
    const client = proxy.client();
    await client.acquire('x');
    world.set(0, 'frozen');
    await client.close();
    expect(await isFree('x')).toBe(true);
    expect(await timed(new TestProxy(world).client().observe('e')[Symbol.asyncIterator]().next())).toBeLessThan(2000);
  });
});

test('polls grow with the wait, and shrink before the deadline', async () => {
  await world.client({ ttlMs: 600_000 }).acquire('x');
  const waitsOf = async (timeoutMs: number): Promise<number[]> => {
    const proxy = new TestProxy(world);
    const client = proxy.client({ ttlMs: 600_000 });
    const waiting = codeOf(client.acquire('x', { timeoutMs }));
    await Promise.race([waiting, pause(9000)]);
    return proxy.seen.flatMap(({ body }) => (body.waitMs ? [Math.round(body.waitMs / 1000)] : []));
  };
  expect(await Promise.all([waitsOf(600_000), waitsOf(4500)])).toEqual([
    [1, 1, 2, 4, 8],
    [1, 1, 1, 1, 1],
  ]);
});

test('acquires without a timeout outlast an outage that ends their session', async () => {
  const client = world.client({ ttlMs: 1000 });
  await client.acquire('x');
  for (const member of [0, 1, 2]) world.set(member, 'stopped');
  const waiting = Promise.all(Array.from({ length: 10 }, (_, i) => codeOf(client.acquire(`n${i}`))));
  await pause(1);
  world.stall(2000);
  await pause(500);
  for (const member of [0, 1, 2]) world.set(member, 'up');
  expect(new Set(await waiting)).toEqual(new Set(['ok']));
});

test('under lasting overload, most calls that are sent also succeed', async () => {
  const proxy = new TestProxy(world);
  const client = proxy.client({ ttlMs: 60_000 });
  await client.acquire('x');
  // With 16 slots, the capacity is 64 calls a second.
  proxy.rule = () => ({ delayMs: 250 });
  const calls: Promise<unknown>[] = [];
  for (let i = 0; i < 400; i += 4, await pause(30))
    for (const j of [0, 1, 2, 3]) calls.push(codeOf(client.acquire(`n${i + j}`, { timeoutMs: 800 })));
  const granted = (await Promise.all(calls)).filter((code) => code === 'ok').length;
  expect(granted).toBeGreaterThan(0.8 * 64 * 3);
});

test('calls with a short timeout get their share beside calls that wait without one', async () => {
  const proxy = new TestProxy(world);
  const client = proxy.client({ ttlMs: 60_000 });
  await client.acquire('x');
  proxy.rule = () => ({ delayMs: 250 });
  const patient = Array.from({ length: 160 }, (_, i) => codeOf(client.acquire(`p${i}`)));
  const calls: Promise<unknown>[] = [];
  for (let i = 0; i < 40; i++, await pause(50)) calls.push(codeOf(client.acquire(`n${i}`, { timeoutMs: 800 })));
  expect(new Set(await Promise.all([...calls, ...patient]))).toEqual(new Set(['ok']));
});

test('a call is not applied unless it was sent, and is not sent if its answer would come too late', async () => {
  const proxy = new TestProxy(world);
  const client = proxy.client({ ttlMs: 60_000 });
  await client.acquire('x');
  proxy.rule = () => ({ delayMs: 300 });
  const outcomeOf = (name: string, options: object): Promise<string> =>
    client.acquire(name, options).then(
      () => 'ok',
      ({ code, outcome }: LockClientError) => `${code} ${outcome}`,
    );
  const outcomes = await Promise.all(Array.from({ length: 100 }, (_, i) => outcomeOf(`n${i}`, { timeoutMs: 800 })));
  expect(new Set(outcomes)).toEqual(new Set(['ok', 'E_TIMEOUT not-applied']));
  expect(proxy.count('acquire')).toBe(1 + outcomes.filter((one) => one === 'ok').length);
  const signal = AbortSignal.abort();
  const last = [
    outcomeOf('y', { timeoutMs: 100 }),
    outcomeOf('x', { timeoutMs: 100 }),
    outcomeOf('x', { signal }),
    outcomeOf('x', {}),
  ];
  await Promise.all(last.slice(0, 3));
  await client.close();
  expect(await Promise.all(last)).toEqual([
    'E_TIMEOUT unknown',
    'E_TIMEOUT not-applied',
    'E_ABORTED not-applied',
    'E_CLOSED not-applied',
  ]);
});

test('hundreds of timeouts that are due together leave turns of the event loop between them', async () => {
  const client = world.client();
  await client.acquire('x');
  const tookMs = await Promise.all(Array.from({ length: 400 }, () => timed(codeOf(client.acquire('x', { timeoutMs: 100 })))));
  expect(tookMs.filter((ms) => ms === 100)).toHaveLength(128);
  expect(Math.max(...tookMs)).toBeLessThanOrEqual(110);
});

test('a request keeps its connection for a while after its caller has given up, but not after `close`', async () => {
  const signals: AbortSignal[] = [];
  const client = world.client({
    fetch: (input, init) => {
      if (!new URL(input as string | URL).pathname.endsWith('/acquire')) return world.fetch(input, init);
      const signal = init?.signal as AbortSignal;
      signals.push(signal);
      return new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason as Error)));
    },
  });
  const states = () => signals.map(({ aborted }) => aborted);
  expect([await codeOf(client.acquire('x', { timeoutMs: 300 })), states()]).toEqual(['E_TIMEOUT', [false]]);
  await pause(1100);
  await codeOf(client.acquire('y', { timeoutMs: 300 }));
  expect(states()).toEqual([true, false]);
  await client.close();
  expect(states()).toEqual([true, true]);
});

test('errors hide the password of an endpoint', async () => {
  const endpoint = 'http://ann:s3/cr@t@127.0.0.1:1';
  const refuse = (url: unknown): Promise<Response> => Promise.reject(new TypeError(`cannot fetch ${String(url)}`));
  const client = world.client({ endpoints: [endpoint], fetch: refuse });
  const message = await client.acquire('x', { timeoutMs: 100 }).catch((error: LockClientError) => error.message);
  expect(message).toContain('at http://ann:***@127.0.0.1:1 (cannot fetch http://ann:***@127.0.0.1:1/v1/sessions)');
  expect(() => lockClient({ endpoints: [endpoint, 'x'] })).toThrow('["http://ann:***@127.0.0.1:1","x"]');
});
