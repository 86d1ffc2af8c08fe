import type { Claim, TimeBudget } from './time-budget.ts';

/** Calls users' code once, or until the given time. It returns true if it must be run again. */
type Step = (untilMs: number) => boolean | void;

/** Runs the timers of leader tasks and the checks of a `clientGuard` in their order, as the time budget allows. */
export class Callbacks {
  private readonly budget: TimeBudget;
  private readonly claim: Claim;
  private readonly wake: () => void;
  private queue: Step[] = [];

  constructor(budget: TimeBudget, wake: () => void) {
    this.budget = budget;
    this.claim = budget.claim('callbacks', wake);
    this.wake = wake;
  }

  /** The caller must bound the number of its steps. */
  add(step: Step): void {
    this.queue.push(step);
    if (!this.claim.isWaiting) this.wake();
  }

  /** Called once per turn. */
  work(): void {
    const { queue, claim } = this;
    if (queue.length === 0 || !claim.begin()) return;
    let done = 0;
    // Steps that are added meanwhile wait for the next turn, because the clock may stand still.
    for (const { length } = queue; done < length;) {
      if ((queue[done] as Step)(claim.untilMs) !== true) done += 1;
      if (this.budget.host.monotonicMs() >= claim.untilMs) break;
    }
    queue.splice(0, done);
    claim.end(queue.length > 0);
  }

  stop(): void {
    this.queue = [];
  }
}
