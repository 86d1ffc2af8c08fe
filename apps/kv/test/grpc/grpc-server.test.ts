import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { nodeHost } from '@quorate/server';
import { expect, onTestFinished, test } from 'vitest';
import { forbiddenOrigin } from '../../src/api/etcd-errors.ts';
import { GrpcServer, type Http2ServerName } from '../../src/grpc/grpc-server.ts';
import type { RpcStream } from '../../src/grpc/rpc-server.ts';
import { Code } from '../../src/grpc/rpc-status.ts';
import { frame, GrpcClient } from '../fixtures/grpc-client.ts';
import { http2Servers, startTestServer } from '../fixtures/test-server.ts';

async function clientOf(server: GrpcServer, name: Http2ServerName): Promise<GrpcClient> {
  const port = createServer((socket) => server.adopt(socket, name)).listen(0, '127.0.0.1');
  await once(port, 'listening');
  const client = new GrpcClient(`127.0.0.1:${(port.address() as AddressInfo).port}`);
  onTestFinished(() => {
    client.close();
    server.destroy();
    port.close();
  });
  return client;
}

// The servers differ in the limit on headers that they announce.
test.each([
  [undefined, true],
  ['node', false],
] as const)('the option http2Server %s chooses the server', async (http2Server, isOwn) => {
  const server = await startTestServer({ http2Server });
  const client = new GrpcClient(server.endpoint);
  await client.call('/grpc.health.v1.Health/Check', new Uint8Array(0));
  const announced = client.session.remoteSettings.maxHeaderListSize;
  client.close();
  await server.close(0);
  expect(announced === 65_536).toBe(isOwn);
});

test.each(http2Servers)('a paused stream applies backpressure, and then gets all messages (%s server)', async (name) => {
  // What waits at a paused stream counts as incomplete: a window of 1 MiB, in a buffer of up to twice that size.
  const limits = { maxMessageBytes: 1 << 20, maxConcurrentCalls: 10, maxIncompleteBytes: 3 << 20, maxUnreadBytes: 1 << 20 };
  const server = new GrpcServer({ host: nodeHost(), limits });
  const messages = Array.from({ length: 120 }, (_, i) => Buffer.alloc([0, 3, 100_001][i % 3] ?? 0, `message ${i}`));
  const received: Buffer[] = [];
  let paused: RpcStream | undefined;
  server.start({
    refuse: () => undefined,
    isStream: (path) => path === '/stream',
    handle: (calls) => server.complete(calls),
    open(stream) {
      paused = stream;
      stream.pause();
      stream.listen({ message: (bytes) => received.push(Buffer.from(bytes.subarray(1))), halfClosed: () => stream.end() });
    },
  });
  const client = await clientOf(server, name);
  const answer = client.send('/stream', [Buffer.concat(messages.map((message) => frame(message)))]);
  await expect.poll(() => client.session.socket.bytesWritten).toBeGreaterThan(1_000_000);
  for (let i = 0; i < 5; i++) expect((await client.call('/unary', new Uint8Array(0))).code).toBe(0);
  expect([received.length, client.session.socket.bytesWritten < 1_500_000]).toEqual([0, true]);
  paused?.resume();
  expect((await answer).code).toBe(0);
  expect(received.map((message, i) => messages[i]?.equals(message))).toEqual(messages.map(() => true));
});

test.each(http2Servers)('the total input buffered by paused streams is limited (%s server)', async (name) => {
  const limits = { maxMessageBytes: 1 << 20, maxConcurrentCalls: 10, maxIncompleteBytes: 1 << 20, maxUnreadBytes: 1 << 20 };
  const server = new GrpcServer({ host: nodeHost(), limits });
  server.start({ refuse: () => undefined, isStream: () => true, handle: () => undefined, open: (stream) => stream.pause() });
  const client = await clientOf(server, name);
  // Each stream stays within its window and within the limit, and only two of them fit into the limit together.
  const codes: number[] = [];
  for (let i = 0; i < 6; i++)
    void client.open('/stream', [frame(Buffer.alloc(400_000))]).answer.then(({ code }) => codes.push(code));
  await expect.poll(() => codes.length).toBeGreaterThanOrEqual(4);
  expect(new Set(codes)).toEqual(new Set([Code.resourceExhausted]));
});

// curl reports a failure, and drops the response, if its stream is reset before it has sent the body.
test.each(http2Servers)('a request that announces its length is refused only after its body (%s server)', async (name) => {
  const limits = { maxMessageBytes: 1 << 20, maxConcurrentCalls: 10, maxIncompleteBytes: 1 << 20, maxUnreadBytes: 1 << 20 };
  const server = new GrpcServer({ host: nodeHost(), limits });
  server.start({ refuse: () => forbiddenOrigin, isStream: () => false, handle: () => undefined, open: () => undefined });
  const client = await clientOf(server, name);
  for (const [type, expected] of [
    ['application/grpc', { 'grpc-status': '7' }],
    ['text/plain', { ':status': 415 }],
  ] as const) {
    const stream = client.session.request({ ':method': 'POST', ':path': '/put', 'content-type': type, 'content-length': 5 });
    let isAnswered = false;
    const response = once(stream, 'response').finally(() => (isAnswered = true));
    // This later call announces no length, so it is refused at once.
    expect((await client.open('/put', []).answer).code).toBe(7);
    expect(isAnswered).toBe(false);
    stream.end(frame(Buffer.alloc(0)));
    expect((await response)[0]).toMatchObject(expected);
  }
});
