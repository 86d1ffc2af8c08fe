import { crc32, noEpoch } from '@quorate/interface';
import type { SnapshotMeta } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import { describe, expect, test } from 'vitest';
import type { ReplicaContext } from '../../src/replica-context.ts';
import { SnapshotPull } from '../../src/snapshots/snapshot-pull.ts';

const patienceMs = 100;
const what = { configs: [], core: new Uint8Array(0), stateMachine: 'register', version: 1 };
const meta: SnapshotMeta = { id: 's5', index: 5, epoch: noEpoch, ordinal: 5, bytes: 4, ...what };

/** A `SnapshotPull` without a cluster. Link `10 + peer` leads to a peer while the peer is in `there`. */
class Scenario {
  nowMs = 0;
  there: number[] = [];
  readonly asked: number[] = [];
  readonly sizes: number[] = [];
  readonly ahead: (number | undefined)[] = [];
  readonly written: number[] = [];
  /** If set, writes are queued here instead of completing. */
  writes: (() => void)[] | undefined;
  finished = 0;
  readonly pull: SnapshotPull<object>;

  constructor(snapshotChunkBytes = 2) {
    const write = (chunk: Uint8Array, done: () => void): void => {
      this.written.push(...chunk);
      if (this.writes === undefined) done();
      else this.writes.push(done);
    };
    const writer = { offset: 0, write, finish: () => this.finished++, abort: () => {} };
    const storage = { snapshots: { writer: (_meta: object, _resume: boolean, done: (given: object) => void) => done(writer) } };
    const limits = { snapshotChunkBytes, snapshotReads: 4, snapshotPatienceMs: patienceMs };
    const member = {
      now: () => this.nowMs,
      post: (task: () => void) => task(),
      step: () => {},
      log: () => {},
      emit: () => {},
      counters: {},
      options: { storage, limits, host: { crc32 }, transport: { delivery: 'fifo' } },
    };
    const links = {
      linkOf: (peer: number) => (this.there.includes(peer) ? 10 + peer : undefined),
      peerOf: (link: number) => link - 10,
      peers: () => this.there,
      sendRuntime: (link: number, _lane: string, message: RuntimeMessage) => {
        if (message.kind !== 'snapshot-read') return;
        this.asked.push(link - 10);
        this.sizes.push(message.maxBytes);
        this.ahead.push(message.aheadBytes);
      },
    };
    const snapshots = { received() {} };
    this.pull = new SnapshotPull(member as unknown as ReplicaContext<object>, links, snapshots);
  }

  lose(peer: number): void {
    this.there = this.there.filter((other) => other !== peer);
    this.pull.linkDown(10 + peer);
  }

  /** Sends two bytes of the snapshot from a peer. */
  chunk(peer: number, offset: number, bytes: Uint8Array, total = meta.bytes): boolean {
    const message = { kind: 'snapshot-chunk', id: meta.id, offset, total, checksum: crc32(bytes, 0) } as const;
    return this.pull.chunk(10 + peer, peer, message, bytes);
  }

  wait(): void {
    this.nowMs += patienceMs;
    this.pull.expire(this.nowMs);
  }
}

describe('the pull of a snapshot', () => {
  test('asks a member again that was silent once when no other is left', () => {
    const scenario = new Scenario();
    scenario.there = [2, 3];
    scenario.pull.receive(2, meta);
    scenario.wait();
    expect(scenario.asked).toEqual([2, 3]);
    scenario.lose(3);
    expect(scenario.asked).toEqual([2, 3, 2]);
  });

  test('asks for less after a chunk that arrived slowly, also if that was lost, and for more after a quick one', () => {
    const scenario = new Scenario(1_000_000);
    scenario.there = [2, 3];
    scenario.pull.receive(2, meta);
    scenario.nowMs += 4000;
    scenario.pull.progress(12);
    scenario.lose(2);
    for (const offset of [0, 1, 2]) scenario.chunk(3, offset, Uint8Array.of(1));
    expect(scenario.sizes).toEqual([1_000_000, 250_000, 500_000, 1_000_000, 1_000_000]);
  });

  test('asks the member that the core names again', () => {
    const scenario = new Scenario();
    scenario.pull.receive(2, meta);
    expect(scenario.asked).toEqual([]);
    scenario.there = [4];
    scenario.pull.receive(4, meta);
    expect(scenario.asked).toEqual([4]);
    scenario.pull.receive(4, meta);
    expect(scenario.asked).toEqual([4]);
  });

  test('fetches the next part while one is written, and no more', () => {
    const scenario = new Scenario();
    const writes: (() => void)[] = [];
    scenario.writes = writes;
    scenario.there = [2];
    scenario.pull.receive(2, meta);
    scenario.chunk(2, 0, Uint8Array.of(1));
    scenario.chunk(2, 1, Uint8Array.of(2));
    expect([scenario.written, scenario.asked.length, scenario.pull.doneBytes]).toEqual([[1], 2, 0]);
    writes.shift()?.();
    scenario.chunk(2, 2, Uint8Array.of(3, 4));
    writes.shift()?.();
    expect([scenario.written, scenario.asked.length, scenario.finished]).toEqual([[1, 2, 3, 4], 3, 0]);
    writes.shift()?.();
    expect([scenario.pull.doneBytes, scenario.asked.length, scenario.finished]).toEqual([4, 3, 1]);
  });

  test.each([
    ['a short link', 5, [undefined, undefined, undefined, undefined]],
    ['a long link', 50, [undefined, 8, 8, 8]],
    ['a narrow link', 2000, [undefined, 1, 1, 1]],
  ])('lets a source on %s send ahead what arrives in a second', (_, gapMs, ahead) => {
    const scenario = new Scenario();
    scenario.there = [2];
    scenario.pull.receive(2, { ...meta, bytes: 100 });
    for (const offset of [0, 2, 4]) {
      scenario.nowMs += gapMs;
      scenario.chunk(2, offset, Uint8Array.of(1, 2), 100);
    }
    expect(scenario.ahead).toEqual(ahead);
  });

  test('keeps only a window of chunks for a slow disk, however many are sent', () => {
    const scenario = new Scenario();
    const writes: (() => void)[] = [];
    scenario.writes = writes;
    scenario.there = [2];
    scenario.pull.receive(2, { ...meta, bytes: 100 });
    for (let offset = 0; offset < 100; offset += 2) {
      scenario.nowMs += 50;
      scenario.chunk(2, offset, Uint8Array.of(1, 2), 100);
    }
    expect(scenario.ahead).toEqual([undefined, 8, 6, 4, 2]);
    while (writes.length > 0) writes.shift()?.();
    expect(scenario.pull.doneBytes).toBe(10);
  });

  test('writes each part once, in its place: one that comes again, or too early, is ignored', () => {
    const scenario = new Scenario();
    scenario.there = [2];
    scenario.pull.receive(2, meta);
    expect(scenario.chunk(2, 2, Uint8Array.of(3, 4))).toBe(true);
    expect(scenario.chunk(2, 0, Uint8Array.of(1, 2))).toBe(true);
    expect(scenario.chunk(2, 0, Uint8Array.of(1, 2))).toBe(true);
    expect([scenario.written, scenario.asked, scenario.pull.doneBytes]).toEqual([[1, 2], [2, 2], 2]);
    expect(scenario.chunk(2, 2, Uint8Array.of(3, 4))).toBe(true);
    expect([scenario.written, scenario.pull.doneBytes]).toEqual([[1, 2, 3, 4], 4]);
  });
});
