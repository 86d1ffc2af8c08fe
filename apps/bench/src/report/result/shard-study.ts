import type { Usage } from './many-groups.ts';

/** The raw measurements of `quorate-bench shards`. The report computes every figure from them. */
export interface ShardStudy {
  readonly plan: ShardPlan;
  readonly processes: ShardsOnProcesses[];
  readonly regions: ShardsInRegions[];
}

/** The sizes of a run. */
export interface ShardPlan {
  readonly partitions: number;
  /** The size of the records whose memory is measured. */
  readonly dataBytes: number;
  readonly rounds: number;
  readonly sliceMs: number;
  /** How long real nodes get no calls before their memory is measured. */
  readonly settleMs: number;
  /** The number of calls in flight on real nodes, and in virtual time. */
  readonly inFlight: number;
  readonly virtualCallers: number;
  /** The duration of each load in virtual time. */
  readonly virtualMs: number;
}

/** How the calls of a load fared. */
export interface Calls {
  readonly succeeded: number;
  readonly failed: number;
  /** The longest time for which any one caller had no success. */
  readonly longestMs: number;
}

/** One protocol on real processes. A part is absent or empty if the run ended before it. */
export interface ShardsOnProcesses {
  readonly protocol: string;
  /** Writes into one partition, writes into many, and transfers between two of those. */
  readonly rounds: Readonly<Record<'single' | 'spread' | 'transfers', Usage>>[];
  /** The number of partitions that the splits have made. */
  partitions?: number;
  kill?: Calls;
  /** The mean heap and buffers of a node, without and with the records. */
  readonly memory: { readonly nodes: number; readonly emptyBytes: number; readonly bytes: number }[];
}

/** One protocol in virtual time. */
export interface ShardsInRegions {
  readonly protocol: string;
  /** Median latencies from each region. Those of a write and a read are for the slowest of the three partitions. */
  readonly latencies: readonly ({ readonly caller: string } & Record<'write' | 'transact' | 'read' | 'readTogether', number>)[];
  /** `perSecond` leaves out the calls that ended after the load, whereas `commands` belongs to all of them. */
  readonly contention: readonly (Calls & Record<'accounts' | 'perSecond' | 'commands', number>)[];
  readonly growth: Calls & { readonly splits: number };
  /** The time from the silence of a transaction's router until its keys are unlocked. */
  readonly orphanedMs: number;
}
