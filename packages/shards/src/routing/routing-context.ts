import type { NodeContext } from '@quorate/groups/assembly';
import type { TransactionId } from '../format/fields.ts';
import type { ShardOptions } from '../shard-options.ts';
import type { WritePauses } from '../snapshots/write-pauses.ts';
import type { PartitionClient } from './partition-client.ts';
import type { RangeTable } from './range-table.ts';

/** What this node has done since its process started. */
export interface ShardCounters {
  /** The counter of the last transaction id. */
  ids: number;
  /** Attempts at transactions over several partitions. */
  attempts: number;
  commits: number;
  conflicts: number;
  recoveries: number;
  splits: number;
  merges: number;
  /** Transactions on hot keys that were sent to another node, and those that were committed here in batches. */
  forwarded: number;
  batched: number;
}

/** What the calls of a node and the tasks of its leaders reach partitions with. */
export interface RoutingContext {
  readonly node: NodeContext;
  readonly options: ShardOptions;
  readonly ranges: RangeTable;
  readonly client: PartitionClient;
  readonly counters: ShardCounters;
  /** The counters of this node's attempts that are collecting votes. */
  readonly voting: Set<number>;
  readonly pauses: WritePauses;
}

export function newId({ node, counters }: RoutingContext): TransactionId {
  return { router: node.self, incarnation: node.incarnation, counter: ++counters.ids };
}
