/** A sample lasts at least this long and has at least this many calls, so that it holds more than one caller's batch. */
const [sampleMs, sampleCalls] = [1000, 32];
/** Fewer calls than this share do not shorten the wait of all others. */
const minShare = 1 / 16;

/**
 * Finds the shortest timeout that is common among the calls which join an overloaded queue. The queue is served in order, so these calls
 * starve unless those with longer timeouts are dropped after the same wait.
 */
export class ShortTimeout {
  /** Infinity until the first sample is complete. */
  ms: number = Number.POSITIVE_INFINITY;
  private timeoutsMs: number[] = [];
  private untilMs = 0;

  note(timeoutMs: number, nowMs: number): void {
    const { timeoutsMs } = this;
    if (timeoutsMs.push(timeoutMs) === 1) this.untilMs = nowMs + sampleMs;
    if (nowMs < this.untilMs || timeoutsMs.length < sampleCalls) return;
    this.ms = Float64Array.from(timeoutsMs).toSorted()[Math.floor(timeoutsMs.length * minShare)] as number;
    this.timeoutsMs = [];
  }
}
