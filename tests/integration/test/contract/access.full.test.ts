import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { request, type IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { expect } from 'vitest';
import { portOf } from './calls.ts';
import { planned, row, started } from './cells.ts';
import type { Subject } from './subject.ts';

const origin = 'https://foreign.example';
const privatePaths = ['/status.json', '/v1/members', '/v1/backup', '/v1/export'];

/** Unlike `fetch`, this can set the Host header. */
async function ask(method: string, url: string, headers: Record<string, string> = {}) {
  const [response] = (await once(request(url, { method, headers, agent: false }).end(), 'response')) as [IncomingMessage];
  await response.toArray();
  return { status: response.statusCode, allowedOrigin: response.headers['access-control-allow-origin'] };
}

/** Opens the listener for monitoring, which every subject with an HTTP listener has. */
async function monitoring({ postPaths }: Subject) {
  const urls = typeof postPaths === 'string' ? [] : (await freePorts(1)).map((port) => `http://127.0.0.1:${port}`);
  return { urls, flags: urls.map((url) => `--listen-metrics-urls=${url}`) };
}

row(
  'each listener refuses anonymous calls',
  ({ login }) => login,
  async (cell, login) => {
    expect(new Set(Object.keys(login.calls))).toEqual(new Set(['http', ...(cell.subject.launch.listeners ?? [])]));
    const { urls, flags } = await monitoring(cell.subject);
    const { cluster, first } = await planned(cell, { flags });
    const file = (name: string, text: string) => {
      writeFileSync(join(cluster.directory, name), text);
      return join(cluster.directory, name);
    };
    await first.serve({ flags: login.flags(file) });
    await login.enable?.(first);
    for (const [listener, calls] of Object.entries(login.calls))
      for (const [i, call] of typeof calls === 'string' ? [] : calls.entries()) {
        await expect(call(first, false), `call ${i} on ${listener}`).rejects.toThrow(login.refusal);
        await call(first, true);
      }
    for (const url of urls) {
      expect((await ask('GET', `${url}/metrics`)).status).toBe(200);
      for (const path of privatePaths) expect((await ask('GET', url + path)).status, path).toBe(404);
    }
  },
);

row(
  'each HTTP listener refuses a foreign page',
  ({ postPaths }) => postPaths,
  async (cell, postPaths) => {
    const { urls, flags } = await monitoring(cell.subject);
    const { first } = await started(cell, { flags });
    for (const path of postPaths) {
      for (const headers of [{ origin }, { origin: 'null' }, { origin, 'sec-fetch-site': 'cross-site' }])
        expect(await ask('POST', first.url + path, headers), path).toEqual({ status: 403 });
      for (const url of urls) expect((await ask('POST', url + path, { origin })).status, path).toBe(404);
    }
    // A browser hides a response, and sends no PUT or DELETE, unless the origin is allowed.
    expect(await ask('GET', `${first.url}/status.json`, { origin })).toEqual({ status: 200 });
    for (const path of postPaths.filter((one) => one.startsWith('/v1/')))
      expect(await ask('OPTIONS', first.url + path, { origin, 'access-control-request-method': 'DELETE' })).toEqual({
        status: 204,
      });
    for (const url of [first.url, ...urls])
      expect((await ask('GET', `${url}/metrics`, { host: 'foreign.example' })).status).toBe(421);
    expect(await cell.subject.count(first)).toBe(0);

    await first.restart([`--cors=${origin}`]);
    const allowed = await ask('POST', first.url + postPaths[0], { origin });
    expect([allowed.status === 403, allowed.allowedOrigin]).toEqual([false, origin]);
  },
);

row(
  "no other listener runs the body of a page's POST",
  ({ launch }) => launch.listeners ?? [],
  async (cell, listeners) => {
    const { first } = await started(cell);
    const body = 'ruok\r\nPING\r\n';
    for (const listener of ['peer', ...listeners]) {
      let answer = '';
      const socket = connect(portOf(first, listener), '127.0.0.1').on('data', (chunk) => (answer += String(chunk)));
      socket.write(`POST / HTTP/1.1\r\nHost: 127.0.0.1\r\nOrigin: ${origin}\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
      await once(socket, 'close').catch((error: unknown) => expect(error).toMatchObject({ code: 'ECONNRESET' }));
      expect(answer, listener).not.toMatch(/imok|PONG|HTTP\/1.1 2/u);
    }
    expect(await cell.subject.count(first)).toBe(0);
  },
);
