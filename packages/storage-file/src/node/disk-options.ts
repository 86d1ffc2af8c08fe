import { resolveOptions } from '@quorate/interface';
import type { OptionTable } from '@quorate/interface';
import { defaultSyncLimits } from '../io/sync-mode.ts';
import type { SyncLimits } from '../io/sync-mode.ts';

const names = Object.keys(defaultSyncLimits) as (keyof SyncLimits)[];
const table = {
  of: 'nodeDisk, syncLimits',
  rules: Object.fromEntries(names.map((name) => [name, { from: 0, upTo: Infinity }])),
  defaults: defaultSyncLimits,
} as OptionTable<SyncLimits>;

/** Returns true if the caller has chosen a limit, which no other rule may then overrule. */
export function hasSyncLimits(given: Partial<SyncLimits> | undefined): boolean {
  return names.some((name) => typeof given?.[name] === 'number');
}

/** Fills in the defaults. Throws `E_USAGE` for an unknown or invalid limit. */
export function resolveSyncLimits(given: Partial<SyncLimits> | undefined): SyncLimits {
  return resolveOptions(table, given);
}
