import type { Host } from '@quorate/interface';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { channels } from '../../src/network/node-network.ts';
import { packetBytes } from '../../src/network/send-queues.ts';
import { encodeOpening, packetHead, recordKinds } from '../../src/network/wire-format.ts';
import { BareNode, BareWorld, Recorder, urlOf } from './bare-nodes.ts';

const both = [1, 2];
const byte = Uint8Array.of(1);

/** Two nodes that are up, with one linked group. */
function pair(options: { peerQueueBytes?: number } = {}, wrap?: (host: Host) => Host) {
  const world = new BareWorld();
  const [one, two] = [world.node(1, options, wrap).start(both), world.node(2, options).start(both)];
  const [a, b] = [one.replica(1, both), two.replica(1, both)];
  world.advance(2000);
  expect([a.calls, b.calls]).toEqual([['up 12'], ['up 11']]);
  return { world, one, two, a, b };
}

describe('admission', () => {
  test('nothing of a group passes until the directory has reported its link at both ends', () => {
    const world = new BareWorld();
    const [one, two] = [world.node(1).start(both), world.node(2).start(both)];
    two.admits = false;
    const [a, b] = [one.replica(1, both), two.replica(1, both)];
    world.advance(10_000);
    expect([one.directory.calls, a.calls, b.calls, [...two.marks]]).toEqual([['up 2'], [], [], []]);
    expect([one.network.isUp(2), two.network.isUp(1), one.network.send(2, channels.calls, 'log', [byte])]).toEqual([
      false,
      false,
      false,
    ]);
    two.admit();
    world.advance(10);
    expect([a.calls, b.calls, one.network.isUp(2)]).toEqual([['up 12'], ['up 11'], true]);
  });

  test('groups go on while the directory reopens its link, but not if that link stays down', () => {
    const { world, one, two, a, b } = pair();
    for (let round = 0; round < 20; round++) {
      one.directory.transport.closeLink(one.directory.links.get(2) ?? 0, 'another leader');
      a.send(12, byte);
      world.advance(300);
    }
    expect([a.calls, b.frames.length, two.directory.calls.length]).toEqual([['up 12'], 20, 41]);
    one.admits = false;
    one.directory.transport.closeLink(one.directory.links.get(2) ?? 0, 'another leader');
    world.advance(4000);
    expect([a.calls[1], one.network.isUp(2), two.network.isUp(1)]).toEqual(['down 12 E_HANDSHAKE_TIMEOUT', false, false]);
  });

  test('every packet carries the durability mark, and a superseded process loses its connection', () => {
    const { world, one, two, a, b } = pair();
    one.journal.sequence = 2 ** 40;
    a.send(12, byte);
    world.advance(2);
    expect(two.marks).toContain(`1:${2 ** 40}`);
    two.distrusts = true;
    a.send(12, byte);
    world.advance(2);
    expect([b.frames.length, b.calls[1]]).toEqual([1, 'down 11 E_DUP_NODE']);
  });

  test('a link is accepted only from the node that is named for the member', () => {
    const { world, one, two } = pair();
    let named = 3;
    const acceptor = one.replica(2, [], () => named);
    const dialler = two.replica(2, both);
    world.advance(1000);
    expect([acceptor.calls, new Set(dialler.calls)]).toEqual([[], new Set(['unreachable 21'])]);
    named = 2;
    world.advance(3000);
    expect(acceptor.calls).toEqual(['up 22']);
  });

  test('a missing replica is unreachable, is dialled rarely, and is linked as soon as it starts', () => {
    const { world, one, two } = pair();
    const waiting = one.replica(2, both);
    world.advance(5);
    expect(waiting.calls).toEqual(['unreachable 22']);
    world.advance(60_000);
    expect(new Set(waiting.calls)).toEqual(new Set(['unreachable 22']));
    world.advance(90_000);
    expect(waiting.calls.filter((call) => call.startsWith('trouble'))).toEqual(['trouble E_NO_GROUP']);
    expect(waiting.calls.length).toBeLessThan(25);
    two.replica(2, both);
    world.advance(5);
    expect(waiting.calls.at(-1)).toBe('up 22');
  });
});

describe('queues', () => {
  test('the small frames of a turn share one packet, and do not hold on to it', () => {
    const { world, one, two } = pair();
    const groups = Array.from({ length: 50 }, (_, i) => [one.replica(i + 2, both), two.replica(i + 2, both)] as const);
    world.advance(10);
    one.sent.length = 0;
    for (const [from, to] of groups) from.send(to.self, new Uint8Array(100).fill(to.self));
    world.advance(2);
    expect(one.sent.filter(({ length }) => length > 10)).toHaveLength(1);
    for (const [, to] of groups) {
      expect(to.frames).toEqual([new Uint8Array(100).fill(to.self)]);
      expect(to.frames[0]?.buffer.byteLength).toBe(100);
    }
  });

  test.each([packetBytes - 1, packetBytes, packetBytes + 1, 3 * packetBytes])('frames of %i bytes arrive whole', (size) => {
    const { world, one, two, a, b } = pair();
    const frame = Buffer.alloc(size, '0123456789abc');
    const chunks = [frame.subarray(0, 5), frame.subarray(5, 200_000), new Uint8Array(0), frame.subarray(200_000)];
    two.network.listen(channels.calls, (_from, bytes) => b.frames.push(bytes) > 0);
    for (const lane of ['log', 'bulk'] as const) a.transport.send(a.links.get(12) ?? 0, lane, chunks);
    one.network.send(2, channels.calls, 'log', chunks);
    world.advance(10);
    expect(b.frames.map((arrived) => frame.equals(arrived))).toEqual([true, true, true]);
    expect(Math.max(...one.sent.map(({ length }) => length))).toBeLessThan(packetBytes + 100);
  });

  test.each(['log', 'bulk'] as const)('a long queue in the lane %s does not delay another group', (lane) => {
    const { world, one, two, a, b } = pair();
    const [quiet, receiver] = [one.replica(2, both), two.replica(2, both)];
    world.advance(10);
    const frame = new Uint8Array(1_048_576);
    for (let i = 0; i < 4; i++) a.send(12, frame, lane);
    quiet.send(22, byte);
    let before = -1;
    receiver.onCall = () => (before = b.frames.length);
    world.advance(50);
    expect([before, b.frames.length]).toEqual([0, 4]);
  });

  test('above the limit the largest queue loses its link, and a channel refuses messages', () => {
    const { world, one, two, a } = pair({ peerQueueBytes: 100_000 });
    const [quiet, receiver] = [one.replica(2, both), two.replica(2, both)];
    world.advance(10);
    one.backlog = 2 ** 30;
    const frame = new Uint8Array(10_000);
    const accepted = Array.from({ length: 4 }, () => one.network.send(2, channels.calls, 'log', [frame]));
    expect(accepted).toEqual([true, true, true, false]);
    for (let i = 0; i < 5; i++) a.send(12, frame);
    expect([quiet.send(22, frame), quiet.send(22, frame), a.send(12, frame)]).toEqual([true, true, false]);
    world.advance(100);
    expect(receiver.frames).toHaveLength(0);
    one.backlog = undefined;
    world.advance(200);
    expect([a.calls, quiet.calls, receiver.frames.length]).toEqual([['up 12', 'down 12 E_OVERFLOW', 'up 12'], ['up 22'], 2]);
  });

  test('a frame that is larger than the limit arrives, and one that has partly left outlasts newer ones', () => {
    const { world, one, two, a, b } = pair({ peerQueueBytes: 100_000 });
    const [second, third] = [one.replica(2, both), one.replica(3, both), two.replica(2, both), two.replica(3, both)];
    world.advance(10);
    const frame = new Uint8Array(8 * packetBytes);
    const flush = one.real.flush.bind(one.real);
    one.real.flush = () => {
      flush();
      one.backlog = 2 ** 30;
    };
    a.send(12, frame);
    world.advance(1);
    expect([second.send(22, frame.subarray(1000)), third.send(32, frame.subarray(2000)), b.frames.length]).toEqual([
      true,
      true,
      0,
    ]);
    one.real.flush = flush;
    one.backlog = undefined;
    world.advance(200);
    expect([a.calls, b.frames.length, second.calls[1]]).toEqual([['up 12'], 1, 'down 22 E_OVERFLOW']);
  });

  test('a message that is larger than the limit ends no link', () => {
    const { world, one, two, a, b } = pair({ peerQueueBytes: 100_000 });
    two.network.listen(channels.calls, (_from, bytes) => b.frames.push(bytes) > 0);
    one.network.send(2, channels.calls, 'log', [new Uint8Array(600_000)]);
    a.send(12, byte);
    world.advance(10);
    expect([a.calls, b.frames.map(({ length }) => length)]).toEqual([['up 12'], [1, 600_000]]);
  });
});

describe('failure detection', () => {
  test('a silent node is reported once to every replica after 1.25 election timeouts, busy replicas first', () => {
    const { world, one, two } = pair();
    const order: number[] = [];
    const replicas = Array.from({ length: 300 }, (_, i) => {
      two.replica(i + 2, both);
      return one.replica(i + 2, both);
    });
    world.advance(10);
    for (const [i, replica] of replicas.entries()) {
      replica.isBusy = i === 299;
      replica.onCall = (call) => call.startsWith('unreachable') && order.push(i);
    }
    two.network.send(1, channels.calls, 'log', [byte]);
    world.advance(1);
    two.boot.powerOff();
    world.advance(1240);
    expect(one.network.isUp(2)).toBe(true);
    world.advance(25);
    expect([one.network.isUp(2), order.length, order[0]]).toEqual([false, 300, 299]);
    world.advance(20_000);
    for (const { calls, self } of replicas)
      expect(calls.slice(1)).toEqual([`down ${self + 1} E_IDLE`, `unreachable ${self + 1}`]);
  });

  test('a replica that is waiting for its turn learns of a failed node before it gets a frame', () => {
    const world = new BareWorld();
    const ids = [1, 2, 3];
    const nodes = ids.map((id) => new BareNode(id, world.host, world.memory.transport(urlOf(id))).start(ids));
    const groups = Array.from({ length: 600 }, (_, i) => nodes.map((node) => node.replica(i + 1, ids)));
    world.advance(100);
    const [voter, candidate] = groups.at(-1) as [Recorder, Recorder];
    candidate.isBusy = true;
    candidate.onCall = (call) => call.startsWith('unreachable') && candidate.send(voter.self, byte);
    let known: string | undefined;
    voter.onCall = (call) => call === 'frame' && (known = voter.calls.at(-1));
    nodes[2]?.real.close(() => {});
    world.advance(1);
    expect(known).toBe('unreachable 6003');
  });

  test('a replica that starts while a node is down learns that it is unreachable', () => {
    const { world, one, two } = pair();
    two.boot.powerOff();
    world.advance(2000);
    const late = one.replica(2, both);
    world.advance(1);
    expect(late.calls).toEqual(['unreachable 22']);
  });

  test.each([1, 2])('both ends notice that the packets of node %i are lost, and link again afterwards', (mute) => {
    const { world, a, b } = pair();
    world.machines.partition((from) => from === mute);
    world.advance(2600);
    expect([a.calls.at(-1), b.calls.at(-1)]).toEqual(['unreachable 12', 'unreachable 11']);
    world.machines.partition(undefined);
    world.advance(7000);
    expect([a.calls.at(-1), b.calls.at(-1)]).toEqual(['up 12', 'up 11']);
  });

  test('a closed port is reported at once', () => {
    const { world, two, a } = pair();
    two.real.close(() => {});
    world.advance(10);
    expect(a.calls).toEqual(['up 12', 'down 12 E_STOPPED', 'unreachable 12']);
  });

  test('a node that restarts before a dial fails is reported as unreachable', () => {
    const { world, two, a } = pair();
    two.boot.powerOff();
    world.node(2, { incarnation: 2 }).start(both).replica(1, both);
    world.advance(20);
    expect(a.calls.map((call) => call.split(' ')[0])).toEqual(['up', 'down', 'unreachable', 'up']);
  });

  test('a node does not blame others for its own stall', () => {
    let stalledMs = 0;
    const { world, one, a } = pair({}, (host) => ({
      ...host,
      monotonicMs: () => host.monotonicMs() + stalledMs,
      at: (deadlineMs, run) => host.at(deadlineMs - stalledMs, run),
    }));
    // The clock of node 1 jumps, and the packets of node 2 are read only after its timers have run.
    world.machines.partition((from) => from === 2);
    world.advance(200);
    stalledMs = 30_000;
    world.advance(300);
    world.machines.partition(undefined);
    world.advance(3000);
    expect([a.calls, one.logs]).toEqual([['up 12'], []]);
  });

  test('an idle connection sends a few beats, and a busy one none', () => {
    const { world, one, a } = pair();
    one.sent.length = 0;
    world.advance(10_000);
    expect(one.sent.length).toBeLessThanOrEqual(60);
    a.send(12, byte);
    one.sent.length = 0;
    for (let i = 0; i < 50; i++) {
      a.send(12, byte);
      world.advance(100);
    }
    expect([one.sent.length, a.calls]).toEqual([50, ['up 12']]);
  });
});

describe('malformed input', () => {
  /** A node, and a plain transport that has opened the directory's link and a group's link to it by hand. */
  function handMade() {
    const world = new BareWorld();
    const node = new BareNode(1, world.host, world.memory.transport(urlOf(1))).start(both);
    const replica = node.replica(1, both);
    const other = new Recorder(2, world.memory.transport(urlOf(2)));
    other.transport.start(other, () => {});
    world.advance(1);
    const send = (packet: Uint8Array): void => {
      other.send(1, packet);
      other.transport.flush();
      world.advance(1);
    };
    const opening = (to: number, from: number): Uint8Array =>
      Buffer.concat(encodeOpening({ to, from, hello: Buffer.from(`${from} 1`) }));
    const { open, welcome, ready } = recordKinds;
    const steps: [number, number, Uint8Array?][] = [
      [open, 17, opening(0, 2)],
      [welcome, 17],
      [ready, 0],
      [open, 19, opening(11, 12)],
      [welcome, 19],
    ];
    for (const step of steps) send(packetOf([step]));
    expect(replica.calls).toEqual(['up 12']);
    return { node, send, opening };
  }

  function packetOf(records: readonly (readonly [number, number, (Uint8Array | undefined)?])[]): Uint8Array {
    const rows = records.flatMap(([kind, stream, payload]) => [kind, payload?.length ?? 0, stream]);
    return Buffer.concat([packetHead(0, rows), ...records.flatMap(([, , payload]) => payload ?? [])]);
  }

  test.each([
    ['E_PROTOCOL', Uint8Array.of(2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)],
    ['E_VERSION', packetHead(0, []).with(1, 2)],
    ['E_DECODE', packetHead(0, [0, 5, 19])],
    ['E_DECODE', packetHead(0, [12, 0, 19])],
  ])('a bad packet ends the connection with %s', (code, packet) => {
    const { node, send } = handMade();
    send(packet);
    expect([node.logs.map((text) => text.split(':')[0]), node.network.isUp(2)]).toEqual([[code], false]);
  });

  test('no packet throws', async () => {
    const { opening } = handMade();
    const id = fc.constantFrom(0, 2, 11, 12, 13);
    const payload = fc.oneof(
      fc.uint8Array({ maxLength: 24 }),
      fc.tuple(id, id).map(([to, from]) => opening(to, from)),
    );
    const record = fc.tuple(fc.nat(12), fc.constantFrom(0, 1, 2, 16, 17, 18, 19, 20, 21, 23), payload);
    const packet = fc.array(record, { maxLength: 3 }).map(packetOf);
    const damaged = fc.tuple(packet, fc.nat(), fc.nat(255)).map(([bytes, i, value]) => bytes.with(i % bytes.length, value));
    const cut = fc.tuple(packet, fc.nat()).map(([bytes, i]) => bytes.subarray(0, i % bytes.length));
    const property = fc.property(
      fc.array(fc.oneof({ arbitrary: packet, weight: 4 }, damaged, cut), { maxLength: 4 }),
      (packets) => {
        const { node, send } = handMade();
        for (const one of packets) send(one);
        for (const text of node.logs) expect(text).toMatch(/^E_(DECODE|VERSION|PROTOCOL): /u);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });
});

test('a connection that is reported before the end of the one that it replaces stays usable', () => {
  const world = new BareWorld();
  const [one, two] = [world.node(1), world.node(2)];
  const start = one.real.start.bind(one.real);
  const late: (() => void)[] = [];
  one.real.start = (handlers, done) =>
    start({ ...handlers, linkDown: (...ended) => void late.push(() => handlers.linkDown(...ended)) }, done);
  const links: number[] = [];
  const send = two.real.send.bind(two.real);
  two.real.send = (link, ...frame) => links.push(link) > 0 && send(link, ...frame);
  const received: Uint8Array[] = [];
  two.network.listen(channels.calls, (_from, bytes) => received.push(bytes) > 0);
  for (const node of [one, two]) node.start(both);
  world.advance(2000);
  two.real.closeLink(links.at(-1), 'reconnect');
  world.advance(500);
  expect(late).not.toEqual([]);
  for (const end of late.splice(0)) end();
  expect([one.network.isUp(2), one.network.send(2, channels.calls, 'log', [byte])]).toEqual([true, true]);
  world.advance(100);
  expect(received).toHaveLength(1);
});
