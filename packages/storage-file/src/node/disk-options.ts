import { defaultSyncLimits } from '../io/sync-mode.ts';
import type { SyncLimits } from '../io/sync-mode.ts';

// Released programs may pass any options to `nodeDisk` and must keep working, so a bad one gets a warning instead of an error.
function warn(name: string, reason: string): void {
  process.emitWarning(`ignored: the option "${name}" of nodeDisk, ${reason}`, 'QuorateWarning');
}

/** Warns of each option in `given` that `known` does not list. `path` is the prefix of nested names. */
export function warnOfUnknown(given: object, known: readonly string[], path = ''): void {
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined || known.includes(name)) continue;
    warn(path + name, `which takes only ${known.map((option) => path + option).join(', ')}`);
  }
}

/** Returns true if the caller has chosen a limit, which no other rule may then overrule. */
export function hasSyncLimits(given: Partial<SyncLimits> | undefined): boolean {
  return (Object.keys(defaultSyncLimits) as (keyof SyncLimits)[]).some((name) => isLimit(given?.[name]));
}

function isLimit(value: unknown): value is number {
  return typeof value === 'number' && value >= 0;
}

/** Fills in the defaults. `undefined` and `null` count as absent, and an invalid limit is replaced by its default, with a warning. */
export function resolveSyncLimits(given: Partial<SyncLimits> | undefined): SyncLimits {
  const limits = { ...defaultSyncLimits };
  const values: unknown = given ?? {};
  if (typeof values !== 'object') {
    warn('syncLimits', 'which must be an object');
    return limits;
  }
  const names = Object.keys(limits) as (keyof SyncLimits)[];
  warnOfUnknown(given ?? {}, names, 'syncLimits.');
  for (const name of names) {
    const value: unknown = given?.[name] ?? limits[name];
    if (isLimit(value)) limits[name] = value;
    else warn(`syncLimits.${name}`, `which must be a number of 0 or more; the default of ${limits[name]} applies`);
  }
  return limits;
}
