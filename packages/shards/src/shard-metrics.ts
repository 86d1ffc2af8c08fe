import { createMetrics, prefixedGauge } from '@quorate/member/internal';
import type { MetricSample } from '@quorate/member/internal';
import type { NodeEngine } from './engine/node-engine.ts';
import type { PartitionState } from './partition/partition-state.ts';
import { noQuota } from './shard-options.ts';
import type { Shards } from './start-shards.ts';

const gauge = prefixedGauge('quorate_node');

/** Returns a function that renders the metrics of a node's spaces, summed over its replicas. */
export function shardMetrics(
  { partitions, counters, options, node, snapshots, pauses }: Shards,
  engine?: NodeEngine,
): () => string {
  const metrics = createMetrics();
  const sum = (of: (state: PartitionState) => number): number =>
    [...partitions.running.values()].reduce((total, { machine }) => total + of(machine.state), 0);
  const quotaBytes = (): number =>
    options.quotaBytes === noQuota && engine !== undefined
      ? Math.min(noQuota, partitions.bytes() + engine.freeBytes())
      : options.quotaBytes;
  metrics.collect(() => [
    gauge('partitions', "This node's running replicas of partitions.", partitions.running.size),
    gauge(
      'records',
      'The records in them.',
      sum(({ records }) => records.size),
    ),
    gauge('record_bytes', 'Their size, as the quota counts it.', partitions.bytes()),
    gauge('quota_bytes', "This node's quota.", quotaBytes()),
    gauge(
      'is_full',
      'Whether this node has used up its quota, memory or disk.',
      Number(node.directory.nodes.get(node.self)?.isFull ?? false),
    ),
    gauge(
      'locked_keys',
      "The keys that transactions have locked in this node's replicas.",
      sum(({ locks }) => locks.size),
    ),
    gauge('waiting_calls', 'The calls that wait here for a locked or moving key.', partitions.waiting),
    counter('transaction_attempts', "Attempts at this node's transactions over several partitions.", counters.attempts),
    counter('transaction_commits', 'Those of them that this node has seen commit.', counters.commits),
    counter(
      'conflicts',
      "Attempts at this node's commands and transactions that met a locked or moving key.",
      counters.conflicts,
    ),
    counter('transaction_recoveries', 'Transactions whose outcome this node has found out as a leader.', counters.recoveries),
    counter(
      'forwarded_transactions',
      'Transactions on a hot key that this node has sent to the queue at another.',
      counters.forwarded,
    ),
    counter('batched_transactions', 'Transactions on a hot key that this node has committed in batches.', counters.batched),
    counter('splits', 'Splits that this node has completed as a leader.', counters.splits),
    counter('merges', 'Merges that this node has completed as a leader.', counters.merges),
    counter('space_snapshots', 'Snapshots of spaces that this node has taken, also for backups.', snapshots.totals.taken),
    counter('space_snapshot_failures', 'Those that it has tried to take in vain.', snapshots.totals.failed),
    gauge('open_space_snapshots', 'Those that are open or being taken.', snapshots.open.size),
    counter('write_pauses', "Pauses of this node's writes for the snapshots of any node.", pauses.totals.count),
    counter('write_pause_seconds', 'Their length.', pauses.totals.ms / 1000),
    gauge('pins', 'The images of partitions that this node holds for snapshots.', snapshots.pins.size),
    gauge('pinned_bytes', 'The memory of the old records that only they still hold.', snapshots.pins.use.totalBytes),
    counter('pin_evictions', 'Snapshots whose pins this node has given up for lack of memory.', snapshots.pins.evictions),
    gauge('engine_disk_bytes', "The size of the engine's files.", engine?.database?.diskBytes() ?? 0),
    gauge('engine_pending_bytes', 'Changes that wait in memory for a checkpoint.', engine?.store?.overlayBytes ?? 0),
    counter('engine_reads', 'Reads from the engine.', engine?.store?.totals.reads ?? 0),
    counter('engine_commits', 'Batches that the engine has stored.', engine?.store?.totals.batches ?? 0),
  ]);
  if (engine !== undefined) metrics.collect(() => databaseSamples(engine));
  return metrics.render;
}

function databaseSamples({ database, scrub, hasDamage }: NodeEngine): MetricSample[] {
  const { backgroundErrors = 0, writeStalls = 0, isWriteStalled = false } = database?.health?.() ?? {};
  return [
    counter('database_errors', "Failed flushes and compactions of the engine's database.", backgroundErrors),
    counter('database_write_stalls', 'How often it has begun to delay writes.', writeStalls),
    gauge('database_write_stalled', 'Whether it delays writes, or has stopped them after an error.', Number(isWriteStalled)),
    counter('database_scrub_passes', 'Completed checks of its records.', scrub?.passes ?? 0),
    gauge('database_damaged', 'Whether a read or the scrub has found a corrupt file in it.', Number(hasDamage)),
  ];
}

function counter(name: string, help: string, value: number): MetricSample {
  return { kind: 'counter', name: `quorate_node_${name}_total`, help, value };
}
