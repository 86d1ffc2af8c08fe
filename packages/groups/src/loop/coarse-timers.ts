import type { Host } from '@quorate/interface';

/** A timer that is at most this far away is exact. */
const exactMs = 50;
/** Later deadlines are rounded up to a multiple of this. */
const stepMs = 10;

/** The timers that share a deadline, and the host's one timer for them. */
interface Bucket {
  readonly timers: Set<{ readonly run: () => void }>;
  readonly armed: { cancel(): void };
}

/**
 * Rounds distant deadlines up, so that the heartbeats of many groups leave in one turn and share packets. The host holds one timer
 * for each step, however many replicas there are.
 */
export class CoarseTimers {
  readonly #host: Host;
  readonly #buckets = new Map<number, Bucket>();

  constructor(host: Host) {
    this.#host = host;
  }

  /** Implements {@link Host.at}. */
  at(deadlineMs: number, run: () => void): { cancel(): void } {
    if (!Number.isFinite(deadlineMs) || deadlineMs - this.#host.monotonicMs() <= exactMs) return this.#host.at(deadlineMs, run);
    const step = Math.ceil(deadlineMs / stepMs);
    const bucket = this.#buckets.get(step) ?? this.#open(step);
    const timer = {
      run,
      cancel: (): void => {
        if (!bucket.timers.delete(timer) || bucket.timers.size > 0) return;
        // An armed timer would keep the process alive.
        bucket.armed.cancel();
        this.#buckets.delete(step);
      },
    };
    bucket.timers.add(timer);
    return timer;
  }

  #open(step: number): Bucket {
    const timers: Bucket['timers'] = new Set();
    const fire = (): void => {
      this.#buckets.delete(step);
      try {
        for (const timer of timers) {
          timers.delete(timer);
          timer.run();
        }
      } finally {
        // An error must reach the process, but the remaining timers still have to fire.
        if (timers.size > 0) this.#host.endOfTurn(fire);
      }
    };
    const bucket = { timers, armed: this.#host.at(step * stepMs, fire) };
    this.#buckets.set(step, bucket);
    return bucket;
  }
}
