import { describe, expect, test } from 'vitest';
import type { NetworkFaults } from '../src/network/network-faults.ts';
import { queuedTransport } from '../src/network/queued-transport.ts';
import { type End, SimulationContext } from './network-context.ts';

const received = (end: End): string[] => end.log.filter((line) => line.includes('> ')).map((line) => line.slice(3));
const texts = (count: number): string[] => Array.from({ length: count }, (_, i) => `t${i}`);

test('two ends that dial each other have one link, and the loser of a collision goes down before the winner comes up', () => {
  const scene = new SimulationContext({ faults: { jitterMs: 3 } });
  for (const end of scene.mesh(1, 2, 3)) {
    const up = new Set<string>();
    for (const line of end.log) {
      const [what = '', peer = ''] = line.replace(':', '').split(' ');
      if (what === 'up') {
        expect(up.has(peer), end.log.join(', ')).toBe(false);
        up.add(peer);
      } else if (what === 'down') up.delete(peer);
    }
    expect(up.size).toBe(2);
    expect(end.links.size).toBe(2);
  }
});

test('a dial that is meant for another member at the same address leaves the link alone', () => {
  const scene = new SimulationContext();
  const [one, two] = scene.mesh(1, 2) as [End, End];
  one.log.length = two.log.length = 0;
  two.process.input(() => two.transport.setPeers([1, 3].map((id) => ({ id, urls: ['sim://1'] }))));
  scene.pass(500);
  expect(new Set([...one.log, ...two.log])).toEqual(new Set(['E_PEER_ID: another member answers at this address (got=1)']));
});

test('a fifo link delivers in order within a lane, whatever the delays', () => {
  const scene = new SimulationContext({ faults: { jitterMs: 20 } });
  const [one, two] = scene.mesh(1, 2) as [End, End];
  for (const text of texts(50)) scene.send(one, 2, text);
  scene.pass(1000);
  expect(received(two)).toEqual(texts(50));
});

test('a lost frame ends a fifo link at both ends, and a prefix arrived', () => {
  const scene = new SimulationContext({ faults: { jitterMs: 2 } });
  const [one, two] = scene.mesh(1, 2) as [End, End];
  scene.faults.loss = 0.2;
  for (const text of texts(40)) scene.send(one, 2, text);
  scene.pass(40);
  scene.faults.loss = 0;
  expect(one.log.join()).toContain('down 2: a frame was lost');
  expect(two.log.join()).toContain('down 1: a frame was lost');
  const got = received(two);
  expect(got.length).toBeLessThan(40);
  expect(got).toEqual(texts(got.length));
});

test('a damaged frame is found by the checksum and ends the link', () => {
  const scene = new SimulationContext();
  const [one, two] = scene.mesh(1, 2) as [End, End];
  scene.faults.corrupt = 1;
  scene.send(one, 2, 'x');
  scene.pass(20);
  expect(received(two)).toEqual([]);
  expect(two.log.join()).toContain('E_FRAME_CRC');
  expect(scene.world.network.counters.corrupted).toBe(1);
});

test('datagrams are lost, duplicated and reordered individually, and the link stays up', () => {
  const scene = new SimulationContext({ delivery: 'datagram', faults: { jitterMs: 5 } });
  const [one, two] = scene.mesh(1, 2) as [End, End];
  Object.assign(scene.faults, { loss: 0.2, duplicate: 0.2, reorder: 0.3 });
  for (const text of texts(300)) scene.send(one, 2, text);
  scene.pass(2000);
  const got = received(two);
  expect(new Set(got).size).toBeLessThan(300);
  expect(new Set(got).size).toBeGreaterThan(180);
  expect(got.length).toBeGreaterThan(new Set(got).size);
  expect([...got].sort()).not.toEqual(got);
  expect(one.log.join()).not.toContain('down');
});

describe('a numbered link', () => {
  const numbered = (faults: Partial<NetworkFaults>): { scene: SimulationContext; one: End; two: End } => {
    const scene = new SimulationContext({ delivery: 'datagram', numbered: true, faults: { jitterMs: 5 } });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    Object.assign(scene.faults, faults);
    expect(one.transport.delivery).toBe('fifo');
    return { scene, one, two };
  };

  test('is in order and complete through delays, duplicates and replays', () => {
    const { scene, one, two } = numbered({ duplicate: 0.5, replay: 0.5 });
    for (const text of texts(300)) scene.send(one, 2, text);
    scene.pass(2000);
    expect(received(two)).toEqual(texts(300));
    expect(scene.world.network.counters.duplicated).toBeGreaterThan(100);
    expect(one.log.join()).not.toContain('down');
  });

  test.each([{ loss: 0.02 }, { reorder: 0.02 }, { corrupt: 0.02 }])(
    'ends at both ends where a frame is missing: %o',
    (faults) => {
      const { scene, one, two } = numbered(faults);
      for (const text of texts(300)) scene.send(one, 2, text);
      Object.assign(scene.faults, { loss: 0, reorder: 0, corrupt: 0 });
      scene.pass(40);
      const got = received(two);
      expect(got.length).toBeLessThan(300);
      expect(got).toEqual(texts(300).slice(0, got.length));
      expect(two.log.join()).toContain('down 1: E_GAP');
      expect(one.log.join()).toContain('down 2: ');
    },
  );

  test('accepts no frames from an earlier link', () => {
    const { scene, one, two } = numbered({});
    for (let count = 0; count < 20; count++) scene.send(one, 2, `\u0001old ${count}`);
    scene.pass(1000);
    scene.world.network.breakLinks(() => true);
    scene.pass(1000);
    scene.faults.replay = 1;
    for (const text of ['\u0001new 0', '\u0001new 1']) scene.send(one, 2, text);
    scene.pass(1000);
    expect(scene.world.network.counters.replayed).toBe(2);
    expect(received(two).slice(20)).toEqual(['\u0001new 0', '\u0001new 1']);
  });
});

test('a replay repeats only old protocol messages', () => {
  const scene = new SimulationContext({ delivery: 'datagram' });
  const [one, two] = scene.mesh(1, 2) as [End, End];
  scene.faults.replay = 1;
  for (let count = 0; count < 20; count++) scene.send(one, 2, `\u0001core ${count}`);
  for (let count = 0; count < 20; count++) scene.send(one, 2, `runtime ${count}`);
  scene.pass(1000);
  expect(received(two).filter((text) => text.startsWith('\u0001')).length).toBe(40);
  expect(received(two).filter((text) => text.startsWith('runtime')).length).toBe(20);
});

describe('a partition', () => {
  test('that heals in time delays a fifo link, in order and complete', () => {
    const scene = new SimulationContext({ idleMs: 1000 });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    scene.world.network.block('p', (from, to) => from === 1 && to === 2);
    for (const text of texts(5)) scene.send(one, 2, text);
    scene.pass(500);
    expect(received(two)).toEqual([]);
    scene.world.network.block('p', undefined);
    for (const text of ['late']) scene.send(one, 2, text);
    scene.pass(100);
    expect(received(two)).toEqual([...texts(5), 'late']);
  });

  test('in one direction ends a fifo link at both ends after the idle deadline', () => {
    const scene = new SimulationContext({ idleMs: 300 });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    scene.world.network.block('p', (from, to) => from === 1 && to === 2);
    scene.pass(250);
    expect(one.links.size + two.links.size).toBe(2);
    scene.pass(400);
    expect(two.log.join()).toContain('E_IDLE');
    expect(one.links.size + two.links.size).toBe(0);
  });

  test('swallows datagrams', () => {
    const scene = new SimulationContext({ delivery: 'datagram', idleMs: 1000 });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    scene.world.network.block('p', () => true);
    scene.send(one, 2, 'gone');
    scene.pass(100);
    scene.world.network.heal();
    scene.send(one, 2, 'here');
    scene.pass(100);
    expect(received(two)).toEqual(['here']);
  });
});

test('after the end of a machine its peers notice: at once, or by silence', () => {
  for (const silent of [false, true]) {
    const scene = new SimulationContext({ idleMs: 700 });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    one.process.kill();
    scene.world.network.processEnded(1, silent);
    scene.pass(100);
    expect(two.links.size).toBe(silent ? 1 : 0);
    scene.pass(700);
    expect(two.links.size).toBe(0);
  }
});

test('a restarted machine replaces the links of its previous incarnation before they time out', () => {
  const scene = new SimulationContext({ idleMs: 5000 });
  const [one, two] = scene.mesh(1, 2) as [End, End];
  one.process.kill();
  scene.world.network.processEnded(1, true);
  scene.pass(50);
  expect(two.links.size).toBe(1);
  const again = scene.start(1, 2);
  again.process.input(() => again.transport.setPeers([{ id: 2, urls: ['sim://2'] }]));
  scene.pass(500);
  // The link is replaced once for the new incarnation, and possibly once more in favour of the dialler with the higher id.
  const story = two.log.filter((line) => line.startsWith('down') || line.startsWith('up'));
  expect(story.length).toBeGreaterThan(2);
  expect(story.every((line, i) => line === (i % 2 === 0 ? 'up 1' : 'down 1: superseded by another link'))).toBe(true);
  scene.send(again, 2, 'hello');
  scene.pass(50);
  expect(received(two)).toContain('hello');
});

test('a distance delays frames of its direction, beside the delay of the network', () => {
  const distancesMs = [
    [0, 40],
    [7, 0],
  ];
  const scene = new SimulationContext({ faults: { delayMs: 2 }, distancesMs });
  const [one, two, three] = scene.mesh(1, 2, 3) as [End, End, End];
  const arrivalMs = (from: End, to: End): number => {
    const sentMs = scene.world.time.nowMs;
    scene.send(from, to.machine, 'hello');
    for (let waits = 0; waits < 100 && !received(to).includes('hello'); waits++) scene.pass(1);
    to.log.length = 0;
    return scene.world.time.nowMs - sentMs;
  };
  expect(arrivalMs(one, two)).toBe(42);
  expect(arrivalMs(two, one)).toBe(9);
  // The third machine is not in the table.
  expect(arrivalMs(one, three)).toBe(2);
});

test('a refusal reaches both ends', () => {
  const scene = new SimulationContext();
  const [one] = scene.mesh(1, 9) as [End, End];
  scene.pass(200);
  expect(one.links.size).toBe(0);
  expect(one.log.join()).toContain('E_NOT_MEMBER');
  expect(scene.ends[9]?.log.join()).toContain('E_NOT_MEMBER');
});

test('a slow network holds frames back, and above the limit the link ends', () => {
  const scene = new SimulationContext({ queueBytes: 1000, faults: { bandwidth: 1 } });
  const [one] = scene.mesh(1, 2) as [End, End];
  scene.send(one, 2, 'x'.repeat(600));
  scene.pass(700);
  expect(one.log).toContain('drained');
  expect(scene.send(one, 2, 'x'.repeat(600))).toBe(true);
  expect(scene.send(one, 2, 'x'.repeat(600))).toBe(false);
  scene.pass(50);
  expect(one.log.join()).toContain('down 2: E_OVERFLOW');
});

const initials = (end: End): string =>
  received(end)
    .map((text) => text[0])
    .join('');

/** Returns the time until an end has received its first frame, to the nearest 10 ms. */
function timeToReceive(scene: SimulationContext, end: End): number {
  const { time } = scene.world;
  const startMs = time.nowMs;
  while (received(end).length === 0 && time.step(startMs + 10_000));
  return Math.round((time.nowMs - startMs) / 10) * 10;
}

describe('a narrow link', () => {
  test('lets lanes overtake only the frames that have not entered the socket', () => {
    const scene = new SimulationContext({ faults: { bandwidth: 1000, jitterMs: 5 } });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    for (const text of 'abcd') scene.send(one, 2, text.repeat(100_000), 'bulk');
    expect(one.transport.queuedBytes([...one.links.keys()][0] ?? 0)).toBe(400_000 - 262_144);
    scene.send(one, 2, 'log');
    scene.send(one, 2, 'heartbeat', 'control');
    scene.pass(1000);
    expect(initials(two)).toBe('abchld');
  });

  test('follows the bandwidth down and up within a frame, which nothing overtakes', () => {
    const scene = new SimulationContext({ faults: { bandwidth: 1000 } });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    scene.send(one, 2, 'a'.repeat(900_000));
    scene.send(one, 2, 'heartbeat', 'control');
    scene.pass(400);
    scene.world.network.widen(100);
    scene.pass(1000);
    scene.world.network.widen(2000);
    expect(timeToReceive(scene, two)).toBe(200);
    expect(initials(two)[0]).toBe('a');
  });

  test('stands still during a partition', () => {
    const scene = new SimulationContext({ faults: { bandwidth: 100 } });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    scene.send(one, 2, 'a'.repeat(30_000));
    scene.pass(100);
    scene.world.network.block('all', () => true);
    scene.pass(500);
    scene.world.network.heal();
    expect(timeToReceive(scene, two)).toBe(200);
  });

  test.each([
    ['has its own bandwidth', [{ bytesPerMs: 100 }], [100, 200]],
    ['leaves other pairs alone', [{ bytesPerMs: 100, from: 1, to: 3 }], [0, 300]],
    ['leaves other senders alone', [{ bytesPerMs: 100, from: 2, shared: true }], [0, 0]],
    ['gets an equal share of an uplink', [{ bytesPerMs: 100, shared: true }], [200, 200]],
    [
      'gets the share that another cannot use',
      [
        { bytesPerMs: 120, shared: true },
        { bytesPerMs: 20, to: 3 },
      ],
      [100, 1400],
    ],
  ])('%s', (_, limits, expected) => {
    const scene = new SimulationContext();
    const [one, two, three] = scene.mesh(1, 2, 3) as [End, End, End];
    for (const [i, limit] of limits.entries()) scene.world.network.throttle(String(i), limit);
    scene.send(one, 2, 'a'.repeat(10_000));
    scene.send(one, 3, 'a'.repeat(30_000));
    expect([timeToReceive(scene, two), timeToReceive(scene, three)]).toEqual(expected);
  });
});

test('equal seeds give equal runs', () => {
  const run = (): string[] => {
    const scene = new SimulationContext({ delivery: 'datagram', faults: { jitterMs: 7, loss: 0.1, duplicate: 0.1 } });
    const [one, two] = scene.mesh(1, 2) as [End, End];
    for (const text of texts(100)) scene.send(one, 2, text);
    scene.pass(1000);
    return [...two.log, String(scene.world.time.events)];
  };
  expect(run()).toEqual(run());
});

describe("a member's queue of frames", () => {
  const flush = ({ transport }: End): void => transport.flush();
  const closeLink = ({ transport, links }: End): void => links.forEach((_peer, link) => transport.closeLink(link, 'enough'));

  test.each([
    { next: 'a flush', acts: [flush], arrived: ['a'], forgotten: [] },
    { next: 'nothing', acts: [], arrived: [], forgotten: [1] },
    { next: 'a kill', acts: [({ process }: End) => process.kill()], arrived: [], forgotten: [] },
    { next: 'the end of its link', acts: [closeLink, flush], arrived: [], forgotten: [] },
  ])('holds a frame back until the next turn, which brings $next', ({ acts, arrived, forgotten }) => {
    const scene = new SimulationContext();
    const [one, two] = scene.mesh(1, 2) as [End, End];
    const reports: number[] = [];
    const member = { ...one, transport: queuedTransport(one.transport, one.process, (frames) => reports.push(frames)) };
    one.process.input(() => {
      scene.send(member, 2, 'a');
      one.process.input(() => acts.forEach((act) => act(member)));
    });
    scene.pass(20);
    expect([received(two), reports]).toEqual([arrived, forgotten]);
  });
});
