import { once } from 'node:events';
import { connect, Server } from 'node:net';
import { liveEnds, recorder, stillWorks, until } from '@quorate/link-testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Dealer } from 'zeromq';
import { zeromqTransport } from '../src/index.ts';

const { start } = liveEnds(zeromqTransport);

// The limit and the loopback interface are shared with other tests, so the answers of the system are imitated.
test.each([
  ['accept', 'EMFILE', /^E_CONNECTION: .*Raise the limit of open files/u],
  ['relay', 'EADDRNOTAVAIL', /^E_CONNECTION: .*\(EADDRNOTAVAIL\).*that 127\.0\.0\.1 is up/u],
  ['relay', 'EMFILE', /^E_CONNECTION: .*Check the limit of open files/u],
])('a port that cannot %s gives a link once the cause of %s is gone', async (step, code, text) => {
  const failed = Object.assign(new Error(code), { code });
  const listen = vi.spyOn(Server.prototype, 'listen');
  onTestFinished(() => listen.mockRestore());
  const one = await start(recorder(1));
  const port = listen.mock.contexts.at(-1) as Server;
  const two = await start(recorder(2), { reconnectMaxMs: 50 });
  listen.mockImplementation(function (this: Server) {
    setImmediate(() => this.emit('error', failed));
    return this;
  });
  if (step === 'accept') port.emit('error', failed);
  two.transport.setPeers([{ id: 1, urls: [one.url] }]);
  await until(() => one.seen.troubles.length > 0);
  expect(one.seen.troubles[0]).toMatch(text);
  listen.mockRestore();
  await until(() => one.seen.links.has(2) && two.seen.links.has(1));
  await stillWorks(one, two);
});

test('E_PROTO_MAGIC: a member that dials another ZeroMQ program links once the address is corrected', async () => {
  const other = new Dealer({ linger: 0 });
  onTestFinished(() => other.close());
  await other.bind('tcp://127.0.0.1:*');
  const [one, two] = [await start(recorder(1)), await start(recorder(2), { reconnectMaxMs: 50 })];
  two.transport.setPeers([{ id: 1, urls: [other.lastEndpoint ?? ''] }]);
  await other.receive();
  await other.send('something else');
  await until(() => two.seen.troubles.length > 0);
  expect(two.seen.troubles[0]).toMatch(/^E_PROTO_MAGIC: .*Check the address and the port/u);
  two.transport.setPeers([{ id: 1, urls: [one.url] }]);
  await until(() => one.seen.links.has(2) && two.seen.links.has(1));
  await stillWorks(one, two);
});

test('E_TOO_MANY_CONNECTIONS names the host of the program, and ends with its connections', async () => {
  const one = await start(recorder(1), { connectTimeoutMs: 60_000 });
  const sockets = Array.from({ length: 129 }, () => connect(Number(new URL(one.url).port), '127.0.0.1').resume());
  const closed = Promise.all(sockets.map((socket) => once(socket, 'close')));
  await until(() => one.seen.troubles.length > 0);
  expect(one.seen.troubles[0]).toMatch(/^E_TOO_MANY_CONNECTIONS: .*Find the program that opens them\. \(from 127\.0\.0\.1\)/u);
  for (const socket of sockets) socket.end();
  await closed;
  const two = await start(recorder(2));
  two.transport.setPeers([{ id: 1, urls: [one.url] }]);
  await until(() => one.seen.links.has(2) && two.seen.links.has(1));
  await stillWorks(one, two);
  expect(one.seen.troubles).toHaveLength(1);
});
