import { describe, expect, test } from 'vitest';
import { encodeHeader, flags, fragmentType, receiptType } from '../../src/pacing/format.ts';
import { SendWindow } from '../../src/pacing/send-window.ts';
import { pacedPair } from './paced-pair.ts';

const megabyte = 1_000_000;
const bytes = (length: number, first = 1) => new Uint8Array(length).fill(first, 0, 1);
const longestGap = (times: number[]) => Math.max(...times.slice(1).map((ms, i) => ms - (times[i] as number)));

describe('frames', () => {
  test.each([0, 2 ** 32 - 3000])('arrive whole and in the order of their lanes, from the time %i on', (startMs) => {
    const { path, near, far, run } = pacedPair({}, startMs);
    let seed = 1;
    const draw = (below: number) => (seed = (seed * 48_271) % 2_147_483_647) % below;
    const noise = Uint8Array.from({ length: 100_000 }, () => draw(256));
    const lanes = ['control', 'log', 'bulk'] as const;
    const sent: Uint8Array[] = [];
    for (let i = 0; i < 300; i++) {
      const lane = draw(3);
      const sizes = lane === 0 ? [9] : [0, 9, 4095, 4096, 16_383, 16_384, 70_000];
      const chunks = [
        Uint8Array.of(lane),
        ...Array.from({ length: draw(4) }, () => noise.subarray(i, i + (sizes[draw(sizes.length)] as number))),
      ];
      sent.push(Buffer.concat(chunks));
      expect(near.send(lanes[lane] as 'log', ...chunks)).toBe(true);
      if (i % 40 === 0) path.bytesPerMs = 30 * 10 ** draw(4);
      run(draw(100));
    }
    run();
    const byLane = (frames: Uint8Array[]) => frames.toSorted((a, b) => (a[0] as number) - (b[0] as number));
    const received = byLane(far.frames.map(({ frame }) => frame));
    expect(byLane(sent).map((frame, i) => Buffer.compare(frame, received[i] as Uint8Array))).toEqual(received.map(() => 0));
    expect([near.transport.queuedBytes(1), near.closed, far.closed]).toEqual([0, [], []]);
  });

  test('pass unchanged if they are few and small, or the peer has an older release', () => {
    for (const [understands, length] of [
      [true, 1000],
      [false, megabyte],
    ] as const) {
      const { near, far, run } = pacedPair({ understands: () => understands });
      near.send('log', bytes(length));
      run();
      expect([near.wire.map((frame) => frame.length), far.wire]).toEqual([[length], []]);
    }
  });

  test('that wait are sent when the transport closes', () => {
    const { near, far, run } = pacedPair();
    near.send('log', bytes(megabyte));
    near.transport.close(() => {});
    run();
    expect(far.frames.map(({ frame }) => frame.length)).toEqual([megabyte]);
  });

  test('have a header of a fixed layout', () => {
    const header = encodeHeader(fragmentType, flags.bulk | flags.last | flags.asks, {
      sentMs: 258,
      bytes: 3,
      inFlight: 4,
      arrivedMs: 5,
    });
    expect(Buffer.from(header).toString('hex')).toBe('0407000002010000030000000400000005000000');
  });
});

describe('the window', () => {
  test.each([
    [125, 1, 1000],
    [125, 1, 2 * megabyte],
    [1250, 50, megabyte],
  ])('fills %i bytes per ms at %i ms with frames of %i bytes, and lets a heartbeat pass', (bytesPerMs, delayMs, length) => {
    const { path, near, far, run, now } = pacedPair();
    Object.assign(path, { bytesPerMs, delayMs });
    for (let sent = 0; sent < 16_000 * bytesPerMs; sent += length) near.send('log', bytes(length));
    run(8000);
    near.send('control', bytes(1));
    expect(near.transport.saturatedAt(1)).toBeGreaterThan(900 * bytesPerMs);
    expect(near.transport.saturatedAt(1)).toBeLessThan(1100 * bytesPerMs);
    run();
    expect(far.frames.find(({ frame }) => frame.length === 1)?.atMs).toBeLessThan(8400);
    expect(now()).toBeLessThan(16_500);
    // Heartbeats pass again, so a core that has stopped sending them must be noticed.
    expect([...near.progress, ...far.progress].filter(({ kind, atMs }) => kind === 'delayed' && atMs > 12_000)).toEqual([]);
    run(2000);
    expect(near.transport.saturatedAt(1)).toBeUndefined();
  });

  test.each([125, 1250])('keeps the queue short if both ends send %i bytes per ms', (bytesPerMs) => {
    const { path, near, far, run, now } = pacedPair();
    Object.assign(path, { bytesPerMs, delayMs: 40 });
    near.send('log', bytes(20_000 * bytesPerMs));
    run(500);
    far.send('log', bytes(20_000 * bytesPerMs));
    run(13_500);
    near.send('control', bytes(1));
    run();
    expect(far.frames[0]?.atMs).toBeLessThan(14_700);
    expect(now()).toBeLessThan(1.5 * 20_000);
  });

  test.each([0.9995, 1.0005])('keeps its size for an hour if the clock of the peer runs at %f', (speed) => {
    const window = new SendWindow();
    const sizes = Array.from({ length: 36_000 }, (_, i) => {
      // The link carries 10,000 bytes per ms, and has a round trip of 200 ms.
      const [sentMs, inFlight] = [100 * i, window.bytes];
      const queuedMs = Math.max(0, inFlight / 10_000 - 200);
      const arrivedMs = (2 ** 31 + (sentMs + 100 + queuedMs) * speed) >>> 0;
      window.measure({ sentMs, arrivedMs, inFlight, bytes: inFlight / 4 }, sentMs + 200 + queuedMs, true);
      return window.bytes;
    }).slice(100);
    expect(Math.min(...sizes)).toBeGreaterThan(3_000_000);
    expect(Math.max(...sizes)).toBeLessThan(4_000_000);
  });

  test.each([
    [{ readsEveryMs: 400 }, 0],
    [{ bytesPerMs: 6000 }, 1],
  ])('with %o gives %i warnings', (change, warnings) => {
    const rates: number[] = [];
    const { path, near, run } = pacedPair({ saturated: (_peer, rate) => rates.push(rate) });
    Object.assign(path, change);
    near.send('log', bytes(30 * megabyte));
    run();
    expect(rates).toHaveLength(warnings);
  });

  test('grows again after the route has become longer', () => {
    const window = new SendWindow();
    for (let i = 0; i < 30; i++) {
      const [sentMs, delayMs, inFlight] = [1000 * i, i === 0 ? 1 : 500, window.bytes];
      window.measure({ sentMs, arrivedMs: sentMs + delayMs, inFlight, bytes: inFlight / 4 }, sentMs + 2 * delayMs, true);
    }
    expect(window.bytes).toBeGreaterThan(100_000);
  });

  test('gives the bulk lane a third of a contended link', () => {
    const { path, near, far, run } = pacedPair();
    path.bytesPerMs = 1000;
    near.send('log', bytes(4 * megabyte));
    near.send('bulk', bytes(megabyte));
    run();
    expect(far.frames.map(({ atMs }) => Math.round(atMs / 1000))).toEqual([3, 5]);
    expect(far.progress.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['log', 'bulk']));
    expect(near.progress.map(({ kind }) => kind)).toContain('sending');
  });

  test.each([{ delayMs: 200 }, { readsEveryMs: 400 }])('doubles in each round trip of a wide link with %o', (change) => {
    const { path, near, run } = pacedPair();
    near.send('log', bytes(20_000));
    run();
    Object.assign(path, change);
    near.send('log', bytes(8 * megabyte));
    expect(run()).toBeLessThan(8 * 400);
  });

  test('starts again after a pause, and a fast link reports no delay', () => {
    const { near, far, run } = pacedPair();
    near.send('log', bytes(8 * megabyte));
    run(1500);
    expect(far.progress).toEqual([]);
    near.send('log', bytes(megabyte));
    expect(near.transport.queuedBytes(1)).toBe(megabyte - 262_144);
  });

  test('keeps what 100 Mbit/s need after a pause of a long link', () => {
    const { path, near, run } = pacedPair();
    Object.assign(path, { bytesPerMs: 125_000, delayMs: 100 });
    near.send('log', bytes(32 * megabyte));
    run();
    run(1500);
    near.send('log', bytes(8 * megabyte));
    expect((8 * megabyte - near.transport.queuedBytes(1)) / (200 * 12_500)).toBeCloseTo(1, 1);
  });

  test.each([1000, megabyte])(
    'may be too large for a link that narrows, on which both ends see frames of %i bytes progress',
    (length) => {
      const { path, near, far, run, now } = pacedPair();
      near.send('log', bytes(8 * megabyte));
      const startMs = run();
      path.bytesPerMs = 62;
      for (let sent = 0; sent < megabyte; sent += length) near.send('log', bytes(length));
      run();
      for (const { progress } of [near, far])
        expect(
          longestGap([startMs, ...progress.filter(({ kind }) => kind === 'delayed').map(({ atMs }) => atMs), now()]),
        ).toBeLessThan(600);
    },
  );
});

describe('a link is closed', () => {
  const frameOf = (type: number, bits: number, length: number, confirmed = 0) =>
    Buffer.concat([encodeHeader(type, bits, { sentMs: 0, bytes: confirmed, inFlight: 0, arrivedMs: 0 }), new Uint8Array(length)]);

  test.each([
    ['a short header', [bytes(19, fragmentType)], 'E_DECODE'],
    ['a tiny fragment', [frameOf(fragmentType, 0, 4095)], 'E_DECODE'],
    ['an end without a beginning', [frameOf(fragmentType, flags.last, 1)], 'E_DECODE'],
    ['a receipt for bytes that were not sent', [frameOf(receiptType, 0, 0, 1)], 'E_DECODE'],
    ['a frame above the limit', [frameOf(fragmentType, 0, 8192), frameOf(fragmentType, flags.last, 1)], 'E_FRAME_SIZE'],
  ])('after %s, and delivers nothing more', (_, frames, code) => {
    const { far, run } = pacedPair({ maxFrameBytes: 8192 });
    for (const frame of frames) {
      expect(far.closed).toEqual([]);
      far.handlers.frame(1, frame);
    }
    far.handlers.frame(1, bytes(1));
    run();
    expect([far.closed, far.warnings, far.frames]).toEqual([[expect.stringContaining(code)], far.closed, []]);
  });

  test('without an error if the link is already down', () => {
    const { near } = pacedPair();
    near.transport.closeLink(7, 'late');
    expect(near.closed).toEqual(['late']);
  });

  test('if too much waits for a peer that confirms nothing', () => {
    const { near } = pacedPair({ queueBytes: megabyte });
    expect([megabyte, 262_144, 1].map((length) => near.send('log', bytes(length)))).toEqual([true, true, false]);
    expect(near.send('control', bytes(1))).toBe(false);
    expect(near.closed).toEqual([expect.stringContaining('E_OVERFLOW')]);
  });
});
