import type { TimeBudget } from '../user-code/time-budget.ts';
import { Mean } from './statistics.ts';
import type { Vitals } from './vitals.ts';

/** What a process measures of itself, and what it has concluded. The replicas of a node share the meter of the directory's replica. */
export class Meter {
  /** The number of commands and reads that were served. */
  calls = 0;
  readonly budgets: Set<TimeBudget> = new Set();
  /** True if the next write should be timed. Only a few writes per second are, so that the others cost nothing. */
  wantsWrite = false;
  readonly writeMs: Mean = new Mean();
  /** What this process tells its peers. Undefined until its first period has ended. */
  vitals: Vitals | undefined;
  /** True while this process is slow, and has decided to give up what it leads. */
  isYielding = false;
  /** Set on a node, which leads groups even while it does not lead the directory. It is called after each period. */
  onPeriod: (() => void) | undefined;
}
