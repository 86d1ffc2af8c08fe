const spacingMs = 4;
const burst = 32;

/** Admits 250 operations a second, in the order of their arrival. */
export class RateLimit {
  #lastMs = -Infinity;

  /** Returns the time from which one more operation may begin. Within a burst, that time has passed already. */
  reserve(nowMs: number): number {
    return (this.#lastMs = Math.max(this.#lastMs, nowMs - burst * spacingMs) + spacingMs);
  }
}
