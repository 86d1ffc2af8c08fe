/** A shorter wait is not taken as a sign of overload, because disks and networks have such pauses. */
const lateMs = 200;
/**
 * The length of the first measurement window; `windowMs` is that of each later one. The limit is adjusted at the end of a
 * window.
 */
const firstWindowMs = 100;
const windowMs = 250;
/** Earlier windows lose half of their weight whenever their busy time adds up to this. */
const memoryMs = 1000;

/**
 * An adaptive limit on the work in flight, for load shedding. While nothing waits long there is no limit, so that bursts are
 * accepted. Once work queues up, the limit is the measured throughput times `waitMs` (Little's law).
 *
 * Work may be counted in any unit, and must complete roughly in order of arrival. It completes in bursts, because disks sync in
 * batches and other members' commands lie in between. So each measurement window runs from one burst to another.
 *
 * A pause of the disk or the event loop also makes work wait, but the throughput around it shows only the demand, not the capacity. So
 * little work sets no limit, a new limit allows for the earlier throughput, and a limit that was never reached ends with the backlog.
 */
export class LoadLimit {
  /** The maximum amount of work in flight. Infinity while nothing waits long. */
  limit: number = Number.POSITIVE_INFINITY;
  private readonly waitMs: number;
  private readonly minLimit: number;
  /** The measured throughput per millisecond, or 0 before the first measurement. */
  private rate = 0;
  private sinceMs = 0;
  private doneBefore = 0;
  /** The largest amount in flight since `sinceMs`. */
  private peak = 0;
  /** The longest time since `sinceMs` in which no command of any member was applied. */
  private longestPauseMs = 0;
  /** The amount that had arrived by `markMs`. Once that much is complete, the time since `markMs` is a sample of the latency. */
  private mark = 0;
  private markMs = 0;
  private slowestMs = 0;
  /** The last observed applied index. `reachedMs` is the time at which it changed. */
  private reached = 0;
  private reachedMs = 0;
  /** True if the current measurement window began after a long pause. */
  private afterPause = false;
  /** True if arrivals have filled the limit since it was set. */
  private isReached = false;
  /** The amounts at the previous observation. */
  private lastArrived = 0;
  private lastInFlight = 0;
  /** The times at which the latest period without work in flight began and ended. */
  private idleFromMs = 0;
  private idleToMs = 0;
  /** The work of the recent windows, and how long the member was busy with it. Their ratio is a lower bound of the capacity. */
  private busyDone = 0;
  private busyMs = 0;

  /** `minLimit` is the amount of work that is always allowed. */
  constructor(waitMs: number, minLimit: number) {
    this.waitMs = waitMs;
    this.minLimit = minLimit;
  }

  /**
   * Updates the limit, once per turn. `arrived` is the total size of all requests so far, `inFlight` is the size of the
   * incomplete ones, and `reached` is the applied index.
   */
  observe(now: number, arrived: number, inFlight: number, reached: number): void {
    const done = arrived - inFlight;
    const waited = this.lastInFlight;
    if (arrived > this.lastArrived && inFlight >= this.limit) this.isReached = true;
    this.peak = Math.max(this.peak, inFlight);
    this.track(now, arrived, inFlight);
    this.time(now, arrived, inFlight);
    // Throughput cannot be measured while nothing at all is applied.
    if (reached === this.reached) return;
    const pauseMs = now - Math.max(this.reachedMs, this.idleToMs);
    this.reached = reached;
    this.reachedMs = now;
    this.longestPauseMs = Math.max(this.longestPauseMs, pauseMs);
    const late = Math.max(this.slowestMs, now - this.markMs) >= lateMs;
    if (late && !this.isLimited && inFlight > 0 && waited >= this.minLimit) this.limit = this.firstLimit(pauseMs);
    // A single long pause is not caused by load, so the window restarts without it. A second one in the same window is typical of
    // this disk or network, and counts.
    if (pauseMs > lateMs && !this.afterPause) {
      this.afterPause = true;
      return this.restartWindow(now, done, inFlight);
    }
    if (done === this.doneBefore) {
      if (inFlight === 0) this.sinceMs = now;
      return;
    }
    if (this.isLimited && !this.adjustLimit(now, done, late)) return;
    this.afterPause = false;
    this.restartWindow(now, done, inFlight);
  }

  /**
   * Called instead of `observe` while work is blocked by something other than load, such as a missing leader. The limit stays
   * unchanged.
   */
  suspend(now: number, arrived: number, inFlight: number): void {
    this.track(now, arrived, inFlight);
    this.mark = arrived;
    this.markMs = now;
    this.reachedMs = now;
    this.restartWindow(now, arrived - inFlight, inFlight);
  }

  /**
   * Reports work that has left `inFlight` because it timed out. It is no throughput, and the leader still has to do it. Admitting
   * new work in its place would keep the queue so long that all work times out.
   */
  abandon(amount: number): void {
    this.doneBefore += amount;
    this.limit = Math.max(this.minLimit, this.limit - amount);
  }

  private get isLimited(): boolean {
    return this.limit !== Number.POSITIVE_INFINITY;
  }

  /** Notes the amounts, and the time that has passed without work. */
  private track(now: number, arrived: number, inFlight: number): void {
    if (this.lastInFlight === 0) {
      this.idleToMs = now;
      // An idle member measures nothing, so the limit of one slow moment would otherwise shed a burst that comes hours later.
      if (now - this.idleFromMs >= this.waitMs) this.lift();
    } else if (inFlight === 0) this.idleFromMs = now;
    this.lastArrived = arrived;
    this.lastInFlight = inFlight;
  }

  /** Samples the latency of the work in flight. */
  private time(now: number, arrived: number, inFlight: number): void {
    if (arrived - inFlight < this.mark) return;
    const latencyMs = inFlight === 0 ? 0 : now - Math.max(this.markMs, this.idleToMs);
    this.slowestMs = Math.max(this.slowestMs, latencyMs);
    if (latencyMs < lateMs && !this.isReached) {
      // The backlog has gone without any shedding, so its latency was that of a pause.
      this.slowestMs = 0;
      this.lift();
    }
    this.mark = arrived;
    this.markMs = now;
  }

  /** Until the capacity is known, the queue is capped near its current size. Some room is left, because such latency may be normal here. */
  private firstLimit(pauseMs: number): number {
    // A few milliseconds of work say little about the capacity.
    const earlierRate = this.busyDone / Math.max(firstWindowMs, this.busyMs);
    return Math.max(this.peak + this.minLimit, earlierRate * (this.waitMs + pauseMs));
  }

  /** Sets the limit from the current window. Returns false if the window is still too short. */
  private adjustLimit(now: number, done: number, late: boolean): boolean {
    const elapsedMs = now - this.sinceMs;
    if (elapsedMs < (this.rate === 0 ? firstWindowMs : windowMs)) return false;
    const rate = (done - this.doneBefore) / elapsedMs;
    // Smooth the rate. Otherwise members that share a leader would oscillate between accepting too much and too little.
    this.rate = this.rate === 0 ? rate : (this.rate + rate) / 2;
    if (late || this.peak * 2 > this.limit) {
      // Add the longest pause, so that enough work is queued when the next burst begins.
      this.limit = Math.max(this.minLimit, this.rate * (this.waitMs + this.longestPauseMs));
    } else this.lift();
    return true;
  }

  private lift(): void {
    this.limit = Number.POSITIVE_INFINITY;
    this.rate = 0;
    this.isReached = false;
  }

  private restartWindow(now: number, done: number, inFlight: number): void {
    const weight = this.busyMs < memoryMs ? 1 : 0.5;
    this.busyDone = weight * this.busyDone + done - this.doneBefore;
    this.busyMs = weight * this.busyMs + now - Math.max(this.sinceMs, this.idleToMs);
    this.sinceMs = now;
    this.doneBefore = done;
    this.peak = inFlight;
    this.longestPauseMs = 0;
    this.slowestMs = 0;
  }
}
