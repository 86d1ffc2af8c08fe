import { at } from '@quorate/interface';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { lockClient } from '../../src/client/index.ts';
import { sessionKeyCommands } from '../../src/machine/version-3.ts';
import { ask } from '../fixtures/checked-fetch.ts';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';
import { until } from '../fixtures/raw-http.ts';
import { startVirtualClock } from '../fixtures/virtual-clock.ts';

// Two clusters with equal histories stand for one cluster before and after its data directories were rolled back.
let old: TestListeners;
let putBack: TestListeners;
beforeEach(async () => {
  [old, putBack] = await Promise.all([openTestListeners(), openTestListeners()]);
  for (const { cluster } of [old, putBack]) for (const member of cluster.members) member.version = 3;
});
afterEach(() => Promise.all([old.close(), putBack.close()]));

const urlOf = ({ urls }: TestListeners): string => urls[0] ?? '';
const open = async (listeners: TestListeners) =>
  (await ask(urlOf(listeners), 'POST', '/v1/sessions', { ttlMs: 60_000 })).body as { session: number; sessionKey: string };

test('every route that names a session refuses the key of another one with the same number', async () => {
  const [{ session, sessionKey }, other] = [await open(old), await open(putBack)];
  expect(other.session).toBe(session);
  const [request, token] = [1, 1];
  const bodies = {
    'locks/a/acquire': { request },
    'locks/a/cancel': { request },
    'locks/a/release': { token },
    'node-locks/a/acquire': { request },
    'node-locks/a/cancel': { request },
    'node-locks/a/release': { request, token },
    'elections/e/campaign': { request },
    'elections/e/cancel': { request },
    'elections/e/proclaim': { token, value: '' },
    'elections/e/resign': { token },
  };
  const url = urlOf(putBack);
  for (const [path, body] of Object.entries(bodies))
    expect((await ask(url, 'POST', `/v1/${path}`, { session, sessionKey, ...body })).status, path).toBe(410);
  for (const [method, action] of [
    ['POST', '/keepalive'],
    ['GET', ''],
    ['DELETE', ''],
  ] as const) {
    for (const [key, status] of [
      [sessionKey, 410],
      ['junk', 410],
      [other.sessionKey, 200],
    ] as const)
      expect((await ask(url, method, `/v1/sessions/${session}${action}?sessionKey=${key}`)).status, `${method} ${key}`).toBe(
        status,
      );
  }
});

test('the key counts in the body and in the query alike', async () => {
  const { session, sessionKey } = await open(old);
  const [url, path] = [urlOf(old), `/v1/sessions/${session}`];
  const [wrong, claim] = [{ sessionKey: 'another.1' }, { session, request: 1 }];
  for (const [method, target, body, status] of [
    ['POST', `${path}/keepalive`, wrong, 410],
    ['DELETE', path, wrong, 410],
    ['DELETE', path, { session_key: 'another.1' }, 400],
    ['DELETE', path, { session: session + 1 }, 400],
    ['DELETE', `${path}?sessionKey=${sessionKey}`, wrong, 400],
    ['DELETE', `${path}?sessionKey=another.1&sessionKey=${sessionKey}`, undefined, 400],
    ['POST', '/v1/locks/a/acquire?sessionKey=another.1', claim, 410],
    ['POST', `/v1/locks/a/acquire?sessionKey=${sessionKey}`, { ...claim, ...wrong }, 400],
  ] as const)
    expect((await ask(url, method, target, body)).status, `${method} ${target}`).toBe(status);
  for (const [body, status] of Object.entries({
    'sessionKey=another.1': 410,
    '{"sessionKey":"another.1"}': 410,
    '{"sessionKey"': 400,
  }))
    expect((await fetch(`${url}${path}/keepalive`, { method: 'POST', body })).status, body).toBe(status);
  expect((await ask(url, 'POST', `${path}/keepalive`, { session, sessionKey })).body).toHaveProperty('sessionKey');
});

test('a caller without the key is served, and is never shown it', async () => {
  const { session, sessionKey } = await open(old);
  const url = urlOf(old);
  const answers = [
    await ask(url, 'POST', `/v1/sessions/${session}/keepalive`),
    await ask(url, 'POST', '/v1/locks/a/acquire', { session, request: 1 }),
    ...(await Promise.all(['sessions', `sessions/${session}`, 'locks/a', 'locks'].map((path) => ask(url, 'GET', `/v1/${path}`)))),
  ];
  expect(answers.map(({ status }) => status)).toEqual([200, 200, 200, 200, 200, 200]);
  expect(JSON.stringify(answers.map(({ body }) => body))).not.toContain(sessionKey.slice(0, 8));
});

test('with authentication on, the former holder of a reused session id is told that its session has ended', async () => {
  const guarded = await openTestListeners(1, { access: { requiresSasl: true, superDigest: '' } });
  onTestFinished(() => guarded.close());
  at(guarded.cluster.members, 0).version = 3;
  guarded.cluster.propose(
    sessionKeyCommands.openSession({ ttlMs: 9000, name: '', metadata: new Uint8Array(0), key: 'k', owner: 'bob' }),
  );
  const init = { method: 'POST', headers: { authorization: `Basic ${btoa('alice:secret')}` } };
  const renew = async (key: string) => (await fetch(`${urlOf(guarded)}/v1/sessions/1/keepalive?sessionKey=${key}`, init)).status;
  expect([await renew('old.1'), await renew('k.1')]).toEqual([410, 403]);
});

test('there is no key while an older member prevents version 3 from becoming active', async () => {
  for (const member of old.cluster.members) member.version = 2;
  expect(await open(old)).toEqual({ session: 1, ttlMs: 60_000 });
});

function switchingClient(ttlMs: number) {
  const target = { listeners: old };
  const send: typeof fetch = (url, init) => fetch((url as string).replace('http://service', urlOf(target.listeners)), init);
  const client = lockClient({ endpoints: ['http://service'], ttlMs, fetch: send });
  onTestFinished(() => client.close());
  return { client, target };
}

test('the client does not release or close what another client holds under its old ids, and learns of all its losses at once', async () => {
  const { client, target } = switchingClient(60_000);
  const [first, second] = [await client.acquire('a'), await client.acquire('b')];
  const other = lockClient({ endpoints: putBack.urls });
  onTestFinished(() => other.close());
  const { token } = await other.acquire('a');
  expect(token).toBe(first.token);
  target.listeners = putBack;
  expect([await first.release(), second.signal.aborted]).toEqual([false, true]);
  await client.close();
  expect(await other.check('a', token)).toMatchObject({ valid: true });
});

test('the client loses its locks if its own session comes back without the newest renewal', async () => {
  const clock = startVirtualClock();
  onTestFinished(() => clock.stop());
  const { client, target } = switchingClient(3000);
  const held = await client.acquire('a');
  at(putBack.cluster.members, 0).restoreFrom(at(old.cluster.members, 0));
  putBack.cluster.log.push(...old.cluster.log);
  await until(() => at(old.listeners, 0).observed.includes('keepSessionAlive 200'));
  target.listeners = putBack;
  await until(() => held.signal.aborted);
  expect(putBack.listeners[0]?.observed).toEqual(['keepSessionAlive 410']);
});
