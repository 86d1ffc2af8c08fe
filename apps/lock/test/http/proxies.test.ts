import { afterAll, beforeAll, expect, test } from 'vitest';
import { sendRaw } from '../fixtures/raw-http.ts';
import { noLeader, openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';

// Tests with browsers, proxies, load balancers and probes, which send requests of their own kinds.

const page = 'https://app.example';
let listeners: TestListeners;
let url = '';

beforeAll(async () => {
  listeners = await openTestListeners(1, { hosts: ['locks.example'], origins: [page] });
  [url = ''] = listeners.urls;
});
afterAll(() => listeners.close());

const withoutLeader = async (look: () => Promise<void>): Promise<void> => {
  const [listener] = listeners.listeners;
  if (listener === undefined) throw new Error('no listener');
  listener.member.failure = noLeader();
  await look().finally(() => {
    listener.member.failure = undefined;
  });
};

test('an event stream carries the headers that turn off buffering in proxies', async () => {
  const ending = new AbortController();
  const response = await fetch(`${url}/v1/elections/e/observe`, { signal: ending.signal });
  expect(response.headers.get('x-accel-buffering')).toBe('no');
  expect(response.headers.get('cache-control')).toBe('no-store, no-transform');
  ending.abort();
});

test.each(['/livez', '/readyz', '/health', '/version', '/metrics', '/openapi.json', '/v1/locks', '/v1/elections/e/observe'])(
  'HEAD %s gets the status of GET, and ends',
  async (path) => {
    const response = await fetch(`${url}${path}`, { method: 'HEAD' });
    expect([response.status, await response.text()]).toEqual([200, '']);
  },
);

test('a proxy may send the whole URL, and the name of the member as others know it', async () => {
  const ask = (target: string, host: string): Promise<string> =>
    sendRaw(url, [`GET ${target} HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n\r\n`]);
  expect(await ask(`${url}/readyz`, 'localhost')).toMatch(/^HTTP\/1\.1 200 /u);
  expect(await ask('/version', 'locks.example')).toMatch(/^HTTP\/1\.1 200 /u);
  expect(await ask('/version', 'evil.example')).toMatch(/^HTTP\/1\.1 421 [^]*E_HOST/u);
});

test.each(['/livez?verbose', '/livez/', '/readyz?verbose&exclude=data_corruption', '/health?serializable=true', '/health/?x=1'])(
  'the probe %s',
  async (path) => {
    expect((await fetch(`${url}${path}`)).status).toBe(200);
  },
);

test('a member without a leader passes the probes that do not need one', async () => {
  await withoutLeader(async () => {
    const statusOf = async (path: string): Promise<readonly [string, number]> => [path, (await fetch(`${url}${path}`)).status];
    for (const path of ['/readyz', '/health', '/readyz/linearizable_read', '/readyz?exclude=data_corruption'])
      expect(await statusOf(path)).toEqual([path, 503]);
    const less = ['/livez', '/livez/serializable_read', '/readyz/serializable_read', '/commands/ruok'];
    for (const path of [...less, '/readyz?exclude=linearizable_read&exclude=data_corruption'])
      expect(await statusOf(path)).toEqual([path, 200]);
  });
});

test('the four-letter word ruok is answered on the HTTP port', async () => {
  expect(await sendRaw(url, ['ruok\n'])).toBe('imok');
  expect(await sendRaw(url, ['ruin\n'])).toMatch(/E_HTTP/u);
});

test('a page of an allowed origin may call after its preflight', async () => {
  const headers = { origin: page, 'access-control-request-method': 'POST', 'access-control-request-headers': 'content-type' };
  const asked = await fetch(`${url}/v1/sessions`, { method: 'OPTIONS', headers });
  expect(asked.status).toBe(204);
  expect(asked.headers.get('access-control-allow-origin')).toBe(page);
  expect(asked.headers.get('allow')).toBe('POST, GET, HEAD, OPTIONS');
  const body = JSON.stringify({ ttlMs: 1000 });
  const called = await fetch(`${url}/v1/sessions`, {
    method: 'POST',
    headers: { origin: page, 'content-type': 'application/json' },
    body,
  });
  expect([called.status, called.headers.get('access-control-allow-origin')]).toEqual([201, page]);
  const other = await fetch(`${url}/v1/sessions`, { method: 'OPTIONS', headers: { ...headers, origin: 'https://evil.example' } });
  expect(other.headers.get('access-control-allow-origin')).toBeNull();
});
