import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { at } from '@quorate/interface';
import { expect, onTestFinished, test } from 'vitest';
import { readBody } from '../../src/http/bodies.ts';
import { limitsOf, Pipelining } from '../../src/http/pipelining.ts';

const get = (path: string): string => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`;
const poll = { interval: 2 };

function dial(port: number, text: string): Socket {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  onTestFinished(() => void socket.destroy());
  socket.write(text);
  return socket;
}

/** A server whose answers the test sends. */
async function heldServer(maxBytes = Infinity) {
  const pipelining = new Pipelining(maxBytes, maxBytes);
  const seen = { parsed: 0, served: [] as ServerResponse[] };
  const server = createServer((_request, response) => {
    seen.parsed += 1;
    pipelining.add(response, () => seen.served.push(response));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { seen, port: (server.address() as AddressInfo).port };
}

test('of pipelined requests a few are served at a time, the rest is not read, and none is served once the client has gone', async () => {
  const { seen, port } = await heldServer();
  dial(port, get('/greedy').repeat(20_000));
  await expect.poll(() => seen.served.length, poll).toBe(16);
  dial(port, get('/modest'));
  await expect.poll(() => seen.served.at(-1)?.req.url, poll).toBe('/modest');
  expect([seen.served.length, seen.parsed < 4000]).toEqual([17, true]);
  const first = at(seen.served, 0);
  await once(first.end().req.socket.destroy(), 'close');
  await new Promise(setImmediate);
  expect(seen.served).toHaveLength(17);
});

test('the connection with the oldest unread answer is closed when all of them are too large', async () => {
  const { seen, port } = await heldServer(250_000);
  for (let i = 1; i <= 3; i++) {
    dial(port, get('/'));
    await expect.poll(() => seen.served.length, poll).toBe(i);
  }
  for (const response of seen.served) limitsOf(response)?.unsent.hold(response, 100_000);
  expect(seen.served.map(({ req }) => req.socket.destroyed)).toEqual([true, false, false]);
});

test('every pipelined response is closed once when its connection breaks', async () => {
  const { seen, port } = await heldServer();
  const socket = dial(port, get('/').repeat(3));
  await expect.poll(() => seen.served.length, poll).toBe(3);
  const closed: number[] = [];
  for (const [i, response] of seen.served.entries()) response.on('close', () => closed.push(i));
  socket.destroy();
  await expect.poll(() => closed, poll).toEqual([0, 1, 2]);
  expect(seen.served.every(({ destroyed }) => destroyed)).toBe(true);
});

test('the connection with the oldest unfinished body is closed when all of them are too large', async () => {
  const { seen, port } = await heldServer(250_000);
  const sizes: (number | undefined)[] = [];
  const sockets: Socket[] = [];
  for (let i = 0; i < 3; i++) {
    sockets.push(dial(port, `PUT / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100000\r\n\r\n${'x'.repeat(99_999)}`));
    await expect.poll(() => seen.served.length, poll).toBe(i + 1);
    const response = at(seen.served, i);
    readBody(response.req, response, 100_000, (body) => sizes.push(body?.length));
  }
  await expect.poll(() => seen.served.map(({ req }) => req.socket.destroyed), poll).toEqual([true, false, false]);
  for (const socket of sockets.slice(1)) socket.write('x');
  await expect.poll(() => sizes, poll).toEqual([100_000, 100_000]);
});

test('a body that arrives in many small chunks is read whole', async () => {
  const { seen, port } = await heldServer();
  const parts = Array.from({ length: 300 }, (_, i) => String(i));
  const chunks = parts.map((part) => `${part.length}\r\n${part}\r\n`).join('');
  dial(port, `PUT / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n${chunks}0\r\n\r\n`);
  await expect.poll(() => seen.served.length, poll).toBe(1);
  const response = at(seen.served, 0);
  const body = await new Promise((resolve) => readBody(response.req, response, 790, resolve));
  expect(String(body)).toBe(parts.join(''));
});
