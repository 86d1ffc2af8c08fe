import type { NodeContext } from '@quorate/groups/assembly';
import { RecordCalls } from './calls/record-calls.ts';
import { SpaceAdmin } from './calls/space-admin.ts';
import type { RecordStore } from './engine/record-store.ts';
import { HostedPartitions } from './hosting/hosted-partitions.ts';
import { GuardedPartition } from './partition/guarded-partition.ts';
import { PartitionClient } from './routing/partition-client.ts';
import { RangeTable } from './routing/range-table.ts';
import type { RoutingContext } from './routing/routing-context.ts';
import type { ShardOptions } from './shard-options.ts';
import { Snapshots } from './snapshots/snapshots.ts';
import { WritePauses } from './snapshots/write-pauses.ts';
import { serveVoting } from './transactions/recovery.ts';

/** The spaces of a running node, with callbacks instead of promises. */
export interface Shards extends RoutingContext {
  readonly records: RecordCalls;
  readonly admin: SpaceAdmin;
  readonly partitions: HostedPartitions;
  readonly snapshots: Snapshots;
}

/** Adds spaces to a node that has begun, whose machines include a `PartitionMachine` for each kind of record. They stop with the node. */
export function startShards(node: NodeContext, options: ShardOptions, store?: RecordStore): Shards {
  const counters = {
    ids: 0,
    attempts: 0,
    commits: 0,
    conflicts: 0,
    recoveries: 0,
    splits: 0,
    merges: 0,
    forwarded: 0,
    batched: 0,
  };
  const context = {
    node,
    options,
    ranges: new RangeTable(node.directory),
    client: new PartitionClient(node),
    counters,
    voting: new Set<number>(),
    pauses: new WritePauses(node),
  };
  serveVoting(context);
  const partitions = new HostedPartitions(context);
  if (store !== undefined)
    node.memory?.keepRecordsOnDisk((group) => {
      const machine = partitions.of(group)?.machine;
      return machine instanceof GuardedPartition ? machine.useInMemory() : undefined;
    });
  const shards = {
    ...context,
    records: new RecordCalls(context),
    admin: new SpaceAdmin(context),
    partitions,
    snapshots: new Snapshots(context, partitions),
  };
  node.beforeStop((deadlineMs, done) => {
    shards.snapshots.stop();
    shards.pauses.stop();
    shards.records.stop(Math.min(deadlineMs, node.host.monotonicMs() + node.electionTimeoutMs), () => {
      shards.client.stop();
      shards.partitions.stop();
      done();
    });
  });
  return shards;
}
