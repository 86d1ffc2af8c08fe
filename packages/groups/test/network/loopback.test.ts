import { describe, expect, test } from 'vitest';
import { replicaUrl } from '../../src/identifiers.ts';
import { channels } from '../../src/network/node-network.ts';
import { packetBytes } from '../../src/network/send-queues.ts';
import { BareWorld, Recorder } from './bare-nodes.ts';

const byte = Uint8Array.of(1);

describe('two replicas of a group on one node', () => {
  function neighbours(options: { peerQueueBytes?: number } = {}) {
    const world = new BareWorld();
    const one = world.node(1, options).start([1]);
    const [a, b] = [11, 12].map((member) => {
      const recorder = new Recorder(member, one.network.transportOf({ member, nodeOf: () => 1, isBusy: () => false }));
      recorder.transport.start(recorder, () => {});
      recorder.transport.setPeers([11, 12].map((id) => ({ id, urls: [replicaUrl(1, id)] })));
      return recorder;
    });
    world.advance(100);
    return { world, one, a, b };
  }

  test('have one link, which carries frames of any size in a later turn', () => {
    const { world, one, a, b } = neighbours();
    const large = new Uint8Array(9 * packetBytes + 1).map((_, i) => i % 251);
    a.send(12, large);
    b.send(11, byte);
    expect([a.frames, b.frames]).toEqual([[], []]);
    world.advance(100);
    expect([a.calls, b.calls, a.frames, b.frames.map((frame) => Buffer.compare(frame, large))]).toEqual([
      ['up 12'],
      ['up 11'],
      [byte],
      [0],
    ]);
    expect([one.sent, one.network.isUp(1), one.network.send(1, channels.calls, 'log', [byte])]).toEqual([[], false, false]);
    b.transport.close(() => {});
    world.advance(100);
    expect(a.calls).toContain('down 12 E_STOPPED');
  });

  test('link again after their connection has overflowed', () => {
    const { world, a, b } = neighbours({ peerQueueBytes: 100 });
    a.transport.closeLink(a.links.get(12) ?? 0, 'x'.repeat(1000));
    world.advance(5000);
    a.send(12, byte);
    world.advance(10);
    expect([b.calls, b.frames]).toEqual([['up 11', 'down 11 E_OVERFLOW', 'up 11'], [byte]]);
  });
});
