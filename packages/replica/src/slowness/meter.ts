import type { MemberId } from '@quorate/interface';
import type { TimeBudget } from '../user-code/time-budget.ts';
import { Mean } from './statistics.ts';
import type { Vitals } from './vitals.ts';

/** What a slow node needs to give up the leaders of its groups. Nodes go by their ids in the directory. */
export interface Yielding {
  /** Returns the voters of a group that should take over. There are none unless writes would be faster there. */
  readonly successorsAmong: (voters: readonly MemberId[]) => readonly MemberId[];
  readonly isSlow: (id: MemberId | undefined) => boolean;
}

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
  /** Defined while this process is slow, and has decided to give up what it leads. */
  yielding: Yielding | undefined;
  /** Set on a node, which leads groups even while it does not lead the directory. It is called after each period. */
  onPeriod: (() => void) | undefined;

  get isYielding(): boolean {
    return this.yielding !== undefined;
  }
}
