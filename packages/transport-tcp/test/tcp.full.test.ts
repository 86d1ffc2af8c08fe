import dns from 'node:dns';
import { connect, type Socket } from 'node:net';
import { liveEnds, recorder, say, stillWorks, testLiveEnds, until } from '@quorate/link-testing';
import { afterEach, expect, test, vi } from 'vitest';
import { tcpTransport } from '../src/index.ts';
import { nodeNetwork } from '../src/node-network.ts';
import { tcpTransportOn } from '../src/tcp-transport.ts';

const ends = liveEnds(tcpTransport);
const { start, pair } = ends;
const sockets: Socket[] = [];

afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
});

testLiveEnds(tcpTransport, ends, {
  openNamed: (options, resolve) => tcpTransportOn({ ...nodeNetwork(), resolve }, options),
  refused: /^E_UNREACHABLE: .*\(ECONNREFUSED\)\. Start the member there, or correct the address\..*127\.0\.0\.1/,
});

/** Connects to a member's port and sends bytes that are no hello; `gone` resolves once the member has closed the connection. */
function unknownPeer(url: string, bytes: Uint8Array | string): { socket: Socket; gone: Promise<void> } {
  const socket = connect(Number(url.split(':').at(-1)), '127.0.0.1', () => void socket.write(bytes));
  sockets.push(socket);
  socket.on('error', () => {}).resume();
  return { socket, gone: new Promise((resolve) => socket.once('close', () => resolve())) };
}

test('carries a frame of the largest size, and frames while bulk waits', async () => {
  const [one, two] = await pair({ maxFrameBytes: 1_048_576, queueBytes: 32 * 1_048_576 });
  const link = two.seen.links.get(1) ?? 0;
  const bulk = new Uint8Array(1_048_576).fill(3);
  for (let i = 0; i < 20; i++) two.transport.send(link, 'bulk', [bulk]);
  two.transport.flush();
  expect(two.transport.queuedBytes(link)).toBeGreaterThan(1_048_576);
  say(two, 1, 'heartbeat', 'control');
  await until(() => one.seen.frames.length === 21);
  expect(one.seen.calls.indexOf('frame heartbeat')).toBeLessThan(20);
  expect(one.seen.frames.filter((frame) => frame.length === bulk.length)).toHaveLength(20);
});

test('frees the chunks that were copied into a frame, and none that a frame still uses', async () => {
  const network = nodeNetwork();
  const chunks: Uint8Array[] = [];
  const dial: typeof network.dial = (address, handlers) =>
    network.dial(address, {
      opened: () => handlers.opened(),
      written: () => handlers.written(),
      closed: (error) => handlers.closed(error),
      data(chunk) {
        chunks.push(chunk);
        handlers.data(chunk);
      },
    });
  const one = await start(recorder(1));
  // A recorder would copy the frames at once.
  const frames: Uint8Array[] = [];
  const keeper = { ...recorder(2), frame: (_link: number, frame: Uint8Array) => void frames.push(frame) };
  const two = await start(keeper, { listen: [] }, (options) => tcpTransportOn({ ...network, dial }, options));
  two.transport.setPeers([{ id: 1, urls: [one.url] }]);
  await until(() => one.seen.links.has(2));
  const sent = [10, 300_000, 20_000, 20, 200_000, 30].map((bytes, i) => Buffer.alloc(bytes, i + 1));
  for (const frame of sent) one.transport.send(one.seen.links.get(2) ?? 0, 'log', [frame]);
  one.transport.flush();
  await until(() => frames.length === sent.length);
  expect(frames.map((frame, i) => sent[i]?.equals(frame))).toEqual(sent.map(() => true));
  expect(chunks.some((chunk) => chunk.length === 0)).toBe(true);
});

test('listens on IPv6', async () => {
  const one = await start(recorder(1), { listen: ['tcp://[::1]:0'] });
  expect(one.url).toMatch(/^tcp:\/\/\[::1\]:\d+$/);
  const two = await start(recorder(2), { listen: [] });
  two.transport.setPeers([{ id: 1, urls: [one.url] }]);
  await until(() => one.seen.links.has(2));
});

test('finds a peer by a name of which one address refuses', async () => {
  const one = await start(recorder(1));
  const found = ['127.0.0.2', '::1', '127.0.0.1'].map((address) => ({ address, family: address === '::1' ? 6 : 4 }));
  const lookup = vi
    .spyOn(dns, 'lookup')
    .mockImplementation(
      ((_host: string, _options: object, done: (...result: unknown[]) => void) =>
        void setImmediate(done, null, found)) as unknown as typeof dns.lookup,
    );
  const two = await start(recorder(2), { listen: [] });
  two.transport.setPeers([{ id: 1, urls: [one.url.replace('127.0.0.1', 'member.test')] }]);
  await until(() => one.seen.links.has(2));
  expect(lookup).toHaveBeenCalledWith('member.test', expect.anything(), expect.anything());
  expect(two.seen.troubles).toEqual([]);
  lookup.mockRestore();
});

test('does not take one member for another', async () => {
  const one = await start(recorder(1));
  const two = await start(recorder(2), { listen: [] });
  two.transport.setPeers([{ id: 3, urls: [one.url] }]);
  await until(() => two.seen.troubles.length > 0);
  expect(two.seen.troubles[0]).toMatch(/^E_PEER_ID: .*got=1, allowed=3/);
});

const header = (bytes: readonly number[]): Uint8Array => Uint8Array.from([0x51, 0x72, 1, 4, ...bytes]);

test.each([
  ['an HTTP request', 'GET / HTTP/1.1\r\n\r\n', /^E_PROTO_MAGIC: .*HTTP/],
  ['an HTTP/2 preface', 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', /^E_PROTO_MAGIC: .*HTTP/],
  ['a TLS hello', Uint8Array.of(0x16, 3, 1, 0, 200, 1, 0, 0, 196, 3, 3), /^E_PROTO_MAGIC: .*TLS/],
  ['a ZeroMQ greeting', Uint8Array.of(0xff, 0, 0, 0, 0, 0, 0, 0, 1, 0x7f), /^E_PROTO_MAGIC: .*ZeroMQ.*same transport/],
  ['random bytes', Uint8Array.of(9, 8, 7, 6, 5), /^E_PROTO_MAGIC: .*got=09 08 07 06/],
  ['a frame of length 0', header([0, 0, 0, 0, 0, 0, 0, 0]), /^E_FRAME_SIZE: .*got=0, allowed=1 to 65536\)\. Check/],
  [
    'a frame of length 2^31',
    header([0, 0, 0, 128, 0, 0, 0, 0]),
    /^E_FRAME_SIZE: .*got=2147483648, .*\)\. Check which program is at/,
  ],
  ['a frame of length 2^32 − 1', header([255, 255, 255, 255, 0, 0, 0, 0]), /^E_FRAME_SIZE: .*got=4294967295/],
  ['a wrong checksum', header([1, 0, 0, 0, 0, 0, 0, 0, 65]), /^E_FRAME_CRC/],
  ['a newer wire version', Uint8Array.of(0x51, 0x72, 2, 4, 0, 0), /^E_VERSION: .*got=2, allowed=1/],
])('closes a connection that sends %s, names it, and goes on', async (_name, bytes, expected) => {
  const [one, two] = await pair();
  await unknownPeer(one.url, bytes).gone;
  await until(() => one.seen.troubles.length === 1);
  expect(one.seen.troubles[0]).toMatch(expected);
  await stillWorks(one, two);
});

test('names a connection that ends within a frame', async () => {
  const [one, two] = await pair();
  const { socket } = unknownPeer(one.url, header([9, 0, 0, 0, 0, 0, 0, 0, 1]));
  socket.once('connect', () => void socket.end());
  await until(() => one.seen.troubles.length === 1);
  expect(one.seen.troubles[0]).toMatch(/^E_FRAME_EOF: .*got=13, announced=21/);
  await stillWorks(one, two);
});

test('gives silent connections a deadline, and admits members meanwhile', async () => {
  const one = await start(recorder(1), { listen: ['tcp://127.0.0.1:0'], connectTimeoutMs: 300, maxInbound: 50 });
  const silent = Array.from({ length: 60 }, () => unknownPeer(one.url, ''));
  const two = await start(recorder(2), { listen: [] });
  two.transport.setPeers([{ id: 1, urls: [one.url] }]);
  await until(() => one.seen.links.has(2));
  await Promise.all(silent.map(({ gone }) => gone));
  await stillWorks(one, two);
  expect(one.seen.troubles.some((text) => text.startsWith('E_TOO_MANY_CONNECTIONS'))).toBe(true);
  expect(one.seen.troubles.some((text) => /^E_HANDSHAKE_TIMEOUT: .+\. Check that a member/u.test(text))).toBe(true);
});
