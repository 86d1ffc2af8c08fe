import type { ReplicaStatus } from '@quorate/replica';
import type { MetricSample } from '../metrics.ts';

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
