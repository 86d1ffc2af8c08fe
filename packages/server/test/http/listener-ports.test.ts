import dns from 'node:dns';
import { once } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { connect, createServer, Socket } from 'node:net';
import type { Server } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { openListenerPorts } from '../../src/service/index.ts';

const servers: Server[] = [];
const sockets: Socket[] = [];
let accepted: Socket[] = [];

afterEach(async () => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  for (const socket of [...sockets.splice(0), ...accepted.splice(0)]) socket.destroy();
  await Promise.all(servers.splice(0).map((server) => new Promise((resolve) => server.close(resolve))));
});

/** Sets the addresses that `localhost` resolves to from here on. */
function localhostIs(...addresses: readonly string[]): void {
  const found = addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4 }));
  const real: (...args: never) => void = dns.lookup;
  const names = dns as { lookup: (...args: readonly unknown[]) => void };
  vi.spyOn(names, 'lookup').mockImplementation((...args) => {
    const done = args.at(-1) as (...result: unknown[]) => void;
    if (args[0] === 'localhost') setImmediate(() => done(null, found));
    else real(...(args as never));
  });
  syncBuiltinESMExports();
}

async function open(urls: readonly string[]): Promise<{ urls: readonly string[]; troubles: readonly string[] }> {
  const troubles: string[] = [];
  const createHttpServer = (): Server => createServer((socket) => void accepted.push(socket));
  const ports = await openListenerPorts(urls, { createServer: createHttpServer, trouble: (text) => void troubles.push(text) });
  servers.push(...ports.servers);
  return { urls: ports.urls, troubles };
}

async function answers(host: string, url: string): Promise<void> {
  const socket = connect(Number(new URL(url).port), host);
  sockets.push(socket);
  await once(socket, 'connect');
}

test('a listener on a host name opens every address of that name', async () => {
  localhostIs('::1', '127.0.0.1');
  const { urls, troubles } = await open(['http://localhost:0']);
  expect(urls).toEqual([expect.stringMatching(/^http:\/\/localhost:\d+$/)]);
  await answers('127.0.0.1', urls[0] ?? '');
  await answers('::1', urls[0] ?? '');
  expect(troubles).toEqual([]);
});

test('an address that the machine lacks is reported, and the others are opened', async () => {
  // An address of the block for documentation, which no machine has.
  localhostIs('192.0.2.1', '127.0.0.1');
  const { urls, troubles } = await open(['http://localhost:0']);
  await answers('127.0.0.1', urls[0] ?? '');
  expect(troubles).toEqual([expect.stringMatching(/^E_ADDRESS_UNAVAILABLE: localhost also resolves to 192\.0\.2\.1, /)]);
});

test('IPv6 in brackets', async () => {
  const { urls } = await open(['http://[::1]:0']);
  expect(urls).toEqual([expect.stringMatching(/^http:\/\/\[::1\]:\d+$/)]);
  await answers('::1', urls[0] ?? '');
});

test("if one port is in use, all are closed and the system's error is thrown", async () => {
  const { urls } = await open(['http://127.0.0.1:0']);
  const created: Server[] = [];
  const createHttpServer = (): Server => {
    const server = createServer();
    created.push(server);
    return server;
  };
  await expect(openListenerPorts(['http://127.0.0.1:0', ...urls], { createServer: createHttpServer })).rejects.toMatchObject({
    code: 'EADDRINUSE',
    syscall: 'listen',
  });
  expect(created.map(({ listening }) => listening)).toEqual([false, false]);
});

test('idle connections use TCP keep-alive, so that dead clients are detected', async () => {
  const { urls } = await open(['http://127.0.0.1:0']);
  const keepAlive = vi.spyOn(Socket.prototype, 'setKeepAlive');
  await answers('127.0.0.1', urls[0] ?? '');
  await vi.waitFor(() => expect(keepAlive).toHaveBeenCalledWith(true, 30_000));
});
