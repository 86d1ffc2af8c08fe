import type { ReplicaStatus } from '@quorate/replica';
import type { MetricSample } from '../metrics.ts';

/** Returns the metrics of unfinished membership changes. `prefix` is that of `repairSamples`. */
export function* changeSamples({ pendingChanges = [] }: ReplicaStatus, prefix: string): Iterable<MetricSample> {
  const overdue = pendingChanges.filter(({ isOverdue }) => isOverdue).length;
  yield {
    kind: 'gauge',
    name: `${prefix}_overdue_changes`,
    help: 'Repairs and other membership changes that are overdue.',
    value: overdue,
  };
  for (const { kind, name, id, sinceMs } of pendingChanges) {
    const help = 'When this process learned of an unfinished repair or other membership change.';
    const labels = { kind, member: name, id: id.toString(16) };
    yield { kind: 'gauge', name: `${prefix}_pending_change_timestamp_seconds`, help, value: sinceMs / 1000, labels };
  }
}

/** Returns the metrics of self-repair, if it is on. `prefix` is `quorate` for a member, and `quorate_node` for a node. */
export function repairSamples(repairs: ReplicaStatus['repairs'], prefix: string): readonly MetricSample[] {
  if (repairs === undefined) return [];
  const samples = [
    ['counter', 'self_repairs_total', 'How often this one has been replaced, over all its starts.', repairs.own],
    ['gauge', 'last_self_repair_timestamp_seconds', 'When it was last replaced, or 0.', repairs.lastAtMs / 1000],
    ['counter', 'repairs_granted_total', 'Replacements of damaged peers that this one has granted.', repairs.granted],
    ['counter', 'repairs_refused_total', 'Requests of damaged peers that this one has refused or put off.', repairs.refused],
  ] as const;
  return samples.map(([kind, name, help, value]) => ({ kind, name: `${prefix}_${name}`, help, value }));
}
