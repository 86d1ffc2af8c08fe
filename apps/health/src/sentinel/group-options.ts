import type { GroupSettings } from '../machine/redis/group.ts';

/** The settings of a group by their names in `SENTINEL SET` and `sentinel.conf`. */
export const groupOptions: ReadonlyMap<string, keyof GroupSettings> = new Map([
  ['quorum', 'quorum'],
  ['down-after-milliseconds', 'downAfterMs'],
  ['failover-timeout', 'failoverTimeoutMs'],
  ['parallel-syncs', 'parallelSyncs'],
  ['auth-user', 'authUser'],
  ['auth-pass', 'authPass'],
] as const);

/** Parses decimal digits. Anything else becomes -1, which no setting or port allows. */
export function wholeNumber(text: string): number {
  return /^\d{1,15}$/u.test(text) ? Number(text) : -1;
}

/** Returns the setting that an option's text stands for. `groupProblem` checks its range. */
export function settingOf(field: keyof GroupSettings, text: string): Partial<GroupSettings> {
  return { [field]: field === 'authUser' || field === 'authPass' ? text : wholeNumber(text) };
}
