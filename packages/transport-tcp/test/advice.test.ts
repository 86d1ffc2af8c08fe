import { dial, fakeEnds, recorder, say, urlOf } from '@quorate/link-testing';
import { frameKinds } from '@quorate/links';
import { expect, test } from 'vitest';
import { encodeFrames } from '../src/frame-batch.ts';
import type { Socket } from '../src/network.ts';
import { tcpTransportOn } from '../src/tcp-transport.ts';
import { FakeNetwork } from './fake-network.ts';

// Each test provokes an error, removes its cause as the message advises, and gets a link.

const { start } = fakeEnds(() => new FakeNetwork(), tcpTransportOn);
const deaf = { opened() {}, data() {}, written() {}, closed() {} };

test.each([
  [/^E_PEER_URL: .*allowed=tcp:\/\/host:port\)\. Correct it/u, '10.0.0.1'],
  [/^E_UNREACHABLE: .*correct the address/u, urlOf(7)],
])('%s', (text, wrong) => {
  const network = new FakeNetwork();
  start(network, recorder(1));
  const two = start(network, recorder(2));
  two.transport.setPeers([{ id: 1, urls: [wrong] }]);
  network.host.pass(500);
  expect(two.seen.troubles[0]).toMatch(text);
  dial(two, 1);
  network.host.pass(5000);
  expect(two.seen.calls).toEqual(['up 1']);
});

/** Starts something at the address of member 1, and returns how to stop it. */
type Occupant = (network: FakeNetwork) => () => void;

function program(answer: (socket: Socket, network: FakeNetwork) => void): Occupant {
  return (network) => {
    let stop: (() => void) | undefined;
    network.listen(
      { host: '10.0.0.1', port: 2380 },
      (socket) => ({ ...deaf, data: () => answer(socket, network) }),
      (listener) => {
        if ('close' in listener) stop = () => listener.close(() => {});
      },
    );
    return () => stop?.();
  };
}

const otherMember: Occupant = (network) => {
  const { transport } = start(network, recorder(3), { listen: [urlOf(1)] });
  return () => transport.close(() => {});
};
const noText = { kind: frameKinds.refusal, chunks: [Uint8Array.of(0xff)], length: 1 };

test.each<[RegExp, Occupant]>([
  [/^E_UNREACHABLE: .*Start the member there/u, () => () => {}],
  [/^E_PEER_ID: .*Start each member at the URL that the others have for it/u, otherMember],
  [/^E_HANDSHAKE_TIMEOUT: .*Check that a member is at the other end/u, program(() => {})],
  [/^E_PROTO_MAGIC: .*Check the address/u, program((socket) => socket.write([Buffer.from('HTTP/1.1 400 Bad Request\r\n')]))],
  [/^E_VERSION: .*Upgrade the older member/u, program((socket) => socket.write([Uint8Array.of(0x51, 0x72, 0, 4, 0, 0)]))],
  [
    /^E_FRAME_KIND: .*Upgrade the older member/u,
    program((socket, { host }) => socket.write(encodeFrames([{ ...noText, kind: 99 as never }], host))),
  ],
  [/^E_CONNECTION: closed before the link was up/u, program((socket) => socket.destroy())],
  [/^E_UNREADABLE: /u, program((socket, { host }) => socket.write(encodeFrames([noText], host)))],
])('%s: ends when the member listens at its address', (text, occupy) => {
  const network = new FakeNetwork();
  const leave = occupy(network);
  const two = start(network, recorder(2), { connectTimeoutMs: 400 });
  dial(two, 1);
  network.host.pass(1000);
  expect(two.seen.troubles[0]).toMatch(text);
  leave();
  network.host.run();
  start(network, recorder(1));
  network.host.pass(5000);
  expect(two.seen.calls).toEqual(['up 1']);
});

test('E_FRAME_SIZE: the frame arrives once both members have the same limit', () => {
  const network = new FakeNetwork();
  const two = start(network, recorder(2), { maxFrameBytes: 16_384 });
  dial(two, 1);
  const receiveWith = (maxFrameBytes: number) => {
    const one = start(network, recorder(1), { maxFrameBytes });
    network.host.pass(5000);
    say(two, 1, 'x'.repeat(16_384));
    network.host.run();
    one.transport.close(() => {});
    network.host.run();
    return one.seen;
  };
  expect(receiveWith(8192).troubles[0]).toMatch(/^E_FRAME_SIZE: .*the same maxFrameBytes/u);
  expect(receiveWith(16_384).frames).toHaveLength(1);
});

test('E_FRAME_SIZE: a sender with too low a limit says so and reconnects, instead of throwing', () => {
  const network = new FakeNetwork();
  const one = start(network, recorder(1), { maxFrameBytes: 16_384 });
  const two = start(network, recorder(2), { maxFrameBytes: 8192 });
  dial(two, 1);
  for (const bytes of [8193, 8192]) {
    network.host.pass(5000);
    say(two, 1, 'x'.repeat(bytes));
    network.host.run();
  }
  expect(two.seen.troubles[0]).toMatch(/^E_FRAME_SIZE: .*got=8193/u);
  expect(one.seen.frames).toHaveLength(1);
});

test('E_TOO_MANY_CONNECTIONS: all get a link once maxInbound is raised', () => {
  const network = new FakeNetwork();
  for (const id of [2, 3, 4]) dial(start(network, recorder(id)), 1);
  const tight = start(network, recorder(1), { maxInbound: 2 });
  network.host.pass(1000);
  expect(tight.seen.troubles[0]).toMatch(/^E_TOO_MANY_CONNECTIONS: .*raise the transport's maxInbound option/u);
  tight.transport.close(() => {});
  network.host.run();
  const { seen } = start(network, recorder(1), { maxInbound: 3 });
  network.host.pass(5000);
  expect(seen.calls.toSorted()).toEqual(['up 2', 'up 3', 'up 4']);
});
