/** The place where syncs run: `inline` in the event loop, or in the thread pool. */
export type SyncMode = 'inline' | 'pool';

/** Decides where syncs run, by their measured duration. */
export interface SyncGauge {
  readonly mode: SyncMode;
  /** Records the duration of one small sync that ended at `nowMs`. */
  record(durationMs: number, nowMs: number): void;
}

/** Limits in milliseconds. A sync in the event loop saves two thread switches, but delays heartbeats for its whole duration. */
export interface SyncLimits {
  /** Syncs move to the pool when their moving average is above this. */
  readonly slowMs: number;
  /** Syncs move to the pool after a single one that took this long: half a heartbeat interval. */
  readonly stallMs: number;
  /** Syncs return to the event loop when a quarter of the recent ones took less than this. */
  readonly fastMs: number;
  /** The shortest time in the pool. It doubles, up to `longestMs`, each time that syncs return to the pool within ten times this time. */
  readonly quarantineMs: number;
  readonly longestMs: number;
}

export const defaultSyncLimits: SyncLimits = { slowMs: 2, stallMs: 50, fastMs: 1, quarantineMs: 1_000, longestMs: 60_000 };

const recentCount = 64;
/**
 * The weight of the newest sync in the moving average, and the largest value that counts for it, in units of `slowMs`: on a busy machine
 * some syncs are slow only because this process waits for a core, and the pool would add to such waits.
 */
const weight = 1 / 32;
const outlier = 2;

/** Creates a gauge in mode `inline`: the first syncs belong to the start, when no heartbeat is due. */
export function createSyncGauge(limits: SyncLimits = defaultSyncLimits): SyncGauge {
  const recent = new Float64Array(recentCount);
  let seen = 0;
  let averageMs = 0;
  let mode: SyncMode = 'inline';
  let sinceMs = 0;
  let quarantineMs = 0;

  const enter = (next: SyncMode, nowMs: number): void => {
    mode = next;
    sinceMs = nowMs;
    seen = 0;
    averageMs = 0;
  };

  return {
    get mode(): SyncMode {
      return mode;
    },
    record(durationMs, nowMs): void {
      const counted = Math.min(durationMs, limits.slowMs * outlier);
      averageMs += (counted - averageMs) * weight;
      recent[seen++ % recentCount] = durationMs;
      if (mode === 'inline') {
        const slow = durationMs >= limits.stallMs || averageMs > limits.slowMs;
        if (!slow) return;
        const mistake = quarantineMs > 0 && nowMs - sinceMs < quarantineMs * 10;
        quarantineMs = mistake ? Math.min(quarantineMs * 2, limits.longestMs) : limits.quarantineMs;
        enter('pool', nowMs);
        return;
      }
      // Durations in the pool include the wait for the event loop, so that a busy loop looks like a slow disk. The lower quartile is not
      // affected.
      if (seen < recentCount || nowMs - sinceMs < quarantineMs) return;
      if ((recent.toSorted()[recentCount / 4] as number) >= limits.fastMs) return;
      enter('inline', nowMs);
    },
  };
}
