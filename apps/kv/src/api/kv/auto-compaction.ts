import type { MvccStore } from '../../store/mvcc/mvcc-store.ts';
import type { EtcdSettings } from '../etcd-settings.ts';

/**
 * In periodic mode, the revision is sampled at this fraction of the retention period, so history exceeds the period by at most
 * that much.
 */
const sampleFraction = 0.1;
const maxSampleIntervalMs = 3_600_000;
/**
 * The interval between compactions in revision mode, as in etcd. Compacting more often under load would keep aborting paginated
 * lists.
 */
const revisionModeIntervalMs = 300_000;

/**
 * Decides when and at which revision to compact automatically. Every member runs it, so that a new leader continues where the old
 * one stopped.
 */
export class AutoCompaction {
  private readonly rule: EtcdSettings['retention'];
  /** The store's revision at earlier times, oldest first. */
  private readonly samples: { readonly atMs: number; readonly revision: number }[] = [];
  private dueRevision = 0;
  private chosenMs = -Infinity;

  constructor(rule: EtcdSettings['retention']) {
    this.rule = rule;
  }

  /** Returns the revision at which to compact now, or undefined if no compaction is due. */
  due(
    now: number,
    { revision, compacted, revisionTimes }: Pick<MvccStore, 'revision' | 'compacted' | 'revisionTimes'>,
    clusterMs: number,
  ): number | undefined {
    const { rule, samples } = this;
    if (rule === undefined) return undefined;
    const first = Math.max(compacted, 1);
    if ('durationMs' in rule) {
      if (now - (samples.at(-1)?.atMs ?? -Infinity) >= Math.min(rule.durationMs * sampleFraction, maxSampleIntervalMs))
        samples.push({ atMs: now, revision });
      while (now - (samples[0]?.atMs ?? now) >= rule.durationMs) this.dueRevision = samples.shift()?.revision ?? 0;
    } else if (revision - rule.revisions > first && now - this.chosenMs >= revisionModeIntervalMs) {
      this.chosenMs = now;
      this.dueRevision = revision - rule.revisions;
    }
    // Until this process has run for a whole period, the coarser marks of the store stand in for its samples.
    const isYoung = 'durationMs' in rule && this.dueRevision === 0;
    const due = isYoung ? revisionTimes.valueAt(clusterMs - rule.durationMs, revision) : this.dueRevision;
    return due > first ? due : undefined;
  }
}
