import { createHook } from 'node:async_hooks';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeNetwork } from '../src/node-network.ts';

/** Returns a connection whose first write the kernel has accepted at once. The other end does not read yet. */
async function connected() {
  const server = createServer({ pauseOnConnect: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const handlers = {
    opened: vi.fn<() => void>(),
    data: vi.fn<() => void>(),
    written: vi.fn<() => void>(),
    closed: vi.fn<() => void>(),
  };
  const socket = nodeNetwork().dial({ host: '127.0.0.1', port: (server.address() as AddressInfo).port }, handlers);
  const [other] = (await once(server, 'connection')) as [Socket];
  onTestFinished(() => (other.destroy(), socket.destroy(), void server.close()));
  const untilCalled = (name: keyof typeof handlers) =>
    vi.waitFor(() => expect(handlers[name]).toHaveBeenCalled(), { interval: 1 });
  await untilCalled('opened');
  socket.write([Uint8Array.of(1)], true);
  await untilCalled('written');
  handlers.written.mockClear();
  return { socket, other, untilCalled };
}

test('a write that the kernel accepts at once costs no tick, unless it is awaited', async () => {
  const { socket, untilCalled } = await connected();
  const created: string[] = [];
  const hook = createHook({ init: (_id, type) => void created.push(type) }).enable();
  socket.write([Uint8Array.of(2)], false);
  hook.disable();
  expect(created).not.toContain('TickObject');
  socket.write([Uint8Array.of(3)], true);
  await untilCalled('written');
});

test('the first write that blocks is reported once the other end reads', async () => {
  const { socket, other, untilCalled } = await connected();
  const chunk = new Uint8Array(2 ** 20);
  while (socket.pendingBytes() === 0) socket.write([chunk], false);
  other.resume();
  await untilCalled('written');
  expect(socket.pendingBytes()).toBe(0);
});
