import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { bodyProgressBytes, timeOutStalledBodies } from '../../src/http/body-timeout.ts';

test('a body may take many timeouts while it advances, but not while it trickles', async () => {
  const errors: unknown[] = [];
  const server = createServer({ requestTimeout: 0 }).listen(0, '127.0.0.1');
  server.on('clientError', ({ code }: NodeJS.ErrnoException) => errors.push(code));
  timeOutStalledBodies(server, 10_000);
  await once(server, 'listening');
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  onTestFinished(() => {
    vi.useRealTimers();
    socket.destroy();
    server.close().closeAllConnections();
  });
  socket.write('POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n');
  const [request] = (await once(server, 'request')) as [IncomingMessage];
  const send = async (bytes: number): Promise<void> => {
    socket.write(Buffer.alloc(bytes));
    while (request.socket.bytesRead < socket.bytesWritten) await once(request, 'data');
    vi.advanceTimersByTime(6000);
  };
  for (let i = 0; i < 5; i++) await send(bodyProgressBytes);
  expect(errors).toEqual([]);
  await send(100);
  expect(errors).toEqual(['ERR_HTTP_REQUEST_TIMEOUT']);
});
