import { ConsensusError } from '@quorate/interface';
import type { Claim, TimeBudget } from '@quorate/replica/internal';

interface Job {
  /** Undefined once the job has expired. */
  run: (() => void) | undefined;
  readonly deadlineMs: number;
  readonly reject: (error: unknown) => void;
  next: Job | undefined;
}

/** The number of microtasks after which the loop of a watcher has got its value. */
const callerSteps = 8;
/** The maximum number of reads whose functions wait. It equals the default of `limits.pendingReads`. */
const maxReads = 65_536;

/**
 * Runs functions outside the member's turns, in the order of their calls, as the time budget allows. The time between two functions in one
 * iteration of the event loop is charged too, because the callers' loops run then.
 */
export class TimeSlices {
  readonly #host: TimeBudget['host'];
  readonly #claim: Claim;
  #first: Job | undefined;
  #last: Job | undefined;
  #size = 0;
  /** A lower bound on the deadlines of the jobs. */
  #earliestMs = Number.POSITIVE_INFINITY;
  #isPumping = false;
  /** True from the first function of an iteration of the event loop until the end of that iteration. */
  #isOpen = false;
  #isReleased = false;

  constructor(budget: TimeBudget, kind: 'reads' | 'watchers') {
    this.#host = budget.host;
    this.#claim = budget.claim(kind, () => {
      this.#expire();
      void this.#pump();
    });
  }

  /** Each watcher has at most one function waiting, which bounds the queue. */
  run<T>(work: () => T, deadlineMs: number = Number.POSITIVE_INFINITY): Promise<T> {
    return new Promise((resolve, reject) => {
      const job: Job = { run: () => resolve(work()), deadlineMs, reject, next: undefined };
      if (this.#last === undefined) this.#first = job;
      else this.#last.next = job;
      this.#last = job;
      this.#size += 1;
      this.#earliestMs = Math.min(this.#earliestMs, deadlineMs);
      if (!this.#claim.isWaiting || this.#isReleased) void this.#pump();
    });
  }

  /** Runs the function of a read, unless its caller has stopped waiting by then. */
  read<T>(work: () => T, deadlineMs: number, signal?: { readonly aborted: boolean }): Promise<T> {
    if (this.#size >= maxReads) return Promise.reject(refusal('E_OVERLOADED', 'too many reads are pending. Try again later.'));
    return this.run(() => {
      if (signal?.aborted === true) throw refusal('E_ABORTED', 'the caller stopped waiting.');
      return work();
    }, deadlineMs);
  }

  /** Runs all functions from now on without waiting for the budget, whose member has stopped. */
  release(): void {
    this.#isReleased = true;
    void this.#pump();
  }

  async #pump(): Promise<void> {
    if (this.#isPumping) return;
    this.#isPumping = true;
    // No function runs on its caller's stack, or inside a turn.
    await Promise.resolve();
    for (let job = this.#first; job !== undefined && (this.#isReleased || this.#begin()); job = this.#first) {
      this.#first = job.next;
      this.#size -= 1;
      if (job.next === undefined) this.#last = undefined;
      // A dead job in the old generation would otherwise keep all later ones alive.
      job.next = undefined;
      try {
        job.run?.();
      } catch (error) {
        job.reject(error);
      }
      if (!this.#isReleased) this.#claim.end(false);
      for (let i = 0; i < callerSteps; i++) await Promise.resolve();
    }
    this.#isPumping = false;
  }

  /** Only a job that has had to wait can expire, so a local read needs no time. */
  #expire(): void {
    const nowMs = this.#host.monotonicMs();
    if (nowMs < this.#earliestMs) return;
    this.#earliestMs = Number.POSITIVE_INFINITY;
    for (let job = this.#first; job !== undefined; job = job.next) {
      if (job.run === undefined) continue;
      if (job.deadlineMs > nowMs) this.#earliestMs = Math.min(this.#earliestMs, job.deadlineMs);
      else {
        job.run = undefined;
        job.reject(refusal('E_TIMEOUT', 'the deadline passed behind other reads. Send fewer or cheaper ones.'));
      }
    }
  }

  #begin(): boolean {
    if (this.#isOpen) this.#claim.chargeGap();
    if (!this.#claim.begin()) return (this.#isOpen = false);
    if (!this.#isOpen) this.#host.endOfTurn(() => (this.#isOpen = false));
    return (this.#isOpen = true);
  }
}

function refusal(code: 'E_OVERLOADED' | 'E_ABORTED' | 'E_TIMEOUT', text: string): ConsensusError {
  return new ConsensusError(code, text, 'not-applied');
}
