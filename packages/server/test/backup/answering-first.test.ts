import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createSecureContext } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { answeringFirst } from '../../src/cli/answering-first.ts';

async function endpoint(kind: string): Promise<URL> {
  const server = createServer((request, response) => {
    if (kind === 'answers') response.writeHead(404).end();
    if (kind === 'resets') request.destroy();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/v1/backup`);
}

test.each([
  ['silent resets answers', [2, 0, 1]],
  ['answers silent', [0, 1]],
  ['resets resets', [0, 1]],
])('the endpoints "%s" are tried in the order %j', async (kinds, order) => {
  const urls = await Promise.all(kinds.split(' ').map((kind) => endpoint(kind)));
  expect((await answeringFirst(urls, createSecureContext())).map((url) => urls.indexOf(url))).toEqual(order);
});
