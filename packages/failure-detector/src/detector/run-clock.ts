/** Measures running time: the host's monotonic clock minus the stalls of this process. */
export interface RunClock {
  /**
   * Converts a host time to running time, monotonically. For times in the past, only the latest stall is accounted for correctly.
   */
  toRun(atMs: number): number;
  /** Converts a present or future running time to a host time. */
  toHost(runMs: number): number;
  /** Records a stall. A part that overlaps an earlier stall counts only once. Returns false if the stall adds no new time. */
  stall(fromMs: number, untilMs: number): boolean;
  /** The end and the duration of the last stall. */
  readonly lastUntilMs: number;
  readonly lastLengthMs: number;
}

/** Creates a clock without any stalls. */
export function createRunClock(): RunClock {
  let from = -Infinity;
  let until = -Infinity;
  let lostBefore = 0;
  let lost = 0;
  return {
    toRun: (atMs) => (atMs >= until ? atMs - lost : Math.min(atMs, from) - lostBefore),
    toHost(runMs) {
      // If the sum were rounded down, a timer for this time would find that the deadline has not come, and be set again for ever.
      const atMs = runMs + lost;
      return atMs - lost < runMs ? atMs + Math.abs(atMs) * Number.EPSILON : atMs;
    },
    stall(fromMs, untilMs) {
      const begin = Math.max(fromMs, until);
      if (untilMs <= begin) return false;
      from = begin;
      until = untilMs;
      lostBefore = lost;
      lost += until - from;
      return true;
    },
    get lastUntilMs() {
      return until;
    },
    get lastLengthMs() {
      return lost - lostBefore;
    },
  };
}
