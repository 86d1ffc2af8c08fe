// @module-tag large
import { ConsensusError } from '@quorate/interface';
import type { ConsensusErrorCode } from '@quorate/interface';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { JsonSchema } from '../../src/http/json-schema.ts';
import { lockApiRoutes } from '../../src/http/open-api.ts';
import type { Route } from '../../src/http/route.ts';
import { ask, description } from '../fixtures/checked-fetch.ts';
import { sendRaw } from '../fixtures/raw-http.ts';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';
import { openTreeClient } from '../fixtures/tree-client.ts';

// Tests that every described status occurs, and that every status that occurs is described.

let listeners: TestListeners;
let url = '';
/** The statuses that were received, by operation. */
const answered = new Map<string, Set<number>>();

beforeAll(async () => {
  listeners = await openTestListeners(1, { requestArrivesMs: 300, alwaysCheckHost: true });
  [url = ''] = listeners.urls;
});
afterAll(() => listeners.close());

function saw({ id }: Route, status: number): number {
  answered.set(id, (answered.get(id) ?? new Set()).add(status));
  return status;
}

function pathOf({ path }: Route, values: Readonly<Record<string, string | number>> = {}): string {
  return path.replaceAll(/\{(\w+)\}/gu, (_, name: string) =>
    String(values[name] ?? (name === 'session' || name === 'member' ? 999 : 'unused')),
  );
}

/** The smallest valid body for a route. */
function bodyOf({ body }: Route): Record<string, unknown> | undefined {
  if (body === undefined) return undefined;
  const { required = [], properties = {} } = body;
  return Object.fromEntries(required.map((name) => [name, min(properties[name] ?? {})]));
}

function min({ type, minimum = 1, minLength = 1 }: JsonSchema): unknown {
  if (type === 'array') return ['tcp://n2:2888'];
  return type === 'integer' ? Math.max(1, minimum) : 'x'.repeat(minLength);
}

function queryOf({ queryRequired = [] }: Route): string {
  return queryRequired.length === 0 ? '' : `?${queryRequired.map((name) => `${name}=1`).join('&')}`;
}

/** Sends these bytes and returns the status and the code of the answer. */
async function raw(text: string): Promise<{ readonly status: number; readonly code: string }> {
  const answer = await sendRaw(url, [text]);
  const body = JSON.parse(answer.slice(answer.indexOf('\r\n\r\n') + 4)) as { readonly code: string };
  return { status: Number(/^HTTP\/1\.1 (\d+)/u.exec(answer)?.[1]), code: body.code };
}

function headOf(route: Route, fields = 'Host: a\r\n'): string {
  return `${route.method} ${pathOf(route)}${queryOf(route)} HTTP/1.1\r\n${fields}`;
}

describe('what the server answers before a route sees the request', () => {
  // Run at the same time, because each of them waits until the server refuses a slow request.
  test.concurrent.each(lockApiRoutes.map((route) => [route.id, route] as const))('%s', async (_id, route) => {
    const got = async (text: string): Promise<string> => {
      const { status, code } = await raw(text);
      return `${saw(route, status)} ${code}`;
    };
    const end = 'Connection: close\r\n\r\n';
    expect(await got(`${headOf(route, '')}${end}`)).toBe('400 E_REQUEST_FORM');
    const nonsense = `${route.method} ${pathOf(route)}?nonsense=1 HTTP/1.1\r\nHost: a\r\n${end}`;
    if (route.forProbes === true) expect((await sendRaw(url, [nonsense])).slice(0, 12)).toBe('HTTP/1.1 200');
    else expect(await got(nonsense)).toBe('400 E_REQUEST_FORM');
    const foreign = `${headOf(route, 'Host: evil.example\r\n')}${end}`;
    if (/^\/(?:livez|readyz)/u.test(route.path)) expect((await sendRaw(url, [foreign])).slice(0, 12)).toBe('HTTP/1.1 200');
    else expect(await got(foreign)).toBe('421 E_HOST');
    expect(await got(`PATCH ${pathOf(route)} HTTP/1.1\r\nHost: a\r\n${end}`)).toBe('405 E_METHOD');
    expect(await got(headOf(route))).toBe('408 E_SLOW');
    expect(await got(`${headOf(route)}Expect: a miracle\r\n${end}`)).toBe('417 E_EXPECTATION');
    expect(await got(`${headOf(route)}X: ${'x'.repeat(20_000)}\r\n${end}`)).toBe('431 E_TOO_LARGE');
    if (route.path.includes('{')) {
      const empty = pathOf(route, { name: '', session: '', member: '', path: '' });
      expect(await got(`${route.method} ${empty}${queryOf(route)} HTTP/1.1\r\nHost: a\r\n${end}`)).toBe('404 E_ROUTE');
    }
    if (route.body === undefined) return;
    const body = (type: string, length: number): string => `Content-Type: ${type}\r\nContent-Length: ${length}\r\n`;
    expect(await got(`${headOf(route)}${body('application/json', 100_000_000)}${end}`)).toBe('413 E_TOO_LARGE');
    expect(await got(`${headOf(route)}${body('text/plain', 2)}${end}{}`)).toBe('415 E_CONTENT_TYPE');
  });
});

describe('what the replica below answers', () => {
  const failures: readonly (readonly [number, ConsensusErrorCode])[] = [
    [429, 'E_OVERLOADED'],
    [503, 'E_NO_LEADER'],
    [504, 'E_TIMEOUT'],
  ];
  const replicated = lockApiRoutes.filter(({ path }) => path.startsWith('/v1/'));

  test.each(replicated.map((route) => [route.id, route] as const))('%s', async (_id, route) => {
    const [listener] = listeners.listeners;
    if (listener === undefined) throw new Error('no listener');
    const changes = /(?:Member|Protocol)$/u.test(route.id) ? [[409, 'E_CHANGE_IN_PROGRESS'] as const] : [];
    for (const [status, code] of [...failures, ...changes]) {
      listener.member.failure = new ConsensusError(code, 'a test', 'not-applied');
      const answer = await ask(url, route.method, pathOf(route) + queryOf(route), bodyOf(route));
      expect([saw(route, answer.status), answer.body['code']]).toEqual([status, code]);
    }
    listener.member.failure = undefined;
  });
});

test('what the state machine answers', async () => {
  const by = new Map(lockApiRoutes.map((route) => [route.id, route]));
  const call = async (id: string, values: Readonly<Record<string, string | number>>, fields: object = {}, query = '') => {
    const route = by.get(id);
    if (route === undefined) throw new Error(`there is no ${id}`);
    const body = route.body === undefined ? undefined : { ...bodyOf(route), ...fields };
    const answer = await ask(url, route.method, pathOf(route, values) + query, body);
    saw(route, answer.status);
    return answer;
  };
  const open = async (): Promise<number> => Number((await call('openSession', {}, { ttlMs: 60_000 })).body['session']);
  const [a, b] = [await open(), await open()];
  for (const session of [a, 999]) for (const id of ['keepSessionAlive', 'getSession']) await call(id, { session });
  // Each acquisition of a session needs a higher number than the one before.
  for (const [kind, enter, cancel, leave, request] of [
    ['lock', 'acquireLock', 'cancelAcquire', 'releaseLock', 1],
    ['election', 'campaign', 'cancelCampaign', 'resign', 11],
  ] as const) {
    const granted = await call(enter, { name: kind }, { session: a, request });
    const token = Number(granted.body['token']);
    await call(enter, { name: kind }, { session: b, request, waitMs: 0 });
    await call(enter, { name: kind }, { session: b, request: request + 1, waitMs: 0 });
    if (kind === 'election') {
      for (const value of [token, token + 99]) await call('proclaim', { name: kind }, { session: a, token: value, value: 'x' });
      await call('proclaim', { name: kind }, { session: 999, token, value: 'x' });
      await call('getLeader', { name: kind });
    } else {
      await call('getLock', { name: kind });
      await call('checkToken', { name: kind }, {}, `?token=${token}`);
    }
    for (const id of [enter, cancel]) await call(id, { name: kind }, { session: 999, request });
    await call(cancel, { name: kind }, { session: b, request });
    for (const session of [a, a, 999]) await call(leave, { name: kind }, { session, token });
  }
  for (const id of [
    'listSessions',
    'listLocks',
    'getWaitGraph',
    'getBackup',
    'listMembers',
    'addMember',
    'removeMember',
    'promoteMember',
    'changeProtocol',
  ])
    await call(id, {});
  await call('acquireLock', { name: 'taken' }, { session: a, request: 21 });
  for (let i = 0; i < 2; i++) await call('forceRelease', { name: 'taken' });
  for (let i = 0; i < 2; i++) await call('closeSession', { session: b });
  for (const { id } of lockApiRoutes.filter(({ forProbes }) => forProbes === true)) await call(id, {});
});

test('what the tree answers', async () => {
  const { member } = listeners.listeners[0] ?? expect.unreachable();
  const zk = await openTreeClient(member);
  await zk.write({ op: 'create', path: '/closed' });
  await zk.contend('/closed/x-lock-');
  await zk.write({ op: 'setAcl', path: '/closed', acl: [{ permissions: 31, scheme: 'digest', id: 'me:hash' }] });
  const routes = lockApiRoutes.filter(({ responses }) => 403 in responses);
  const callAll = async (at: string, path: string, fields: object, some = routes): Promise<void> => {
    for (const route of some) {
      const body = route.body && { ...bodyOf(route), session: zk.session, ...fields };
      saw(route, (await ask(at, route.method, pathOf(route, { path, session: zk.session }) + queryOf(route), body)).status);
    }
  };
  const only = (id: string): Route[] => routes.filter((route) => route.id === id);
  await callAll(url, 'open', {});
  await callAll(url, 'open', { request: 2, waitMs: 0 }, only('acquireNodeLock'));
  await callAll(url, 'open', { token: [...member.machine.tree.ephemeralsOf(zk.session)][1]?.czxid }, only('releaseNodeLock'));
  await callAll(url, 'open', { session: 999 });
  await callAll(url, 'closed', {});
  member.behind = { older: ['n2'], unlinked: [] };
  await callAll(url, 'open', {});
  member.behind = undefined;
  for (const route of only('getNode')) saw(route, (await ask(url, 'GET', `${route.path}?path=/missing`)).status);
  const hiding = await openTestListeners(1, { hidesTree: true });
  await callAll(hiding.urls[0] ?? '', 'open', {});
  await hiding.close();
});

test('what authentication answers', async () => {
  const guarded = await openTestListeners(1, { access: { requiresSasl: true, superDigest: '' } });
  const zk = await openTreeClient(guarded.listeners[0]?.member ?? expect.unreachable());
  const send = async (route: Route, headers: Readonly<Record<string, string>>): Promise<number> => {
    const path = pathOf(route, { session: zk.session }) + queryOf(route);
    const fields = bodyOf(route);
    const body = fields && { body: JSON.stringify({ ...fields, ...('session' in fields && { session: zk.session }) }) };
    const init = { method: route.method, headers: { 'content-type': 'application/json', ...headers }, ...body };
    return saw(route, (await fetch(`${guarded.urls[0]}${path}`, init)).status);
  };
  const authorization = `Basic ${btoa('alice:secret')}`;
  for (const route of lockApiRoutes.filter(({ access }) => access !== 'open')) {
    expect(await send(route, {})).toBe(401);
    if (route.access !== 'client') expect(await send(route, { authorization })).toBe(403);
    if (route.method === 'POST') expect(await send(route, { authorization, 'sec-fetch-site': 'cross-site' })).toBe(403);
  }
  await guarded.close();
});

test('an observer is answered with a stream', async () => {
  const route = lockApiRoutes.find(({ id }) => id === 'observeLeader');
  if (route === undefined) throw new Error('there are observers');
  const ending = new AbortController();
  const response = await fetch(`${url}${pathOf(route)}`, { signal: ending.signal });
  expect([saw(route, response.status), response.headers.get('content-type')]).toEqual([200, 'text/event-stream']);
  ending.abort();
});

test('a member that is not ready says so', async () => {
  const [listener] = listeners.listeners;
  if (listener === undefined) throw new Error('no listener');
  listener.member.failure = new ConsensusError('E_STOPPED', 'a test', 'not-applied');
  for (const route of lockApiRoutes.filter(({ id }) => /^get(?:Health|LivenessRead|.*Readiness)$/u.test(id)))
    expect(saw(route, (await ask(url, route.method, route.path)).status)).toBe(503);
  listener.member.failure = undefined;
});

// This test must be the last one, because it evaluates the answers of all others.
test('the description has exactly the statuses that the listener sends', () => {
  const described = Object.values(description.paths).flatMap((operations) =>
    Object.values(operations).map(({ operationId, responses }) => [operationId, Object.keys(responses).map(Number)] as const),
  );
  const sorted = (statuses: Iterable<number>): readonly number[] => [...statuses].toSorted((x, y) => x - y);
  expect(Object.fromEntries([...answered].map(([id, statuses]) => [id, sorted(statuses)]))).toEqual(
    Object.fromEntries(described.map(([id, statuses]) => [id, sorted(statuses)])),
  );
});
