import type { NodeContext } from '@quorate/groups/assembly';
import type { ShardOptions } from '../shard-options.ts';
import type { PartitionClient } from './partition-client.ts';
import type { RangeTable } from './range-table.ts';

/** What this node has done since its process started. */
export interface ShardCounters {
  /** Attempts at transactions over several partitions. Each takes the next number as its id. */
  attempts: number;
  commits: number;
  conflicts: number;
  recoveries: number;
  splits: number;
}

/** What the calls of a node and the tasks of its leaders reach partitions with. */
export interface RoutingContext {
  readonly node: NodeContext;
  readonly options: ShardOptions;
  readonly ranges: RangeTable;
  readonly client: PartitionClient;
  readonly counters: ShardCounters;
}
