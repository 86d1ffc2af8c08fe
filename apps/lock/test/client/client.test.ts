import { readdirSync, readFileSync } from 'node:fs';
import { lockCommandCodec } from '@quorate/codec-protobuf/lock';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  lockClient,
  type HeldLock,
  type LockClient,
  type LockClientEvent,
  type LockClientOptions,
} from '../../src/client/index.ts';
import { lockCommands } from '../../src/machine/index.ts';
import { ask } from '../fixtures/checked-fetch.ts';
import { until } from '../fixtures/raw-http.ts';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';
import { testNetwork, type TestNetwork } from '../fixtures/test-network.ts';
import { startVirtualClock, type VirtualClock } from '../fixtures/virtual-clock.ts';

let clock: VirtualClock;
let listeners: TestListeners;
let network: TestNetwork;
let clients: LockClient[] = [];
let events: LockClientEvent['type'][] = [];

beforeEach(async () => {
  clock = startVirtualClock();
  listeners = await openTestListeners(2);
  network = testNetwork();
  events = [];
});
afterEach(async () => {
  network.delivery = () => 'pass';
  await Promise.all(clients.map((client) => client.close()));
  clients = [];
  await listeners.close();
  await clock.stop();
});

function newClient(options: Partial<LockClientOptions> = {}): LockClient {
  const onEvent = ({ type }: LockClientEvent): void => void events.push(type);
  const client = lockClient({ endpoints: listeners.urls, ttlMs: 3000, fetch: network.fetch, onEvent, ...options });
  clients.push(client);
  return client;
}

const firing = (signal: AbortSignal): Promise<number> =>
  new Promise((resolve) => signal.addEventListener('abort', () => resolve(performance.now())));

const codeOf = async (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => 'resolved',
    (error: unknown) => (error as { code?: unknown }).code,
  );

async function waiters(name: string): Promise<unknown> {
  return (await ask(listeners.urls[0] ?? '', 'GET', `/v1/locks/${name}`)).body['waiting'];
}

/** The time at which the last answered renewal was sent, from which the holder's own deadline counts. */
function acknowledgedMs(): number {
  const renewals = network.sent.filter(({ path, status }) => /keepalive|sessions$/u.test(path) && (status ?? 500) < 300);
  return Math.max(...renewals.map(({ atMs }) => atMs));
}

/** Resolves when a timer has fired at the end of the session's lifetime, measured by the clock of this process, which sent the renewals. */
async function deadline(ttlMs: number): Promise<{ readonly deadlineMs: number; readonly firedMs: number }> {
  for (;;) {
    const deadlineMs = acknowledgedMs() + ttlMs;
    await new Promise((resolve) => setTimeout(resolve, Math.max(0, deadlineMs - performance.now())));
    if (acknowledgedMs() + ttlMs <= deadlineMs) return { deadlineMs, firedMs: performance.now() };
  }
}

describe("the holder's own deadline", () => {
  test('aborts the signal no later than the TTL, after the event jeopardy and with the event expired', async () => {
    const lock = await newClient({ ttlMs: 1000 }).acquire('x');
    const lost = firing(lock.signal);
    await until(() => network.sent.filter(({ path, status }) => path.endsWith('keepalive') && status === 200).length > 1);
    network.delivery = () => 'silent';
    // The test's own timer for the holder's deadline: however slow the machine is, the signal must fire before it.
    const late = await deadline(1000);
    expect(lock.signal.aborted).toBe(true);
    expect((await lost) - late.deadlineMs).toBeLessThanOrEqual(late.firedMs - late.deadlineMs);
    expect(events).toEqual(['jeopardy', 'expired']);
    expect((lock.signal.reason as { code: string }).code).toBe('E_SESSION_EXPIRED');
    expect(lock.remainingMs()).toBe(0);
    expect(await lock.release()).toBe(false);
  });

  test('a renewal in time makes the session safe again, and the next outage is jeopardy again', async () => {
    const lock = await newClient({ ttlMs: 2000 }).acquire('x');
    network.delivery = () => 'silent';
    await until(() => events.includes('jeopardy'));
    network.delivery = () => 'pass';
    await until(() => events.includes('safe'));
    expect(events.at(-1)).toBe('safe');
    expect(events).not.toContain('expired');
    expect(lock.signal.aborted).toBe(false);
    expect(lock.remainingMs()).toBeGreaterThan(400);
    network.delivery = () => 'silent';
    await until(() => events.lastIndexOf('jeopardy') > events.lastIndexOf('safe'));
    // The event comes in the middle of the session's time, not at its end.
    expect(lock.remainingMs()).toBeGreaterThan(100);
    await until(() => events.includes('expired'));
    expect(events.slice(-3)).toEqual(['safe', 'jeopardy', 'expired']);
  });

  test('after a process pause, the expiry is reported before a stale renewal response is used', async () => {
    const client = newClient({ ttlMs: 1000 });
    const lock = await client.acquire('x');
    const lost = firing(lock.signal);
    network.delivery = () => 'silent';
    await until(() => events.includes('jeopardy'));
    // The answer that would make the session safe has arrived, but the process is stopped before it reads it.
    network.onAnswer = (path) => {
      network.onAnswer = () => undefined;
      if (path.endsWith('keepalive')) clock.stall(1100);
    };
    network.delivery = () => 'pass';
    const before = events.length;
    await lost;
    expect(events.slice(before)).toEqual(['expired']);
    // The members, for which no time passes in this test, would have kept the session: only the client's own clock counts.
    expect(await client.check('x', lock.token)).toEqual({ valid: true, newest: lock.token });
  });

  test('remainingMs reports the loss right after a process pause, before any timer has run', async () => {
    const lock = await newClient({ ttlMs: 1000 }).acquire('x');
    clock.stall(1100);
    expect(lock.signal.aborted).toBe(false);
    expect(lock.remainingMs()).toBe(0);
    expect(lock.signal.aborted).toBe(true);
  });

  test('a grant that was in flight during a process pause is discarded, and a new session acquires again', async () => {
    const client = newClient({ ttlMs: 1000 });
    network.onAnswer = (path) => {
      if (path.endsWith('acquire') && !events.includes('expired')) clock.stall(1100);
    };
    const acquired = client.acquire('x');
    await until(() => events.includes('expired'));
    network.onAnswer = () => undefined;
    await until(() => listeners.cluster.count('acquire') >= 2);
    // For the members the first session holds the lock until they end it.
    expect(await waiters('x')).toBe(1);
    const opened = listeners.cluster.kinds.indexOf('open-session') + 1;
    listeners.cluster.propose(lockCommandCodec.encode({ kind: 'expire-session', session: opened, renewal: opened }));
    const lock = await acquired;
    expect(await client.check('x', lock.token)).toEqual({ valid: true, newest: lock.token });
    expect(listeners.listeners[0]?.member.events.filter(({ type }) => type === 'granted')).toHaveLength(2);
  });

  test('if the service ends the session, the lock is lost at the next renewal, and the next acquire opens a new session', async () => {
    const client = newClient({ ttlMs: 1000 });
    const lock = await client.acquire('x');
    const lost = firing(lock.signal);
    const opened = listeners.cluster.kinds.indexOf('open-session') + 1;
    listeners.cluster.propose(lockCommandCodec.encode({ kind: 'expire-session', session: opened, renewal: opened }));
    await lost;
    expect(events).toEqual(['expired']);
    const again = await client.acquire('x');
    expect(again.token).toBeGreaterThan(lock.token);
  });
});

describe('an acquire', () => {
  test('whose answer was lost is repeated with the same number at another member: one grant', async () => {
    let losses = 1;
    network.delivery = (_origin, path) => (path.endsWith('acquire') && losses-- > 0 ? 'lose-answer' : 'pass');
    const lock = await newClient().acquire('x');
    const asked = network.sent.filter(({ path }) => path.endsWith('acquire'));
    expect(asked.map(({ origin }) => origin)).toEqual(listeners.urls);
    expect(listeners.listeners[0]?.member.events.filter(({ type }) => type === 'granted')).toMatchObject([{ token: lock.token }]);
  });

  test('abandons an unresponsive member as soon as a renewal times out, and gets its lock at another one', async () => {
    const [first = ''] = listeners.urls;
    const holder = await newClient({ endpoints: listeners.urls.toReversed() }).acquire('x');
    const waiting = newClient({ ttlMs: 2400 }).acquire('x');
    await until(() => listeners.listeners[0]?.listener.waiting().waits === 1);
    network.delivery = (origin) => (origin === first ? 'silent' : 'pass');
    await until(() => listeners.listeners[1]?.listener.waiting().waits === 1);
    // The request was cancelled and did not just time out.
    const poll = network.sent.findLast(({ origin, path }) => origin === first && path.endsWith('acquire'));
    expect(poll).toMatchObject({ status: undefined });
    expect(await holder.release()).toBe(true);
    expect((await waiting).token).toBeGreaterThan(holder.token);
    expect(events).not.toContain('expired');
  });

  test('that runs out of time, or is aborted, leaves nothing in the queue', async () => {
    const holder = await newClient().acquire('x');
    const other = newClient();
    await other.acquire('warm');
    expect(await codeOf(other.acquire('x', { timeoutMs: 100 }))).toBe('E_TIMEOUT');
    const controller = new AbortController();
    const asked = listeners.cluster.count('acquire');
    const aborted = codeOf(other.acquire('x', { signal: controller.signal }));
    await until(() => listeners.cluster.count('acquire') > asked);
    controller.abort();
    expect(await aborted).toBe('E_ABORTED');
    expect(await codeOf(other.acquire('x', { signal: controller.signal }))).toBe('E_ABORTED');
    await until(() => listeners.cluster.kinds.at(-1) === 'cancel');
    expect(await waiters('x')).toBe(0);
    expect(await codeOf(other.acquire('x', { tryOnly: true }))).toBe('E_LOCK_HELD');
    await holder.release();
    expect((await other.acquire('x', { tryOnly: true })).token).toBeGreaterThan(holder.token);
  });

  test('that is granted while being aborted releases the lock', async () => {
    const controller = new AbortController();
    network.onAnswer = (path) => {
      if (path.endsWith('acquire')) controller.abort();
    };
    expect(await codeOf(newClient().acquire('x', { signal: controller.signal }))).toBe('E_ABORTED');
    await until(() => listeners.cluster.kinds.includes('release'));
    expect((await newClient().acquire('x')).signal.aborted).toBe(false);
  });

  test.each(['', '.', '..'])('of the name "%s" is refused, because no URL path can contain it', async (name) => {
    expect(await codeOf(newClient().acquire(name))).toBe('E_NAME');
    expect(network.sent).toEqual([]);
  });

  test('takes any other name', async () => {
    const client = newClient();
    for (const name of ['a/b', '%2F', 'ä ?#&', '...', '"', '\u{1f512}']) {
      const lock = await client.acquire(name);
      expect((await client.check(name, lock.token)).valid, name).toBe(true);
    }
  });
});

describe('callers of one client', () => {
  test('wait for each other, in order', async () => {
    const client = newClient();
    const order: number[] = [];
    let inside = 0;
    await Promise.all(
      [1, 2, 3].map(async (position) => {
        const lock = await client.acquire('x');
        expect(++inside).toBe(1);
        order.push(position);
        // Long enough for other clients to get the lock, if nothing prevented them.
        for (let round = 0; round < 3; round++) expect((await client.check('x', lock.token)).valid).toBe(true);
        expect(inside--).toBe(1);
        await lock.release();
      }),
    );
    expect(order).toEqual([1, 2, 3]);
  });

  test('read together, and not while one writes', async () => {
    const client = newClient();
    const [one, two] = await Promise.all([client.acquire('x', { mode: 'shared' }), client.acquire('x', { mode: 'shared' })]);
    const writer = client.acquire('x');
    const late = client.acquire('x', { mode: 'shared' });
    expect(await codeOf(client.acquire('x', { tryOnly: true }))).toBe('E_LOCK_HELD');
    expect(await one.release()).toBe(true);
    expect(two.signal.aborted).toBe(false);
    expect(await two.release()).toBe(true);
    expect(await (await writer).release()).toBe(true);
    expect(await (await late).release()).toBe(true);
  });

  test('share the permits of a semaphore like others', async () => {
    const client = newClient();
    const permit = { mode: 'permit', permits: 2 } as const;
    const held: HeldLock[] = [await client.acquire('s', permit), await client.acquire('s', permit)];
    expect(await codeOf(client.acquire('s', { ...permit, tryOnly: true }))).toBe('E_LOCK_HELD');
    const third = client.acquire('s', permit);
    await held[1]?.release();
    expect((await third).token).toBeGreaterThan(held[0]?.token ?? 0);
  });
});

describe('a release', () => {
  test('aborts the signal first, is sent once, and resolves true for every caller', async () => {
    const lock = await newClient().acquire('x');
    const released = lock.release();
    expect(lock.signal.aborted).toBe(true);
    expect(await Promise.all([released, lock.release()])).toEqual([true, true]);
    expect(listeners.cluster.count('release')).toBe(1);
  });

  test('whose answer was lost is repeated without harm', async () => {
    const lock = await newClient().acquire('x');
    let losses = 1;
    network.delivery = (_origin, path) => (path.endsWith('release') && losses-- > 0 ? 'lose-answer' : 'pass');
    expect(await lock.release()).toBe(true);
  });

  test('resolves false if the lock was force-released', async () => {
    const client = newClient();
    const lock = await client.acquire('x');
    listeners.cluster.propose(lockCommands.forceRelease({ lock: 'x', by: 'root', reason: 'test' }));
    await until(() => listeners.cluster.kinds.includes('force-release'));
    expect(await client.check('x', lock.token)).toEqual({ valid: false, newest: 0 });
    expect(await lock.release()).toBe(false);
  });

  test('happens at the end of a block', async () => {
    {
      await using lock = await newClient().acquire('x');
      expect(lock.token).toBeGreaterThan(0);
    }
    expect(listeners.cluster.kinds.at(-1)).toBe('release');
  });
});

test('an election: candidates lead in order, and observers see each value across the shutdown of a member', async () => {
  const [one, two] = [newClient(), newClient()];
  const seen: (string | undefined)[] = [];
  const stop = new AbortController();
  const observing = (async () => {
    for await (const leader of newClient().observe('e', { signal: stop.signal })) seen.push(leader?.value);
  })();
  await until(() => seen.length === 1);
  const first = await one.campaign('e', { value: 'one' });
  const second = two.campaign('e', { value: 'two' });
  await first.proclaim('uno');
  await until(() => seen.includes('uno'));
  await listeners.listeners[0]?.listener.close(performance.now() + 500);
  expect(await first.resign()).toBe(true);
  expect((await second).token).toBeGreaterThan(first.token);
  await until(() => seen.includes('two'));
  expect(await codeOf(first.proclaim('late'))).toBe('E_NOT_HELD');
  stop.abort();
  await observing;
  expect(seen.every((value, position) => position === 0 || value !== seen[position - 1])).toBe(true);
  expect(seen.filter((value) => value !== undefined)).toEqual(['one', 'uno', 'two']);
});

test('closing ends the session, the waiting acquires and all background work', async () => {
  const client = newClient({ ttlMs: 1000 });
  const lock = await client.acquire('x');
  const other = newClient();
  const waiting = codeOf(other.acquire('x'));
  await until(() => listeners.listeners[0]?.listener.waiting().waits === 1);
  await Promise.all([client.close(), client.close()]);
  expect(lock.signal.aborted).toBe(true);
  expect(await lock.release()).toBe(false);
  expect(await codeOf(client.acquire('x'))).toBe('E_CLOSED');
  expect(await waiting).toBe('resolved');
  await other.close();
  expect(listeners.cluster.count('close-session')).toBe(2);
  const before = network.sent.length;
  const sessionOf = (path: string): string | undefined => /^\/v1\/sessions\/(\d+)/u.exec(path)?.[1];
  const closed = new Set(network.sent.map(({ path }) => sessionOf(path)).filter((id) => id !== undefined));
  expect(closed.size).toBe(2);
  // The closed clients send nothing while another client with an equally short session renews it twice.
  await newClient({ ttlMs: 1000 }).acquire('y');
  const since = (): TestNetwork['sent'] => network.sent.slice(before);
  await until(() => since().filter(({ path }) => path.endsWith('keepalive')).length >= 2);
  expect(since().filter(({ path }) => closed.has(sessionOf(path) ?? '') || path.includes('/x/'))).toEqual([]);
});

test('many held and awaited locks cause no listener leak warning', async () => {
  const warnings: string[] = [];
  const warned = (warning: Error): void => void warnings.push(warning.name);
  process.on('warning', warned);
  const outer = new AbortController();
  const [one, two] = [newClient(), newClient()];
  const names = Array.from({ length: 30 }, (_, position) => `lock${position}`);
  const held = await Promise.all(names.map((name) => one.acquire(name)));
  const waiting = names.map((name) => two.acquire(name, { signal: outer.signal }));
  const behind = codeOf(two.acquire('lock0', { signal: outer.signal }));
  await until(() => listeners.listeners[0]?.listener.waiting().waits === 30);
  await Promise.all(held.map((lock) => lock.release()));
  await Promise.all(waiting);
  outer.abort();
  expect(await behind).toBe('E_ABORTED');
  await new Promise(setImmediate);
  process.off('warning', warned);
  expect(warnings).toEqual([]);
});

test('invalid options are refused with a list of all problems', () => {
  const make = (options: object) => (): unknown => lockClient(options as never);
  expect(make({ endpoints: ['tcp://a'], ttlMs: 5, ttl: 5 })).toThrow(
    expect.objectContaining({
      name: 'RangeError',
      code: 'E_OPTIONS',
      message:
        'E_OPTIONS: invalid lockClient options: endpoints is ["tcp://a"] (it must be a list of one or more http://HOST:PORT URLs); ' +
        'ttlMs is 5 (it must be an integer from 100 to 3600000); unknown option "ttl" (known options: endpoints, ttlMs, name, user, password, onEvent, fetch).',
    }),
  );
  expect(make({ endpoints: [] })).toThrow('endpoints is [] (it must be a list of one');
  expect(make({})).toThrow('endpoints is [] (it must be a list of one');
});

// The client must also run in browsers and Deno, so it may import nothing of Node, and nothing from outside its folder.
test('the client imports nothing from outside its folder', () => {
  const folder = new URL('../../src/client/', import.meta.url);
  for (const file of readdirSync(folder)) {
    const text = readFileSync(new URL(file, folder), 'utf8');
    expect(text.replaceAll(/^import type .*$/gmu, '').match(/from '(?!\.\/)[^']*'/u), file).toBeNull();
    expect(text.match(/\b(Buffer|process|require|setImmediate|__dirname)\b/u)?.[0] ?? 'nothing', file).toMatch(
      /nothing|process/u,
    );
    // The default `fetch` asks Node for its modules, once it has seen that it runs there.
    expect(text.match(/\bprocess\.\w+/gu), file).toEqual(file === 'default-fetch.ts' ? ['process.getBuiltinModule'] : null);
  }
});
