import { describe, expect, it } from 'vitest';
import { LoopShare } from '../../src/io/loop-share.ts';
import { createSyncGauge, defaultSyncLimits } from '../../src/io/sync-mode.ts';
import type { SyncGauge } from '../../src/io/sync-mode.ts';

/** A gauge with its own clock: each sync takes `durationMs` and directly follows the one before. */
function clocked(): { gauge: SyncGauge; syncs: (count: number, durationMs: number) => void; wait: (ms: number) => void } {
  const gauge = createSyncGauge();
  let nowMs = 0;
  return {
    gauge,
    wait: (ms) => void (nowMs += ms),
    syncs: (count, durationMs) => {
      for (let i = 0; i < count; i++) gauge.record(durationMs, (nowMs += durationMs));
    },
  };
}

describe('where syncs run', () => {
  it('in the loop while the disk is fast, with single slower ones', () => {
    const { gauge, syncs } = clocked();
    for (let i = 0; i < 100; i++) {
      syncs(60, 0.3);
      syncs(1, 40);
    }
    expect(gauge.mode).toBe('inline');
  });

  it('in the pool with a slowMs of 0', () => {
    const gauge = createSyncGauge({ ...defaultSyncLimits, slowMs: 0 });
    gauge.record(0.3, 0.3);
    expect(gauge.mode).toBe('pool');
  });

  it('stays in the loop if only the first sync is slow, because that one created the file', () => {
    const { gauge, syncs } = clocked();
    syncs(1, 40);
    syncs(100, 0.3);
    expect(gauge.mode).toBe('inline');
  });

  it('stays in the loop if every fifth sync waits for a CPU', () => {
    const { gauge, syncs } = clocked();
    for (let i = 0; i < 100; i++) {
      syncs(4, 0.8);
      syncs(1, 10);
      expect(gauge.mode).toBe('inline');
    }
  });

  it('stays in the loop if all syncs wait for a CPU, but not if the disk stalls meanwhile', () => {
    const gauge = createSyncGauge(defaultSyncLimits, () => 80);
    for (let i = 0; i < 500; i++) gauge.record(80.5, 100 * i);
    expect(gauge.mode).toBe('inline');
    gauge.record(130, 60_000);
    expect(gauge.mode).toBe('pool');
    for (let i = 0; i < 64; i++) gauge.record(80.5, 60_000 + 100 * i);
    expect(gauge.mode).toBe('inline');
  });

  it('takes the wait for a CPU off a duration only once', () => {
    const gauge = createSyncGauge(defaultSyncLimits, () => 30);
    expect([gauge.record(40, 40), gauge.record(40, 80, 0, true)]).toEqual([10, 40]);
  });

  it('leaves the loop when syncs are slow on average', () => {
    const { gauge, syncs } = clocked();
    syncs(100, 0.3);
    syncs(80, 3);
    expect(gauge.mode).toBe('pool');
  });

  it('allows for the transfer of large batches, but not for their stalls', () => {
    const gauge = createSyncGauge();
    const modeAfter = (count: number, durationMs: number, nowMs: number) => {
      for (let i = 0; i < count; i++) gauge.record(durationMs, nowMs, 400_000);
      return gauge.mode;
    };
    expect(modeAfter(200, 2.5, 0)).toBe('inline');
    expect(modeAfter(1, defaultSyncLimits.stallMs, 0)).toBe('pool');
    expect(modeAfter(64, 2.5, 2000)).toBe('inline');
    expect(modeAfter(200, 8, 3000)).toBe('pool');
  });

  it('leaves the loop after a single stall', () => {
    const { gauge, syncs } = clocked();
    syncs(100, 0.3);
    syncs(1, defaultSyncLimits.stallMs);
    expect(gauge.mode).toBe('pool');
  });

  it('comes back when the disk is fast again, not before the quarantine is over', () => {
    const { gauge, syncs, wait } = clocked();
    syncs(1, 500);
    syncs(200, 0.4);
    expect(gauge.mode).toBe('pool');
    wait(defaultSyncLimits.quarantineMs);
    syncs(1, 0.4);
    expect(gauge.mode).toBe('inline');
  });

  it('comes back although a busy loop delays most completions', () => {
    const { gauge, syncs, wait } = clocked();
    syncs(1, 500);
    wait(defaultSyncLimits.quarantineMs);
    for (let i = 0; i < 22; i++) {
      syncs(1, 0.5);
      syncs(2, 5);
    }
    expect(gauge.mode).toBe('inline');
  });

  it('doubles the quarantine each time that returning was premature', () => {
    const { gauge, syncs, wait } = clocked();
    for (const quarantineMs of [1_000, 2_000, 4_000]) {
      syncs(1, 100);
      wait(quarantineMs - 100);
      syncs(64, 0.5);
      expect(gauge.mode).toBe('pool');
      wait(100);
      syncs(1, 0.5);
      expect(gauge.mode).toBe('inline');
    }
  });

  it('resets the quarantine after a long time in the loop', () => {
    const { gauge, syncs, wait } = clocked();
    for (let round = 0; round < 3; round++) {
      syncs(1, 100);
      syncs(64, 0.5);
      wait(1_000);
      syncs(1, 0.5);
      expect(gauge.mode).toBe('inline');
      wait(10_000);
    }
  });

  it('never returns to a disk that stays slow', () => {
    const { gauge, syncs } = clocked();
    syncs(5_000, 20);
    syncs(1, 30);
    syncs(5_000, 20);
    expect(gauge.mode).toBe('pool');
  });
});

/** Returns a function that runs cycles of one sync, other work and idleness for a time, and returns the modes that it has seen. */
function sharedLoop(): (forMs: number, cycle: { syncMs: number; otherMs: number; idleMs?: number; bytes?: number }) => string {
  let nowMs = 0;
  let totalIdleMs = 0;
  const gauge = createSyncGauge(defaultSyncLimits, () => 0, new LoopShare(() => totalIdleMs));
  return (forMs, { syncMs, otherMs, idleMs = 0, bytes }) => {
    const modes = [gauge.mode];
    for (const untilMs = nowMs + forMs; nowMs < untilMs;) {
      totalIdleMs += idleMs + (gauge.mode === 'pool' ? syncMs : 0);
      gauge.record(syncMs, (nowMs += syncMs + otherMs + idleMs), bytes);
      if (gauge.mode !== modes.at(-1)) modes.push(gauge.mode);
    }
    return modes.join();
  };
}

describe('syncs below slowMs', () => {
  it.each([
    ['leave a busy loop', { syncMs: 1.5, otherMs: 2 }, 'inline,pool'],
    ['leave a busy loop for good, although they are below fastMs', { syncMs: 0.8, otherMs: 2 }, 'inline,pool'],
    ['stay in a loop that does little else', { syncMs: 1.5, otherMs: 0.2 }, 'inline'],
    ['stay in a loop that is mostly idle', { syncMs: 1.5, otherMs: 1, idleMs: 10 }, 'inline'],
    ['stay in a busy loop if they are rare', { syncMs: 1.5, otherMs: 40 }, 'inline'],
    ['stay in a busy loop if the disk is fast', { syncMs: 0.3, otherMs: 1 }, 'inline'],
    ['stay in a busy loop if only their size makes them slow', { syncMs: 1.2, otherMs: 2, bytes: 400_000 }, 'inline'],
    ['stay in the loop of a member at full load on a fast disk', { syncMs: 0.9, otherMs: 2, bytes: 100_000 }, 'inline'],
    ['leave a busy loop although their batches are large', { syncMs: 1.8, otherMs: 2, bytes: 100_000 }, 'inline,pool'],
  ])('%s', (_, cycle, modes) => {
    expect(sharedLoop()(3000, cycle)).toBe(modes);
  });

  it('stay in a busy loop during a short slowdown', () => {
    const run = sharedLoop();
    expect([run(100, { syncMs: 1.5, otherMs: 2 }), run(1000, { syncMs: 0.3, otherMs: 2 })]).toEqual(['inline', 'inline']);
  });

  it('leave the loop when the disk slows down, and return once the other work has ended', () => {
    const run = sharedLoop();
    expect(run(2000, { syncMs: 0.3, otherMs: 2 })).toBe('inline');
    expect(run(600, { syncMs: 0.8, otherMs: 2 })).toBe('inline,pool');
    expect(run(2000, { syncMs: 0.8, otherMs: 0.1 })).toBe('pool,inline');
  });
});
