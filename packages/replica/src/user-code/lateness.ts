import type { ShortTimeout } from '@quorate/runtime/internal';

/** The number of recent durations that set the margin. */
const samples = 8;
/** Durations vary, so work is dropped unless it has this multiple of them left. */
const marginFactor = 1.5;
/** The share of a call's time that a lasting backlog leaves for the way to and from a distant caller. */
const travelShare = 0.25;
/**
 * Each call leaves up to this much more. With one cutoff for all, the first of the calls that have arrived in one turn would always be
 * the one that runs, and callers who come later in the event loop would starve.
 */
const spreadShare = 0.125;
/** The fractions of this number's multiples are spread evenly, and follow no rhythm that callers could have. */
const goldenRatio = (1 + Math.sqrt(5)) / 2;

/**
 * The rule by which a queue of commands or queries drops work: while a backlog exists, work begins only if its answer can arrive in time.
 * Without the rule, an overloaded queue begins each call just before its deadline, so that it is fully busy and answers nobody.
 *
 * An answer needs the time that the work takes, which is measured, and the way to the caller, which a member does not know. A burst is
 * therefore served up to its deadlines. But a backlog that has outlasted a call's whole timeout is no burst, and such a call must leave a
 * share of its time for the way. That costs no throughput, because the queue has other work to do instead. Such a call also
 * waits no longer than those with the queue's short timeout, so that all have the same chance.
 */
export class Lateness {
  private readonly maxMarginMs: number;
  /** The time since which work has waited without a break, or Infinity if none waits. */
  private sinceMs = Number.POSITIVE_INFINITY;
  private durationsMs: number[] = [];
  private marginMs = 0;

  constructor(maxMarginMs: number) {
    this.maxMarginMs = maxMarginMs;
  }

  /** Notes whether work has been left for a later turn. */
  observe(hasBacklog: boolean, now: number): void {
    if (hasBacklog) this.sinceMs = Math.min(this.sinceMs, now);
    else if (this.sinceMs !== Number.POSITIVE_INFINITY) [this.sinceMs, this.durationsMs, this.marginMs] = [Infinity, [], 0];
  }

  /** Takes the time from the start of some work to its answer. The longest sample does not count, because a pause may have hit it. */
  took(ms: number): void {
    if (this.sinceMs === Number.POSITIVE_INFINITY) return;
    this.durationsMs = [...this.durationsMs.slice(1 - samples), ms];
    this.marginMs = Math.min(marginFactor * (this.durationsMs.toSorted((a, b) => b - a)[1] ?? 0), this.maxMarginMs);
  }

  /** Notes a call that joins a queue. One that has no time for the work itself is no reason to hurry the others. */
  arrived(queue: ShortTimeout, timeoutMs: number, now: number): void {
    if (this.sinceMs <= now && timeoutMs > 2 * this.marginMs) queue.note(timeoutMs, now);
  }

  /** Returns the time by which a call must be answered here. Its caller gives up at `deadlineMs`, and `number` differs from call to call. */
  dueMs(queue: ShortTimeout, deadlineMs: number, arrivedMs: number, number: number): number {
    const timeoutMs = deadlineMs - arrivedMs;
    if (arrivedMs - this.sinceMs <= timeoutMs) return deadlineMs;
    return arrivedMs + (1 - travelShare - spreadShare * ((number * goldenRatio) % 1)) * Math.min(timeoutMs, queue.ms);
  }

  isLate(dueMs: number, now: number): boolean {
    return this.sinceMs <= now && now + this.marginMs >= dueMs;
  }
}
