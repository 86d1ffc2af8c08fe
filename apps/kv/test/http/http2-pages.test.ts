import { once } from 'node:events';
import { request as requestHttp1 } from 'node:http';
import { connect, constants, type ClientHttp2Stream } from 'node:http2';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { nodeHost } from '@quorate/server';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { EtcdServerOptions } from '../../src/index.ts';
import { http2Servers } from '../fixtures/test-server.ts';
import { realMember, soon } from '../fixtures/real-member.ts';

type Headers = Record<string, string>;
type Asked = readonly [method: string, path: string, body?: string | undefined, headers?: Headers];

const key = btoa('a');
const page = 'https://app.example';
const watch = JSON.stringify({ create_request: { key } });

async function member(options: Partial<EtcdServerOptions>) {
  const opened = await realMember({}, { origins: [page], metrics: () => 'quorate_test 1\n', ...options });
  const url = opened.server.urls[0] ?? '';
  const session = connect(url).on('error', () => {});
  onTestFinished(async () => {
    await nextTurn();
    session.destroy();
  });
  const open = (method: string, path: string, { host, ...headers }: Headers = {}): ClientHttp2Stream => {
    const head = { ':method': method, ':path': path, ...(host !== undefined && { ':authority': host }), ...headers };
    return session.request(head, { endStream: false }).on('error', () => {});
  };
  const overHttp2 = async (...[method, path, body, headers]: Asked) => {
    const stream = open(method, path, headers).end(body);
    const [{ ':status': status, ...fields }] = await once(stream, 'response');
    return answerOf(status, fields, await stream.toArray());
  };
  const overHttp1 = async (...[method, path, body, headers]: Asked) => {
    const [response] = await once(requestHttp1(url + path, { method, headers, agent: false }).end(body), 'response');
    return answerOf(response.statusCode, response.headers, await response.toArray());
  };
  return { ...opened, open, overHttp1, overHttp2 };
}

/** Normalises a response by dropping the headers that only frame the message. */
function answerOf(status: number, fields: object, chunks: Buffer[]) {
  const framing = /^(?:date|connection|keep-alive|transfer-encoding|content-length)$/u;
  return { status, headers: Object.entries(fields).filter(([name]) => !framing.test(name)), body: String(Buffer.concat(chunks)) };
}

describe.each(http2Servers)('over HTTP/2 with the %s server', (http2Server) => {
  test('pages, the gateway and their guards answer as over HTTP/1.1', async () => {
    const { overHttp1, overHttp2, put } = await member({ http2Server });
    await put('a', 'é'.repeat(400_000));
    const range = JSON.stringify({ key });
    const requests: readonly (readonly [status: number, ...Asked])[] = [
      ...['/version', '/health', '/livez', '/readyz?verbose', '/metrics', '/', '/status/page.css'].map(
        (path) => [200, 'GET', path] as const,
      ),
      [200, 'HEAD', '/metrics'],
      [404, 'GET', '/nothing'],
      [405, 'DELETE', '/health'],
      [204, 'OPTIONS', '/v3/kv/put', undefined, { origin: page }],
      [200, 'POST', '/v3/kv/range', range, { origin: page }],
      [403, 'POST', '/v3/kv/range', range, { origin: 'https://other.example' }],
      [421, 'POST', '/v3/kv/range', range, { host: 'rebound.example' }],
      [400, 'POST', '/v3/kv/range', '{'],
      [429, 'POST', '/v3/kv/put', JSON.stringify({ key, value: 'v'.repeat(3_000_000) })],
      [200, 'POST', '/v3/lease/keepalive', '{"ID":1}{"ID":2}'],
    ];
    for (const [status, ...asked] of requests) {
      const [first, second] = [await overHttp1(...asked), await overHttp2(...asked)];
      expect([asked[1], second.status]).toEqual([asked[1], status]);
      expect(second).toEqual(first);
    }
  });

  test('the gateway accepts a login token, and rejects requests without one', async () => {
    const { overHttp2, call } = await member({ http2Server });
    await call('Auth/UserAdd', { name: 'root', password: 'secret' });
    await call('Auth/RoleAdd', { name: 'root' });
    await call('Auth/UserGrantRole', { user: 'root', role: 'root' });
    await call('Auth/AuthEnable');
    const { token } = JSON.parse((await overHttp2('POST', '/v3/auth/authenticate', '{"name":"root","password":"secret"}')).body);
    expect((await overHttp2('POST', '/v3/kv/put', JSON.stringify({ key }))).body).toContain('user name is empty');
    expect((await overHttp2('POST', '/v3/kv/put', JSON.stringify({ key }), { authorization: token })).status).toBe(200);
  });

  test('watches beyond a connection’s call limit get their events, and end with their stream or the member', async () => {
    const { open, put, server, overHttp2 } = await member({ http2Server });
    await overHttp2('GET', '/version');
    const heard = Array.from({ length: 30 }, () => '');
    const streams = heard.map((_, i) =>
      open('POST', '/v3/watch')
        .end(watch)
        .on('data', (chunk) => (heard[i] += String(chunk))),
    );
    await expect.poll(() => heard.every((lines) => lines.includes('"created":true')), soon).toBe(true);
    await put('a', 'new');
    await expect.poll(() => heard.every((lines) => lines.includes(btoa('new'))), soon).toBe(true);
    const [canceled, ...others] = streams;
    canceled?.close(constants.NGHTTP2_CANCEL);
    await Promise.all([server.close(performance.now() + 60_000), ...others.map((stream) => once(stream, 'close'))]);
    expect(heard.filter((lines) => lines.includes('"error"'))).toHaveLength(others.length);
  });

  test('an error response waits for the rest of its request', async () => {
    const { open, overHttp2 } = await member({ http2Server });
    const stream = open('POST', '/v3/nothing');
    let status: number | undefined;
    stream.on('response', (fields) => (status = fields[':status'])).write('{');
    await overHttp2('GET', '/version');
    expect(status).toBeUndefined();
    stream.end('}');
    await expect.poll(() => status, soon).toBe(404);
  });

  test('the timeout of a large request starts anew as its body arrives', async () => {
    const host = nodeHost();
    const timeouts: { isCanceled: boolean }[] = [];
    const at: typeof host.at = (atMs, run) => {
      if (Math.abs(atMs - host.monotonicMs() - 10_000) > 1000) return host.at(atMs, run);
      const timeout = { isCanceled: false, cancel: () => void (timeout.isCanceled = true) };
      timeouts.push(timeout);
      return timeout;
    };
    const { open } = await member({
      http2Server,
      host: { monotonicMs: () => host.monotonicMs(), endOfTurn: (run) => host.endOfTurn(run), at },
    });
    timeouts.length = 0;
    const stream = open('POST', '/v3/kv/put');
    stream.write(' '.repeat(40_000));
    await expect.poll(() => timeouts.map(({ isCanceled }) => isCanceled), soon).toEqual([true, false]);
    await once(stream.end('{}').resume(), 'response');
  });

  test('a request that does not arrive in time gets 408', async () => {
    const host = nodeHost();
    const hurried: typeof host.at = (atMs, run) => host.at(atMs > host.monotonicMs() + 9000 ? 0 : atMs, run);
    const { open } = await member({
      http2Server,
      host: { monotonicMs: () => host.monotonicMs(), endOfTurn: (run) => host.endOfTurn(run), at: hurried },
    });
    const stream = open('POST', '/v3/kv/put');
    stream.write('{');
    expect((await once(stream, 'response'))[0][':status']).toBe(408);
  });
});

test('a rewritten :authority does not pass the Host check', async () => {
  const { overHttp2 } = await member({ http2Server: 'node' });
  expect((await overHttp2('GET', '/version', undefined, { host: 'a!b.rebound.example' })).status).toBe(421);
});
