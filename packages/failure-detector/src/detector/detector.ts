import { invariant } from '@quorate/interface';
import type { Expectation, FailureDetector, PeerStatus, StatusChange } from '@quorate/interface';
import { DeadlineHeap, type Timed } from './deadline-heap.ts';
import type { Estimator, StrategyModel } from './estimator.ts';
import { createRunClock } from './run-clock.ts';

/** The state of one watched peer. Its times are in running time, which excludes stalls of this process (see `RunClock`). */
interface Watched<Peer> extends Timed {
  readonly peer: Peer;
  readonly incarnation: number;
  readonly estimator: Estimator;
  /** The time of the last heartbeat, or the time at which watching began. */
  lastHeartbeat: number;
  sequence: number;
  /** True after the first heartbeat. */
  hasHeartbeat: boolean;
  status: PeerStatus;
  /**
   * `stalls` is the number of stalls as of the last heartbeat. `floor` is the deadline that the peer had before the latest stall;
   * heartbeats never move its deadline below that.
   */
  stalls: number;
  floor: number;
}

/** Creates the detector that all strategies share. A strategy contributes only its estimator and threshold. */
export function createDetector<Peer>(
  strategy: StrategyModel,
  onChange: ((change: StatusChange<Peer>) => void) | undefined,
): FailureDetector<Peer> {
  return new Detector(strategy, onChange);
}

class Detector<Peer> implements FailureDetector<Peer> {
  readonly threshold: number;
  readonly #strategy: StrategyModel;
  readonly #onChange: ((change: StatusChange<Peer>) => void) | undefined;
  readonly #watched = new Map<Peer, Watched<Peer>>();
  /** The peers that are trusted. */
  readonly #trusted = new DeadlineHeap<Watched<Peer>>();
  /** The peers that are suspected, the longest suspected first. */
  readonly #suspected = new Set<Peer>();
  readonly #clock = createRunClock();
  #stalls = 0;

  constructor(strategy: StrategyModel, onChange: ((change: StatusChange<Peer>) => void) | undefined) {
    this.threshold = strategy.threshold;
    this.#strategy = strategy;
    this.#onChange = onChange;
  }

  expect(peer: Peer, atMs: number, terms: Expectation = {}): void {
    const timeoutMs = terms.timeoutMs ?? this.#strategy.firstTimeoutMs;
    invariant(timeoutMs > 0, 'the timeout must be above 0');
    const now = this.#advance(atMs);
    const before = this.#watched.get(peer);
    this.forget(peer);
    const one: Watched<Peer> = {
      peer,
      incarnation: terms.incarnation ?? 0,
      estimator: this.#strategy.estimator(timeoutMs),
      lastHeartbeat: now,
      sequence: -Infinity,
      hasHeartbeat: false,
      status: 'trust',
      stalls: this.#stalls,
      floor: -Infinity,
      deadline: now + timeoutMs,
      key: 0,
      position: -1,
    };
    this.#watched.set(peer, one);
    this.#trusted.add(one);
    if (before?.status === 'suspect') this.#report(one, atMs);
  }

  heartbeat(peer: Peer, atMs: number, sequence?: number): boolean {
    const now = this.#advance(atMs);
    const one = this.#watched.get(peer);
    if (one === undefined) return false;
    if (sequence !== undefined) {
      if (sequence <= one.sequence) return true;
      one.sequence = sequence;
    }
    if (one.stalls !== this.#stalls) {
      one.stalls = this.#stalls;
      one.floor = one.deadline;
    }
    const overdue = this.#clock.toRun(one.estimator.beat(atMs, sequence, !this.#isBacklog(one, atMs)));
    one.hasHeartbeat = true;
    one.lastHeartbeat = Math.max(one.lastHeartbeat, now);
    // Heartbeats that queued up during a stall arrive together, and the first of them may be overdue although the peer sent it in time.
    one.deadline = Math.max(overdue, one.lastHeartbeat, one.floor);
    if (one.status === 'trust') this.#trusted.moved(one);
    else if (one.deadline > now) this.#restore(one, atMs);
    return true;
  }

  forget(peer: Peer): void {
    const one = this.#watched.get(peer);
    if (one === undefined) return;
    this.#watched.delete(peer);
    if (one.status === 'trust') this.#trusted.remove(one);
    else this.#suspected.delete(peer);
  }

  suspicion(peer: Peer, nowMs: number): number | undefined {
    const one = this.#watched.get(peer);
    if (one === undefined) return undefined;
    const now = this.#clock.toRun(nowMs);
    const silent = Math.max(0, now - one.lastHeartbeat);
    const allowed = one.deadline - one.lastHeartbeat;
    const level = one.hasHeartbeat ? one.estimator.level(silent, allowed) : (this.threshold * silent) / allowed;
    // The level is clamped so that it agrees with the deadline, from which it may differ by rounding.
    return this.#isOverdue(one, now) ? Math.max(level, this.threshold) : Math.min(level, this.threshold * (1 - Number.EPSILON));
  }

  status(peer: Peer, nowMs: number): PeerStatus | undefined {
    const one = this.#watched.get(peer);
    if (one === undefined) return undefined;
    return this.#isOverdue(one, this.#clock.toRun(nowMs)) ? 'suspect' : 'trust';
  }

  expired(nowMs: number): readonly Peer[] {
    this.#advance(nowMs);
    return [...this.#suspected];
  }

  get nextDeadlineMs(): number {
    const first = this.#trusted.first();
    return first === undefined ? Infinity : this.#clock.toHost(first.deadline);
  }

  stalled(fromMs: number, untilMs: number): void {
    this.#advance(fromMs);
    if (this.#clock.stall(fromMs, untilMs)) this.#stalls += 1;
  }

  /** Suspects all peers whose deadlines have passed, in the order of the deadlines. Returns the running time. */
  #advance(nowMs: number): number {
    invariant(Number.isFinite(nowMs), 'the time must be a finite number');
    const now = this.#clock.toRun(nowMs);
    for (let first = this.#trusted.first(); first !== undefined && first.deadline <= now; first = this.#trusted.first()) {
      this.#trusted.remove(first);
      first.status = 'suspect';
      this.#suspected.add(first.peer);
      this.#report(first, this.#clock.toHost(first.deadline));
    }
    return now;
  }

  #restore(one: Watched<Peer>, atMs: number): void {
    this.#suspected.delete(one.peer);
    one.status = 'trust';
    this.#trusted.add(one);
    this.#report(one, atMs);
  }

  #report({ peer, incarnation, status }: Watched<Peer>, atMs: number): void {
    this.#onChange?.({ peer, incarnation, status, atMs });
  }

  #isOverdue(one: Watched<Peer>, now: number): boolean {
    return one.status === 'suspect' || one.deadline <= now;
  }

  /**
   * True for a heartbeat that the kernel may have queued during a stall. Such heartbeats are read within an interval after the stall, much
   * closer together than they were sent.
   */
  #isBacklog({ estimator }: Watched<Peer>, atMs: number): boolean {
    const { lastUntilMs, lastLengthMs } = this.#clock;
    return atMs < lastUntilMs + Math.min(lastLengthMs, estimator.intervalMs);
  }
}
