import type { GroupSettings } from '../machine/redis/group.ts';

/** The settings of a group by their names in `SENTINEL SET` and `sentinel.conf`. */
export const groupOptions: ReadonlyMap<string, keyof GroupSettings> = new Map([
  ['quorum', 'quorum'],
  ['down-after-milliseconds', 'downAfterMs'],
  ['failover-timeout', 'failoverTimeoutMs'],
  ['parallel-syncs', 'parallelSyncs'],
  ['master-reboot-down-after-period', 'rebootDownAfterMs'],
  ['primary-reboot-down-after-period', 'rebootDownAfterMs'],
  ['auth-user', 'authUser'],
  ['auth-pass', 'authPass'],
] as const);

/** Parses decimal digits. Anything else becomes -1, which no setting or port allows. */
export function wholeNumber(text: string): number {
  return /^\d{1,15}$/u.test(text) ? Number(text) : -1;
}

/** Checks the setting that `groupProblem` does not: the state machine of an older member stores any value, and all must agree. */
export function rebootPeriodProblem({ rebootDownAfterMs = 0 }: Partial<GroupSettings>): string | undefined {
  return rebootDownAfterMs < 0 ? 'master-reboot-down-after-period must be a whole number of milliseconds' : undefined;
}

/** Returns the setting that an option's text stands for. `groupProblem` checks its range. */
export function settingOf(field: keyof GroupSettings, text: string): Partial<GroupSettings> {
  return { [field]: field === 'authUser' || field === 'authPass' ? text : wholeNumber(text) };
}
