import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { dialRedis } from '../../src/redis/dial-redis.ts';

it.each([
  ['an oversized reply', '$999999999\r\n', [], /at most 1048576 bytes/u],
  ['another protocol', 'HTTP/1.1 400 Bad Request\r\n', [], /malformed/u],
  ['a reply without a question', '+OK\r\n+OK\r\n', ['OK'], /more answers/u],
])('closes the connection after %s', async (_, answer, expected, reason) => {
  const server = createServer((socket) => socket.on('error', () => socket.destroy()).once('data', () => socket.write(answer)));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const replies: unknown[] = [];
  const closed = new Promise((resolve) => {
    const connection = dialRedis({ host: 'localhost', port: (server.address() as AddressInfo).port }, resolve);
    connection.send(['PING'], (reply) => replies.push(reply));
  });
  expect(await closed).toMatch(reason);
  expect(replies).toEqual(expected);
});
