import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';

import { freePorts } from '@quorate/processes';
import { afterAll, describe, expect, it } from 'vitest';
import { probe } from '../../src/checks/probe.ts';
import type { CheckResult, Probe } from '../../src/machine/catalog/records.ts';

const seen: { request: IncomingMessage; body: string }[] = [];
const server = createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url ?? '', 'http://any');
  const location = pathname === '/302' && !searchParams.has('to') ? '/302' : (searchParams.get('to') ?? '');
  let body = '';
  request.on('data', (chunk) => (body += String(chunk)));
  request.on('end', () => {
    seen.push({ request, body });
    // The body never ends, so a probe that waited for it would hang.
    if (pathname === '/silent') server.emit('silent', request);
    else
      response.writeHead(Number(pathname.slice(1)), 'secret', { location, upgrade: 'a', connection: 'upgrade' }).flushHeaders();
  });
}).listen(0, '127.0.0.1');
await once(server, 'listening');
afterAll(() => void server.close());

const { port } = server.address() as AddressInfo;
const origin = `http://127.0.0.1:${port}`;
const times = { intervalMs: 1000, timeoutMs: 1000 };
const run = (target: Probe): Promise<CheckResult> =>
  new Promise((resolve) => void probe(target, (result) => resolve(result ?? expect.unreachable())));

function http(path: string, fields: object = {}): Probe {
  const defaults = { method: 'GET', headers: [], body: '', tlsSkipVerify: false, tlsServerName: '', followRedirects: true };
  return { kind: 'http', url: origin + path, ...defaults, ...times, ...fields };
}

describe('an HTTP probe', () => {
  it.each([
    ['/204', 'passing', '204 No Content'],
    ['/429', 'warning', '429 Too Many Requests'],
    ['/503', 'critical', '503 Service Unavailable'],
    ['/301?to=/200', 'passing', '200 OK'],
    ['/302', 'critical', 'more than 10 redirects'],
    ['/302?to=file:///secret', 'critical', 'redirected to something other than an http or https URL'],
    ['/101', 'critical', 'closed without an answer'],
  ])('of %s is %s', async (path, status, reason) => {
    expect(await run(http(path))).toEqual({ status, output: `HTTP GET ${origin}${path.slice(0, 4)}: ${reason}` });
  });

  it('sends its credentials, headers and body, but shows none of them', async () => {
    const url = `http://u:secret@127.0.0.1:${port}/307?to=/200&secret`;
    const result = await run(
      http('', {
        url,
        method: 'POST',
        body: 'secret',
        headers: [
          ['a', 'secret'],
          ['a', 'b'],
        ],
      }),
    );
    expect(result).toEqual({ status: 'passing', output: `HTTP POST ${origin}/307: 200 OK` });
    const headers = { a: 'secret, b', authorization: `Basic ${btoa('u:secret')}` };
    expect(seen.at(-1)).toMatchObject({ body: 'secret', request: { url: '/200', method: 'POST', headers } });
  });

  it('gives another host none of its headers, and can leave redirects alone', async () => {
    await run(http(`/303?to=http://localhost:${port}/200`, { method: 'POST', body: 'secret', headers: [['a', 'secret']] }));
    const { request, body } = seen.at(-1) ?? {};
    expect([request?.url, request?.method, request?.headers['a'], body]).toEqual(['/200', 'GET', undefined, '']);
    expect((await run(http('/301?to=/200', { followRedirects: false }))).status).toBe('critical');
  });

  it('closes its connection when it is aborted', async () => {
    const results: unknown[] = [];
    const abort = probe(http('/silent'), (result) => results.push(result));
    const [{ socket }] = (await once(server, 'silent')) as [IncomingMessage];
    abort();
    await once(socket, 'close');
    expect(results).toEqual([]);
  });
});

it('a TCP probe passes if it connects', async () => {
  const [closed = 0] = await freePorts(1);
  expect((await run({ kind: 'tcp', host: 'localhost', port, ...times })).status).toBe('passing');
  const output = `TCP connect 127.0.0.1:${closed}: ECONNREFUSED`;
  expect(await run({ kind: 'tcp', host: '127.0.0.1', port: closed, ...times })).toEqual({ status: 'critical', output });
});
