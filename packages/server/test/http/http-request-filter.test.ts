import { createServer, request } from 'node:http';
import type { IncomingHttpHeaders } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { httpRequestFilter } from '../../src/service/index.ts';
import type { HttpTarget, HttpRequestFilterOptions } from '../../src/service/index.ts';
import { flagsOf } from '../fixtures/flag-runs.ts';

let close = (): void => undefined;
afterEach(() => close());

interface Sent {
  readonly target?: string;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Sends one request through the filter, and returns its result with the response headers. */
async function ask(
  options: Partial<HttpRequestFilterOptions>,
  sent: Sent,
): Promise<HttpTarget & { readonly headers: IncomingHttpHeaders }> {
  const front = httpRequestFilter({ listenUrls: ['http://127.0.0.1:1'], ...options });
  let asked: HttpTarget | undefined;
  const server = createServer((incoming, response) => {
    asked = front(incoming, response);
    response.end();
  });
  close = () => void server.close();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const { target = '/', method = 'GET', headers = {} } = sent;
  const answered = await new Promise<IncomingHttpHeaders>((resolve, reject) => {
    const outgoing = request({ host: '127.0.0.1', port, path: target, method, headers, agent: false }, (response) => {
      response.resume().on('end', () => resolve(response.headers));
    });
    outgoing.on('error', reject).end();
  });
  if (asked === undefined) throw new Error('the request did not arrive');
  return { ...asked, headers: answered };
}

test.each([
  ['/a/b?c=1&d', '/a/b', 'c=1&d'],
  ['http://127.0.0.1:5/a?b', '/a', 'b'],
  ['HTTP://localhost', '/', ''],
  ['http://localhost?x', '/', 'x'],
])('the target %s', async (target, path, query) => {
  expect(await ask({}, { target })).toMatchObject({ path, query });
});

describe.each(['http://127.0.0.1:1', 'http://0.0.0.0:1'])('a listener at %s', (url) => {
  const listenUrls = [url];

  test.each([
    ['evil.example', 'host'],
    ['evil.example:2281', 'host'],
    ['localhost.evil.example', 'host'],
    ['127.0.0.1.evil.example', 'host'],
    ['localhost:2281', undefined],
    ['api.localhost', undefined],
    ['LOCALHOST.', undefined],
    ['127.0.0.1:80', undefined],
    ['[::1]:2281', undefined],
    // The address of a port that a container publishes.
    ['192.168.0.7:2281', undefined],
    // A name without a dot, such as that of another container or a proxy: no web site can have it.
    ['quorate:2281', undefined],
    ['member.example', undefined],
    ['host.docker.internal:2281', undefined],
    ['internal.example', 'host'],
    ['laptop.local', undefined],
    ['quorate.shop.svc:2379', undefined],
    ['quorate.shop.svc.cluster.local.:2379', undefined],
    ['quorate.svc.example', 'host'],
    ['shop.notlocal', 'host'],
  ])('asked for %s', async (host, only) => {
    const { only: got } = await ask({ listenUrls, hosts: ['Member.Example'] }, { headers: { host } });
    expect(got).toBe(only);
  });

  test('accepts the name of its machine, even with a domain suffix', async () => {
    const named = vi.spyOn(os, 'hostname').mockReturnValue('Laptop.example');
    syncBuiltinESMExports();
    const only = await Promise.all(
      ['laptop.example:2281', 'other.example'].map(async (host) => (await ask({ listenUrls }, { headers: { host } })).only),
    );
    named.mockRestore();
    syncBuiltinESMExports();
    expect(only).toEqual([undefined, 'host']);
  });

  test('an absolute request target takes precedence over the Host header', async () => {
    expect((await ask({}, { target: 'http://evil.example/', headers: { host: 'localhost' } })).only).toBe('host');
    expect((await ask({}, { target: 'http://localhost/', headers: { host: 'evil.example' } })).only).toBeUndefined();
  });

  test('accepts every host name if configured to', async () => {
    expect((await ask({ listenUrls, hosts: ['*'] }, { headers: { host: 'evil.example' } })).only).toBeUndefined();
  });

  test.each([
    ['GET', '/livez', 'probe'],
    ['HEAD', '/readyz/linearizable_read?verbose', 'probe'],
    ['GET', '/health/', 'probe'],
    ['POST', '/health', 'host'],
    ['GET', '/health/../v1/backup', 'host'],
    ['GET', '/v1/kv/health', 'host'],
    ['GET', '/metrics', 'host'],
  ])('asked under a foreign name for %s %s', async (method, target, only) => {
    expect((await ask({ listenUrls }, { method, target, headers: { host: 'lb.example' } })).only).toBe(only);
  });
});

test('a login lifts the check only beyond loopback, and only without a whitelist', async () => {
  const only = async (options: Partial<HttpRequestFilterOptions>): Promise<unknown> =>
    (await ask({ hasLogin: () => true, ...options }, { headers: { host: 'other.example' } })).only;
  const listenUrls = ['http://0.0.0.0:1'];
  expect([await only({ listenUrls }), await only({}), await only({ listenUrls, alwaysCheckHost: true })]).toEqual([
    undefined,
    'host',
    'host',
  ]);
});

describe('web pages', () => {
  const origin = 'https://app.example';
  const preflight = { method: 'OPTIONS', headers: { origin, 'access-control-request-method': 'POST' } };

  test('get no CORS headers if no origin is allowed', async () => {
    const { only, headers } = await ask({}, preflight);
    expect(only).toBe('preflight');
    expect(Object.keys(headers).filter((name) => name.startsWith('access-control'))).toEqual([]);
  });

  test('of an allowed origin may call, and no others', async () => {
    const origins = [origin];
    expect((await ask({ origins }, preflight)).headers).toMatchObject({
      'access-control-allow-origin': origin,
      'access-control-allow-methods': expect.stringContaining('DELETE') as string,
      'access-control-allow-headers': expect.stringContaining('content-type') as string,
      vary: 'Origin',
    });
    const other = await ask({ origins }, { headers: { origin: 'https://evil.example' } });
    expect(other.headers).toMatchObject({ vary: 'Origin' });
    expect(other.headers).not.toHaveProperty('access-control-allow-origin');
  });

  test('of all origins, as etcd has it', async () => {
    expect((await ask({ origins: ['*'] }, { headers: { origin } })).headers).toMatchObject({
      'access-control-allow-origin': '*',
    });
  });
});

test.each([
  [[], 'other.example', 'host'],
  [['--initial-advertise-peer-urls=tcp://peer.example:2'], 'peer.example', undefined],
  [['--host-whitelist=*'], 'other.example', undefined],
  [['--host-whitelist=lb.example'], 'other.example', 'host'],
  [['--host-whitelist=lb.example'], 'lb.example', undefined],
  [['--host-whitelist=https://lb.example:443/'], 'lb.example', undefined],
  [['--host-whitelist=lb.example'], 'n1.example', undefined],
])('a listener on all addresses with %j, asked for %s', async (argv, host, only) => {
  const { hostWhitelist: hosts, alwaysCheckHost } = flagsOf([...argv, '--advertise-client-urls=http://n1.example:1']);
  expect((await ask({ listenUrls: ['http://0.0.0.0:1'], hosts, alwaysCheckHost }, { headers: { host } })).only).toBe(only);
});
