import { resolveOptions } from '@quorate/interface';
import type { Tenure } from '@quorate/interface';
import { timeRange } from '../option-ranges.ts';
import { expiryTimer, type ExpiryTimer } from '../stalls/expiry-timer.ts';
import { fixedTimeout } from '../strategies/fixed-timeout.ts';
import { ReportedExpiries, retryMs } from './reported-expiries.ts';

/** The options of {@link ExpiryTracker}. */
export interface ExpiryTrackerOptions<Id> {
  /** The clock and timers to use: the leader's `Tenure`. */
  readonly clock: Pick<Tenure, 'now' | 'at'>;
  /**
   * Called when an id has timed out; propose its expiry here. A proposal can be lost, so the call is repeated until `track` or
   * `forget` is called for that id: after a second, then with a backoff of up to 8 s, and not while earlier expiries are being applied.
   */
  readonly onExpired: (id: Id) => void;
  /**
   * If set, the tracker checks at this interval while it tracks any id, instead of at each deadline. It is then less precise, but
   * notices every stall. Default: not set; above 0, up to a day.
   */
  readonly checkIntervalMs?: number | undefined;
  /** The number of ids that one check expires, so that a mass expiry does not delay other requests. Default 512; at least 1. */
  readonly maxExpiriesPerCheck?: number;
  /**
   * The number of ids that may be reported and not yet passed to `track` or `forget`. Further expiries wait, so that a mass expiry
   * does not fill the leader's queue and make it refuse clients. Default: no limit; at least 1.
   */
  readonly maxPendingExpiries?: number | undefined;
  /** The number of items that `adopt` takes in one turn. Default 2048, which take a few milliseconds; at least 1. */
  readonly maxAdoptionsPerTurn?: number;
  /**
   * The number of consecutive stalls of this process that extend all deadlines. It is limited so that an overloaded leader still
   * expires ids. Default 3; at least 0.
   */
  readonly maxStallExtensions?: number;
  /** By how much all changes of leader together extend a timeout whose age `adopt` is told. Default 60 000; at least 0. */
  readonly maxExtensionMs?: number;
}

type Settings<Id> = Required<ExpiryTrackerOptions<Id>>;

const defaults = {
  checkIntervalMs: undefined,
  maxExpiriesPerCheck: 512,
  maxPendingExpiries: undefined,
  maxAdoptionsPerTurn: 2048,
  maxStallExtensions: 3,
  maxExtensionMs: 60_000,
};
const rules = {
  clock: { having: ['now', 'at'] },
  onExpired: { type: 'function' },
  checkIntervalMs: timeRange,
  maxExpiriesPerCheck: { wholeFrom: 1 },
  maxPendingExpiries: { wholeFrom: 1 },
  maxAdoptionsPerTurn: { wholeFrom: 1 },
  maxStallExtensions: { wholeFrom: 0 },
  maxExtensionMs: { wholeFrom: 0 },
} as const;

/** The least time between two checks, in which the leader serves its clients. */
const pauseMs = 5;
/** A check that is later than this means that the process stalled, so renewals may be waiting unread. */
const stallToleranceMs = 100;
/** The time that a client gets to reach a new leader, however old its last renewal is. The whole cluster may have been paused. */
const reconnectMs = 10_000;

/**
 * Times leases, sessions or heartbeats on a leader, for one tenure. It reports expiries in batches, repeats them until they are
 * applied, and extends all deadlines when this process has stalled. Throws `RangeError` (`E_USAGE`) on invalid options.
 *
 * @example
 * ```ts
 * const tracker = new ExpiryTracker<string>({ clock: tenure, onExpired: (id) => tenure.propose(expireCommand(id)) });
 * tracker.adopt(sessions.values(), ({ id, ttlMs, renewal }) => [id, ttlMs, tenure.ageMs?.(renewal)]);
 * tracker.track('s1', 10_000); // when a renewal is applied
 * tracker.forget('s1'); // when the session's end is applied
 * tracker.stop(); // when the tenure ends
 * ```
 */
export class ExpiryTracker<Id> {
  readonly #options: Settings<Id>;
  readonly #detector = fixedTimeout().create<Id>();
  /** The ids that were reported. For these, the detector times the repetition instead of their own timeout. */
  readonly #reported = new ReportedExpiries<Id>();
  /** The ids that were adopted with less than their timeout, which `renew` therefore does not know. */
  readonly #shortened = new Set<Id>();
  readonly #timer: ExpiryTimer;
  /** The unfinished adoptions that continue at the next check. Only `checkIntervalMs` uses them. */
  readonly #adoptions: ((nowMs: number) => void)[] = [];
  #isStopped = false;

  constructor(options: ExpiryTrackerOptions<Id>) {
    this.#options = resolveOptions<Settings<Id>>({ of: 'ExpiryTracker', defaults, rules }, options);
    const { clock, checkIntervalMs, maxStallExtensions } = this.#options;
    this.#timer = expiryTimer({
      clock,
      detector: this.#detector,
      toleranceMs: stallToleranceMs,
      lookbackMs: checkIntervalMs ?? stallToleranceMs,
      maxStallExtensions,
      onDue: (nowMs) => this.#check(nowMs),
    });
  }

  /** Starts or restarts the timeout of an id. `timeoutMs` must be above 0. */
  track(id: Id, timeoutMs: number): void {
    this.#reported.withdraw(id);
    this.#shortened.delete(id);
    this.#detector.expect(id, this.#options.clock.now(), { timeoutMs });
    this.#schedule();
  }

  /**
   * Restarts the timeout that an id has already, which is cheaper than `track`. Returns false and does nothing if the id is not
   * tracked, has been reported, or was adopted with less than its timeout; call `track` then.
   */
  renew(id: Id): boolean {
    if (this.#reported.has(id) || this.#shortened.has(id) || !this.#isTracked(id)) return false;
    this.#detector.heartbeat(id, this.#options.clock.now());
    this.#schedule();
    return true;
  }

  /** Stops tracking an id. An unknown id is ignored. */
  forget(id: Id): void {
    if (this.#reported.has(id)) this.#reported.applied(id, this.#options.clock.now());
    this.#detector.forget(id);
    this.#shortened.delete(id);
  }

  /**
   * Tracks what a new leader inherits, each with its full timeout. It takes one batch of `items` per turn or check, so pass a live
   * view such as `map.values()`, which skips what is deleted meanwhile. An item is skipped if `timeoutOf` returns undefined, or if
   * its id is tracked by then.
   *
   * Give the time since the last renewal as `ageMs`, or an id never expires while leaders change more often than its timeout. The age
   * beyond `maxExtensionMs` is taken off the timeout, down to 10 s.
   */
  adopt<Item>(
    items: Iterable<Item>,
    timeoutOf: (item: Item) => readonly [id: Id, timeoutMs: number, ageMs?: number | undefined] | undefined,
  ): void {
    const { clock, checkIntervalMs, maxAdoptionsPerTurn, maxExtensionMs } = this.#options;
    const iterator = items[Symbol.iterator]();
    const takeBatch = (nowMs: number): void => {
      if (this.#isStopped) return;
      for (let left = maxAdoptionsPerTurn; left > 0; left--) {
        const next = iterator.next();
        if (next.done === true) return;
        const entry = timeoutOf(next.value);
        if (entry === undefined || this.#isTracked(entry[0])) continue;
        const [id, fullMs, ageMs = 0] = entry;
        const timeoutMs = Math.min(fullMs, Math.max(fullMs + maxExtensionMs - ageMs, reconnectMs));
        if (timeoutMs < fullMs) this.#shortened.add(id);
        this.#detector.expect(id, clock.now(), { timeoutMs });
        // A check at a fixed interval schedules the next one itself.
        if (checkIntervalMs === undefined) this.#schedule();
      }
      if (checkIntervalMs === undefined) clock.at(nowMs, () => takeBatch(clock.now()));
      else this.#adoptions.push(takeBatch);
    };
    if (checkIntervalMs === undefined) return takeBatch(clock.now());
    this.#adoptions.push(takeBatch);
    return this.#schedule();
  }

  /** Returns the fraction of an id's timeout that has passed; 1 once it was reported, and undefined if it is not tracked. */
  suspicion(id: Id): number | undefined {
    return this.#reported.has(id) ? 1 : this.#detector.suspicion(id, this.#options.clock.now());
  }

  /** Ends all timers for good. Call it when the tenure ends, or when a snapshot replaces the state. */
  stop(): void {
    this.#isStopped = true;
    this.#timer.stop();
  }

  get #isFull(): boolean {
    return this.#reported.size >= (this.#options.maxPendingExpiries ?? Infinity);
  }

  #isTracked(id: Id): boolean {
    // Whether there is a status does not depend on the time.
    return this.#detector.status(id, 0) !== undefined;
  }

  #schedule(): void {
    const { clock, checkIntervalMs } = this.#options;
    if (checkIntervalMs === undefined) this.#timer.setIfEarlier(this.#detector.nextDeadlineMs);
    else if (!this.#timer.isSet) this.#timer.set(clock.now() + checkIntervalMs);
  }

  #check(nowMs: number): void {
    const { checkIntervalMs, maxExpiriesPerCheck, onExpired } = this.#options;
    // Repetitions must not wait behind the ids that are held back, or one lost batch would stop all expiries.
    const expired = this.#isFull
      ? this.#reported.ids().filter((id) => this.#detector.status(id, nowMs) === 'suspect')
      : this.#detector.expired(nowMs);
    let isBehind = this.#isFull || expired.length > maxExpiriesPerCheck;
    for (const id of expired.slice(0, maxExpiriesPerCheck)) {
      // An earlier call of `onExpired` may have renewed or forgotten this id, or stopped the tracker.
      if (this.#isStopped || this.#detector.status(id, nowMs) !== 'suspect') continue;
      if (this.#isFull && !this.#reported.has(id)) {
        isBehind = true;
        continue;
      }
      const waitMs = this.#reported.dueMs(id) - nowMs;
      // Look again within `retryMs`, because an expiry that is applied meanwhile can bring the repetition forward.
      this.#detector.expect(id, nowMs, { timeoutMs: waitMs > 0 ? Math.min(waitMs, retryMs) : retryMs });
      if (waitMs > 0) continue;
      this.#reported.reported(id, nowMs);
      onExpired(id);
    }
    for (const takeBatch of this.#adoptions.splice(0)) takeBatch(nowMs);
    // The ids beyond this batch have expired already, so the detector has no deadline for them.
    const dueMs = isBehind ? nowMs : this.#detector.nextDeadlineMs;
    if (checkIntervalMs === undefined) this.#timer.setIfEarlier(Math.max(dueMs, nowMs + pauseMs));
    else if (dueMs < Infinity || this.#adoptions.length > 0) this.#schedule();
  }
}
