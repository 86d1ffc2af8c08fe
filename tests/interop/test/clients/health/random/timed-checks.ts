import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { assert, onTestFinished, vi } from 'vitest';
import { http, send } from './http.ts';
import type { Operation } from './operation.ts';

/** Registers checks that probe or expire, and reads the verdict of each once it has one. */
export async function timedChecks(): Promise<Operation[]> {
  const target = createServer((request, response) => {
    void text(request).then((body) => {
      const echoed = request.method === 'POST' && request.headers['x-status'] === body ? body : '500';
      const status = request.url === '/echo' ? echoed : request.url?.slice(1);
      return status !== 'hang' && response.writeHead(Number(status), { Location: '/200' }).end('the body');
    });
  }).listen(0, '127.0.0.1');
  onTestFinished(() => target.close().closeAllConnections());
  await once(target, 'listening');
  const address = `127.0.0.1:${(target.address() as AddressInfo).port}`;
  const probes = [
    ...[200, 204, 302, 304, 307, 404, 429, 503].map((status) => ({ HTTP: `http://${address}/${status}` })),
    { HTTP: `http://${address}/echo`, Method: 'POST', Header: { 'X-Status': ['429'] }, Body: '429' },
    { HTTP: `http://${address}/hang`, Timeout: '100ms', Status: 'passing' },
    { TCP: address },
  ];
  const checks = [...probes.map((probe) => ({ ...probe, Interval: '1s' })), { TTL: '100ms', Status: 'passing' }];
  return [
    ...checks.map((check, at) => http('PUT agent/check/register', { Name: `timed${at}`, ...check })),
    ...checks.map(verdictOf),
  ];
}

function verdictOf(check: object, at: number): Operation {
  const read: Operation['run'] = async (server) => {
    const { body } = await send(server, 'GET agent/checks');
    const { Status, Type, Output } = (body as Record<string, Record<string, string>>)[`timed${at}`] ?? {};
    assert.isOk(Output);
    // Each runtime has its own words for a timeout.
    return { status: Status ?? 'none', Type, ...(!('Timeout' in check) && { Output }) };
  };
  return {
    kind: 'verdict',
    request: JSON.stringify(check),
    run: (server) => vi.waitFor(() => read(server), { timeout: 30_000 }),
  };
}
