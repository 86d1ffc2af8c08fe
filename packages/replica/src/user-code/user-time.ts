import type { Host } from '@quorate/interface';
import { CallTimes } from './call-times.ts';
import { TimeBudget } from './time-budget.ts';

/** What limits and measures users' code. A member has its own, and the replicas of a node share one. */
export interface UserTime {
  readonly budget: TimeBudget;
  readonly calls: CallTimes;
}

export function createUserTime(host: Host, sliceMs: number, scheduleRound?: () => void): UserTime {
  return { budget: new TimeBudget(host, sliceMs, scheduleRound), calls: new CallTimes(host) };
}
