import type { LoopShare } from './loop-share.ts';

/** Where syncs run: `inline` blocks the event loop, and `pool` stands for any other thread. */
export type SyncMode = 'inline' | 'pool';

/** Decides where syncs run, by their measured duration. */
export interface SyncGauge {
  readonly mode: SyncMode;
  /**
   * Records the duration of one small sync that ended at `nowMs`, and how many bytes it wrote. Returns the duration without the wait
   * for a CPU. `isNet` says that the caller has left that out already.
   */
  record(durationMs: number, nowMs: number, bytes?: number, isNet?: boolean): number;
}

/**
 * The thresholds, in milliseconds, that decide where syncs run. A sync in the event loop saves two thread switches, but delays
 * heartbeats for its whole duration. For a larger batch, `slowMs` and `fastMs` apply to each 128 KiB. If no threshold is given,
 * syncs also leave the event loop once they take over 5 % of the time from a loop with other work.
 */
export interface SyncLimits {
  /** Syncs leave the event loop if their moving average reaches this. Default 2. */
  readonly slowMs: number;
  /** Syncs leave the event loop after a single one that took this long. Default 50, half of the default heartbeat interval. */
  readonly stallMs: number;
  /** Syncs return to the event loop once a quarter of the recent ones took less than this. Default 1. */
  readonly fastMs: number;
  /**
   * The minimum stay outside the event loop. Default 1000. It doubles, up to `longestMs` (default 60 000), whenever syncs have to
   * leave the event loop again within ten times the previous stay.
   */
  readonly quarantineMs: number;
  readonly longestMs: number;
}

export const defaultSyncLimits: SyncLimits = { slowMs: 2, stallMs: 50, fastMs: 1, quarantineMs: 1_000, longestMs: 60_000 };

const recentCount = 64;
/** `slowMs` and `fastMs` apply to this much of a larger batch, whose transfer would otherwise make a fast disk look slow. */
const unitBytes = 131_072;
/**
 * `weight` is the share of the newest sync in the moving average, and `outlier` caps each sample at that multiple of `slowMs`. On
 * a busy machine some syncs are slow because a thread of the kernel waits for a CPU, and only Linux reports waits at all.
 */
const weight = 1 / 32;
const outlier = 2;

/**
 * Creates a gauge that starts in mode `inline`, because the first syncs happen during startup, when no heartbeat is due. `cpuWaitMs` tells
 * how long the sync that has just ended waited for a CPU. That time does not count, because another thread would only add to it.
 * With `share`, syncs also stay out of a loop from which they would take too much.
 */
export function createSyncGauge(
  limits: SyncLimits = defaultSyncLimits,
  cpuWaitMs: () => number = () => 0,
  share?: LoopShare,
): SyncGauge {
  /** For each recent sync, 1 if it took less than `fastMs`. */
  const recent = new Uint8Array(recentCount);
  let fastCount = 0;
  let seen = 0;
  let averageMs = 0;
  let sinceMs = 0;
  let quarantineMs = 0;

  const enter = (next: SyncMode, nowMs: number): void => {
    gauge.mode = next;
    sinceMs = nowMs;
    seen = 0;
    averageMs = 0;
  };

  const gauge: SyncGauge & { mode: SyncMode } = {
    mode: 'inline',
    record(elapsedMs, nowMs, bytes = 0, isNet = false): number {
      const { mode } = gauge;
      // Asking costs a system call, and a fast sync needs no excuse.
      const isFast = elapsedMs < (mode === 'inline' ? limits.slowMs : limits.fastMs);
      const durationMs = isFast || isNet ? elapsedMs : Math.max(elapsedMs - cpuWaitMs(), 0);
      const perUnitMs = durationMs / Math.max(bytes / unitBytes, 1);
      const counted = Math.min(perUnitMs, limits.slowMs * outlier);
      averageMs += (counted - averageMs) * weight;
      const position = seen++ % recentCount;
      const wasFast = Number(perUnitMs < limits.fastMs);
      fastCount += wasFast - (recent[position] as number);
      recent[position] = wasFast;
      share?.record(durationMs, bytes, mode === 'inline' ? elapsedMs : 0, nowMs);
      const takesTooMuch = share?.isTooLarge === true;
      if (mode === 'inline') {
        const slow = durationMs >= limits.stallMs || averageMs >= limits.slowMs || takesTooMuch;
        if (!slow) return durationMs;
        const mistake = quarantineMs > 0 && nowMs - sinceMs < quarantineMs * 10;
        quarantineMs = mistake ? Math.min(quarantineMs * 2, limits.longestMs) : limits.quarantineMs;
        enter('pool', nowMs);
        return durationMs;
      }
      // Durations in the pool include the wait for the event loop, so a busy loop looks like a slow disk. The lower quartile is
      // used because that wait does not affect it.
      if (seen < recentCount || nowMs - sinceMs < quarantineMs || takesTooMuch) return durationMs;
      if (fastCount > recentCount / 4) enter('inline', nowMs);
      return durationMs;
    },
  };
  return gauge;
}
