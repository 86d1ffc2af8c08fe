import { decodeText, encodeText, type LinkId, type Transport, type TransportHandlers } from '@quorate/interface';
import { expect, test } from 'vitest';
import { memoryNetwork, type MemoryNetwork, type MemoryNetworkOptions } from '../src/index.ts';
import { turns } from './fixtures/turns.ts';

// Tests of this network's own features; conformance.test.ts covers its promises as a transport.

interface End extends TransportHandlers {
  readonly transport: Transport;
  readonly calls: string[];
  readonly frames: Uint8Array[];
  link: LinkId;
  /** The answer to the hello of a peer. */
  refusal: string | undefined;
}

function endAt(network: MemoryNetwork, self: number, queueBytes?: number): End {
  const calls: string[] = [];
  const end: End = {
    transport: network.transport(`memory://${self}`, { queueBytes }),
    calls,
    frames: [],
    link: 0,
    refusal: undefined,
    self,
    hello: encodeText(`${self}`),
    admit: (hello) =>
      end.refusal === undefined ? { peer: Number(decodeText(hello)), kind: 'member', incarnation: 1 } : { refuse: end.refusal },
    linkUp(peer, link) {
      end.link = link;
      calls.push(`up ${peer}`);
    },
    linkDown: (peer, _link, reason) => void calls.push(`down ${peer} ${reason}`),
    frame: (_link, frame) => void end.frames.push(frame),
    drained: () => void calls.push('drained'),
    trouble: (_peer, text) => void calls.push(text),
  };
  end.transport.start(end, () => undefined);
  return end;
}

function pair(options: Partial<MemoryNetworkOptions> = {}): {
  readonly network: MemoryNetwork;
  readonly run: () => void;
  readonly one: End;
  readonly two: End;
} {
  const host = turns();
  const network = memoryNetwork({ host, ...options });
  const one = endAt(network, 1);
  const two = endAt(network, 2);
  two.transport.setPeers([{ id: 1, urls: ['memory://1'] }]);
  return { network, run: () => host.run(), one, two };
}

test.each(['reference', 'serialised'] as const)('delivers by reference or by copy, according to the mode: %s', (mode) => {
  const { run, one, two } = pair({ mode });
  run();
  const sent = Uint8Array.of(1, 2, 3);
  one.transport.send(one.link, 'log', [sent]);
  one.transport.flush();
  run();
  expect(two.frames).toEqual([sent]);
  expect(two.frames[0] === sent).toBe(mode === 'reference');
});

test('keeps two ends apart while the network is cut, and loses frames in flight', () => {
  const { network, run, one, two } = pair();
  run();
  one.transport.send(one.link, 'log', [encodeText('lost')]);
  one.transport.flush();
  network.cut('memory://2', 'memory://1');
  run();
  expect(one.calls).toEqual(['up 2', 'down 2 the network is cut']);
  expect(two.calls).toEqual(['up 1', 'down 1 the network is cut']);
  expect(two.frames).toEqual([]);
  network.heal('memory://1', 'memory://2');
  run();
  expect(two.calls.at(-1)).toBe('up 1');
});

test('names the other end in a refusal, and asks again once anything changed', () => {
  const { network, run, one, two } = pair();
  one.refusal = 'E_CLUSTER_ID: another cluster';
  run();
  run();
  expect(one.calls).toEqual(['E_CLUSTER_ID: another cluster [memory://2]']);
  expect(two.calls).toEqual(['E_CLUSTER_ID: another cluster [memory://1]']);
  one.refusal = undefined;
  network.heal('memory://1', 'memory://2');
  run();
  expect(two.calls.at(-1)).toBe('up 1');
});

test('E_ADDRESS_IN_USE: the other end is closed first', () => {
  const { network, run, one } = pair();
  let text: string | undefined;
  network.transport('memory://1').start(one, (failed) => (text = failed?.text));
  run();
  expect(text).toMatch(/^E_ADDRESS_IN_USE: .*Close it first/u);
  one.transport.close(() => undefined);
  run();
  const next = endAt(network, 1);
  run();
  expect(next.calls).toEqual(['up 2']);
});

test('a transport is started only once', () => {
  const end = endAt(memoryNetwork({ host: { endOfTurn: () => undefined } }), 1);
  end.transport.close(() => undefined);
  expect(() => end.transport.start(end, () => undefined)).toThrow(/^E_USAGE: this transport has been used/u);
});

test('a transport may have its own limit for what it queues', () => {
  const host = turns();
  const network = memoryNetwork({ host, queueBytes: 10 });
  const [one, two] = [endAt(network, 1, 100), endAt(network, 2)];
  two.transport.setPeers([{ id: 1, urls: ['memory://1'] }]);
  host.run();
  expect([one, two].map(({ transport, link }) => transport.send(link, 'log', [new Uint8Array(50)]))).toEqual([true, false]);
});
