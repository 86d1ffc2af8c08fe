import type { Plan } from '@quorate/simulator';
import { hasSlowMember } from '../slow-member.ts';

/** How often plans contain each kind of fault. A setting, such as the scrub, counts once per plan. Absent kinds are left out. */
export type DrawnFaults = Readonly<Record<string, number>>;

/** The settings that bring faults of their own. The names are keys of JSON reports, so they must not change. */
export const faultSettings: Readonly<Record<string, (plan: Plan) => boolean>> = {
  scrub: ({ scrubIntervalMs }) => scrubIntervalMs !== undefined,
  'slow-member': hasSlowMember,
  'state-on-disk': ({ engines }) => engines !== undefined,
  'windows-rules': ({ disk }) => disk.windows !== undefined,
  'held-files': ({ disk }) => (disk.windows?.heldFiles ?? 0) > 0,
  'wiped-majority': ({ wipesMajority }) => wipesMajority,
  'new-version': ({ program }) => program?.releases.some(({ version }) => version > 1) === true,
  'move-from-commands': ({ program }) => program?.releases.some(({ hasCommands }) => hasCommands) === true,
  'edited-initial': ({ program }) => program?.releases.some(({ edits }) => edits !== undefined) === true,
  'leader-task': ({ program }) => program?.hasLeaderTask === true,
  'memory-limit': ({ program }) => (program?.memoryLimitBytes ?? 0) > 0,
  'slow-calls': ({ program }) => program?.slowCalls !== undefined,
};

/** Counts the faults of a plan, including those that will find no target. */
export function drawnFaults(plan: Plan): DrawnFaults {
  const counts: Record<string, number> = {};
  for (const { kind } of [...plan.actions, ...(plan.nodeActions ?? [])]) counts[kind] = (counts[kind] ?? 0) + 1;
  for (const [name, isIn] of Object.entries(faultSettings)) if (isIn(plan)) counts[name] = 1;
  return counts;
}
