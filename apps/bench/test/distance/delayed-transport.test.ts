import type { Transport, TransportHandlers } from '@quorate/interface';
import { expect, it, vi } from 'vitest';
import { delayedTransport } from '../../src/systems/distance/delayed-transport.ts';

const roundTripsMs: Readonly<Record<string, number>> = { near: 0, far: 40 };

/** A delayed transport with links 1 and 2 to the peers 1 (near) and 2 (far). What it sends comes back on the same link. */
function looped(ends: 'both' | 'this') {
  const events: string[] = [];
  const times = new Map<string, number>();
  const note = (event: string): void => {
    events.push(event);
    times.set(event, performance.now());
  };
  let network: TransportHandlers | undefined;
  const inner: Transport = {
    delivery: 'fifo',
    start: (handlers) => void (network = handlers),
    setPeers: () => undefined,
    send: (link, _lane, chunks) => {
      network?.frame(link, Buffer.concat(chunks));
      return true;
    },
    flush: () => undefined,
    queuedBytes: () => 0,
    closeLink: (link, reason) => network?.linkDown(link, link, reason),
    close: (done) => done(),
  };
  const transport = delayedTransport(inner, { roundTripMs: (url) => roundTripsMs[url] ?? Number.NaN, ends });
  const handlers: TransportHandlers = {
    hello: new Uint8Array(0),
    self: 3,
    admit: () => ({ refuse: '' }),
    linkUp: (_peer, link) => note(`up ${link}`),
    linkDown: (_peer, link) => note(`down ${link}`),
    unreachable: (peer) => note(`unreachable ${peer}`),
    frame: (link, frame) => note(`${Buffer.from(frame).toString()} ${link}`),
    drained: () => undefined,
    trouble: () => undefined,
  };
  transport.start(handlers, () => undefined);
  transport.setPeers(Object.keys(roundTripsMs).map((url, i) => ({ id: i + 1, urls: [url] })));
  const beganMs = performance.now();
  for (const link of [1, 2]) network?.linkUp(link, link, 'member');
  return {
    transport,
    network: network as TransportHandlers,
    events,
    send: (link: number, text: string) => transport.send(link, 'log', [Buffer.from(text)]),
    msUntil: async (event: string) => {
      await vi.waitFor(() => expect(events).toContain(event), { interval: 5 });
      return (times.get(event) ?? 0) - beganMs;
    },
  };
}

it.each([
  ['both', 19],
  ['this', 39],
] as const)('holds only the frames of the distant peer, in order, if %s ends are delayed', async (ends, leastMs) => {
  const { send, events, msUntil } = looped(ends);
  send(2, 'a');
  send(2, 'b');
  send(1, 'c');
  expect(events).toContain('c 1');
  expect(await msUntil('a 2')).toBeGreaterThan(leastMs);
  await msUntil('b 2');
  expect(events.filter((event) => event.endsWith('2'))).toEqual(['up 2', 'a 2', 'b 2']);
});

it('delivers the last frames of a peer that died, then the end of its link, and a failed dial a round trip later', async () => {
  const { send, network, events, msUntil } = looped('both');
  send(2, 'last');
  network.linkDown(2, 2, 'reset');
  network.unreachable?.(2);
  expect(await msUntil('unreachable 2')).toBeGreaterThan(59);
  expect(events).toEqual(['up 1', 'up 2', 'last 2', 'down 2', 'unreachable 2']);
});

it('drops the held frames of a link that its owner closes', async () => {
  const { send, transport, events, msUntil } = looped('both');
  send(2, 'late');
  const before = [...events];
  transport.closeLink(2, 'unwanted');
  await msUntil('down 2');
  expect(events.slice(before.length)).not.toContain('late 2');
});
