import { encodeText } from '@quorate/interface';
import { lockCommandCodec } from '@quorate/codec-protobuf/lock';
import { afterEach, describe, expect, test } from 'vitest';
import { lockCommands } from '../../src/machine/index.ts';
import { ask, type CheckedAnswer } from '../fixtures/checked-fetch.ts';
import { until } from '../fixtures/raw-http.ts';
import { noLeader, openTestListeners, type TestListenerOptions, type TestListeners } from '../fixtures/test-listener.ts';

let open: TestListeners | undefined;

afterEach(() => open?.close());

async function listenersOf(
  size = 1,
  options: TestListenerOptions = {},
): Promise<TestListeners & { readonly url: string; readonly second: string }> {
  open = await openTestListeners(size, options);
  const [url = '', second = ''] = open.urls;
  return { ...open, url, second };
}

async function session(url: string): Promise<number> {
  return Number((await ask(url, 'POST', '/v1/sessions', { ttlMs: 60_000 })).body['session']);
}

interface Wanted {
  readonly session: number;
  readonly request?: number;
  readonly waitMs?: number;
  readonly mode?: string;
  readonly permits?: number;
  readonly sessionKey?: string;
  readonly cancelOnDisconnect?: boolean;
}

function acquire(url: string, wanted: Wanted): Promise<CheckedAnswer> {
  return ask(url, 'POST', '/v1/locks/x/acquire', { request: 1, waitMs: 5000, ...wanted });
}

const release = (url: string, fields: { session: number; token: unknown }): Promise<CheckedAnswer> =>
  ask(url, 'POST', '/v1/locks/x/release', fields);

describe('a long poll', () => {
  test('is answered with the grant as soon as the holder releases', async () => {
    const { url, cluster } = await listenersOf();
    const [a, b] = [await session(url), await session(url)];
    const { token } = (await acquire(url, { session: a })).body;
    const polled = acquire(url, { session: b });
    await until(() => cluster.count('acquire') === 2);
    await release(url, { session: a, token });
    const { body } = await polled;
    expect(body['status']).toBe('granted');
    expect(Number(body['token'])).toBeGreaterThan(Number(token));
  });

  // The release directly follows the acquire in the log, so that its event arrives in the same turn as the reply "queued".
  test('misses no grant that comes right behind its own reply', async () => {
    const { url, cluster, listeners } = await listenersOf();
    const [a, b] = [await session(url), await session(url)];
    const { token } = (await acquire(url, { session: a })).body;
    listeners[0]?.member.pause();
    const polled = acquire(url, { session: b });
    await until(() => cluster.count('acquire') === 2);
    cluster.propose(lockCommands.release({ session: a, lock: 'x', token: Number(token) }));
    listeners[0]?.member.resume();
    expect((await polled).body['status']).toBe('granted');
  });

  test('is a read if it repeats a request that waits or holds', async () => {
    const { url, cluster } = await listenersOf();
    const [a, b] = [await session(url), await session(url)];
    const { token } = (await acquire(url, { session: a })).body;
    for (const waitMs of [0, 0, 10]) expect((await acquire(url, { session: b, waitMs })).status).toBe(202);
    expect((await acquire(url, { session: a })).body['token']).toBe(token);
    expect(cluster.count('acquire')).toBe(2);
    expect((await acquire(url, { session: b, mode: 'permit', permits: 2 })).body['code']).toBe('E_LOCK_USE');
    expect((await acquire(url, { session: b, sessionKey: 'other.1', waitMs: 0 })).status).toBeGreaterThanOrEqual(400);
  });

  test('is not answered from the state of a member that lags or has no leader', async () => {
    const { url, cluster, listeners } = await listenersOf();
    const [{ member } = expect.unreachable()] = listeners;
    const a = await session(url);
    const { token } = (await acquire(url, { session: a })).body;
    member.failure = noLeader();
    expect((await acquire(url, { session: a })).status).toBe(503);
    member.failure = undefined;
    member.pause();
    cluster.propose(lockCommands.release({ session: a, lock: 'x', token: Number(token) }));
    const repeated = acquire(url, { session: a });
    await until(() => member.waiting.length === 1);
    member.resume();
    expect((await repeated).body['code']).toBe('E_REQUEST_OVER');
  });

  test('times out with 202 and keeps its position; the retry at another member finds a grant made meanwhile', async () => {
    const { url, second } = await listenersOf(2);
    const [a, b] = [await session(url), await session(url)];
    const { token } = (await acquire(url, { session: a })).body;
    expect(await acquire(url, { session: b, waitMs: 30 })).toMatchObject({ status: 202, body: { status: 'waiting', ahead: 0 } });
    await release(url, { session: a, token });
    const there = await acquire(second, { session: b });
    expect(there).toMatchObject({ status: 200, body: { status: 'granted' } });
    expect((await acquire(url, { session: b })).body).toEqual(there.body);
  });

  test('of one request at two members, both are answered with the same grant', async () => {
    const { url, second, listeners } = await listenersOf(2);
    const [a, b] = [await session(url), await session(url)];
    const { token } = (await acquire(url, { session: a })).body;
    const polls = [acquire(url, { session: b }), acquire(second, { session: b })];
    await until(() => listeners.every(({ listener }) => listener.waiting().waits === 1));
    await release(second, { session: a, token });
    const [one, two] = await Promise.all(polls);
    expect(one?.body).toEqual(two?.body);
    expect(one?.body['status']).toBe('granted');
  });

  test('at a member that is behind is answered when that member has caught up', async () => {
    const { url, second, listeners } = await listenersOf(2);
    const [a, b] = [await session(url), await session(url)];
    const { token } = (await acquire(url, { session: a })).body;
    const polled = acquire(second, { session: b });
    await until(() => listeners[1]?.listener.waiting().waits === 1);
    await acquire(url, { session: b, waitMs: 0 });
    listeners[1]?.member.pause();
    await release(url, { session: a, token });
    expect((await acquire(url, { session: b })).body['status']).toBe('granted');
    expect(listeners[1]?.listener.waiting().waits).toBe(1);
    listeners[1]?.member.resume();
    expect((await polled).body['status']).toBe('granted');
  });

  test('is answered if its grant arrives inside a snapshot', async () => {
    const { url, second, listeners, cluster } = await listenersOf(2);
    const [a, b] = [await session(url), await session(url)];
    const { token } = (await acquire(url, { session: a })).body;
    const polled = acquire(second, { session: b });
    await until(() => cluster.count('acquire') === 2);
    await acquire(second, { session: await session(url), waitMs: 0 });
    const [here, there] = listeners;
    there?.member.pause();
    await release(url, { session: a, token });
    await acquire(url, { session: b, waitMs: 0 });
    if (here !== undefined) there?.member.restoreFrom(here.member);
    there?.listener.restored();
    expect((await polled).body['status']).toBe('granted');
  });

  test('ends with 410 when its session does, and with 409 when it is cancelled', async () => {
    const { url, cluster } = await listenersOf();
    const [a, b, c] = [await session(url), await session(url), await session(url)];
    await acquire(url, { session: a });
    const polls = [acquire(url, { session: b }), acquire(url, { session: c })];
    await until(() => cluster.count('acquire') === 3);
    cluster.propose(lockCommandCodec.encode({ kind: 'expire-session', session: b, renewal: b }));
    await ask(url, 'POST', '/v1/locks/x/cancel', { session: c, request: 1 });
    const [expired, cancelled] = await Promise.all(polls);
    expect(expired).toMatchObject({ status: 410, body: { code: 'E_NO_SESSION' } });
    expect(cancelled).toMatchObject({ status: 409, body: { code: 'E_REQUEST_OVER' } });
  });

  test('that its client abandons stays in the queue, unless cancelOnDisconnect is set', async () => {
    const { url, listeners, cluster } = await listenersOf();
    const [a, b, c] = [await session(url), await session(url), await session(url)];
    await acquire(url, { session: a });
    const leave = new AbortController();
    const body = (of: number, cancelOnDisconnect: boolean): RequestInit => ({
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ session: of, request: 1, cancelOnDisconnect }),
      signal: leave.signal,
    });
    const polls = [fetch(`${url}/v1/locks/x/acquire`, body(b, false)), fetch(`${url}/v1/locks/x/acquire`, body(c, true))];
    await until(() => cluster.count('acquire') === 3);
    leave.abort();
    await Promise.allSettled(polls);
    await until(() => listeners[0]?.listener.waiting().waits === 0 && cluster.kinds.includes('cancel'));
    const lock = await ask(url, 'GET', '/v1/locks/x');
    expect(lock.body['waiters']).toMatchObject([{ session: b }]);
  });

  test('beyond the bound is refused before anything happens', async () => {
    const { url, listeners, cluster } = await listenersOf(1, { maxWaits: 1 });
    const [a, b, c] = [await session(url), await session(url), await session(url)];
    await acquire(url, { session: a });
    await until(() => listeners[0]?.listener.waiting().waits === 0);
    const polled = acquire(url, { session: b, waitMs: 300 });
    await until(() => listeners[0]?.listener.waiting().waits === 1);
    const before = cluster.log.length;
    expect(await acquire(url, { session: c })).toMatchObject({
      status: 429,
      body: { code: 'E_OVERLOADED', outcome: 'not-applied' },
    });
    expect(cluster.log.length).toBe(before);
    expect((await polled).status).toBe(202);
    await until(() => listeners[0]?.listener.waiting().waits === 0);
    expect((await acquire(url, { session: c, waitMs: 1 })).status).toBe(202);
  });
});

test('closing answers the polls, ends the streams, and refuses what comes on open connections', async () => {
  const { url, listeners } = await listenersOf();
  const [listener] = listeners;
  const [a, b] = [await session(url), await session(url)];
  await acquire(url, { session: a });
  const polled = acquire(url, { session: b, waitMs: 60_000 });
  const stream = await fetch(`${url}/v1/elections/e/observe`);
  await until(() => listener?.listener.waiting().waits === 1);
  // The test times out if closing waits for this deadline, or for the poll.
  await listener?.listener.close(performance.now() + 3_600_000);
  expect(await polled).toMatchObject({ status: 202, body: { status: 'waiting' } });
  expect(await stream.text()).toBe('event: leader\ndata: {"leader":null}\n\n');
  await expect(fetch(`${url}/livez`)).rejects.toThrow('fetch failed');
});

test('concurrent keep-alives are one command, and each client gets its own response', async () => {
  const { url, cluster, listeners } = await listenersOf();
  const sessions = await Promise.all(Array.from({ length: 40 }, () => session(url)));
  const first = await ask(url, 'POST', `/v1/sessions/${sessions[0]}/keepalive`);
  expect(first.status).toBe(200);
  const answers = await Promise.all([...sessions, 9999].map((id) => ask(url, 'POST', `/v1/sessions/${id}/keepalive`)));
  expect(answers.slice(0, -1).map(({ status, body }) => [status, body['session']])).toEqual(sessions.map((id) => [200, id]));
  expect(answers.at(-1)).toMatchObject({ status: 410, body: { code: 'E_NO_SESSION' } });
  expect(cluster.count('keep-alive')).toBeLessThanOrEqual(4);
  if (listeners[0] !== undefined) listeners[0].member.failure = noLeader();
  expect((await ask(url, 'POST', `/v1/sessions/${sessions[0]}/keepalive`)).status).toBe(503);
});

test('an observer gets the current leader and every change once, even right after the first response', async () => {
  const { url, cluster, listeners } = await listenersOf(1, { maxObservers: 1 });
  const a = await session(url);
  const { token } = (await ask(url, 'POST', '/v1/elections/e/campaign', { session: a, request: 1, value: 'one' })).body;
  listeners[0]?.member.pause();
  const asked = fetch(`${url}/v1/elections/e/observe`);
  await until(() => listeners[0]?.listener.waiting().observers === 1);
  const fields = { session: a, lock: 'e', token: Number(token) };
  cluster.propose(lockCommands.proclaim({ ...fields, value: encodeText('two') }));
  listeners[0]?.member.resume();
  const stream = await asked;
  expect((await ask(url, 'GET', '/v1/elections/e/observe')).status).toBe(429);
  cluster.propose(lockCommands.proclaim({ ...fields, value: encodeText('three') }));
  cluster.propose(lockCommands.release({ ...fields }));
  await until(() => cluster.kinds.includes('release'));
  await new Promise(setImmediate);
  await listeners[0]?.listener.close(performance.now() + 1000);
  const told = [...(await stream.text()).matchAll(/^data: (.*)$/gmu)].map(
    ([, data = '']) => JSON.parse(data) as { leader: object },
  );
  expect(told.map(({ leader }) => (leader as { value?: string } | null)?.value)).toEqual(['two', 'three', undefined]);
});

test('an observer that is too far behind is disconnected in the middle of a turn, and the member continues', async () => {
  const { url, cluster, listeners } = await listenersOf();
  const a = await session(url);
  const { token } = (await ask(url, 'POST', '/v1/elections/e/campaign', { session: a, request: 1 })).body;
  const stream = await fetch(`${url}/v1/elections/e/observe`);
  listeners[0]?.member.pause();
  const value = encodeText('x'.repeat(4000));
  for (let position = 0; position < 200; position++) {
    cluster.propose(lockCommands.proclaim({ session: a, lock: 'e', token: Number(token), value }));
  }
  listeners[0]?.member.resume();
  await expect(stream.text()).rejects.toThrow('terminated');
  await until(() => listeners[0]?.listener.waiting().observers === 0);
  expect(await ask(url, 'GET', '/v1/elections/e/leader')).toMatchObject({ body: { leader: { session: a } } });
});
