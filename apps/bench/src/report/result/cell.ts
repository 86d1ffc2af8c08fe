import type { HandOver, HandOverRepeat } from './lock-handover.ts';
import type { Latency } from './latency.ts';

/** The results of one system under one load, over all repeats. */
export interface Cell {
  /** An id that is unique in the run. Groups, ratios and warnings refer to the cell by it. */
  readonly id: string;
  readonly system: SystemUnderTest;
  readonly workload: WorkloadSettings;
  readonly loop: LoopSettings;
  readonly repeats: readonly Repeat[];
  /** Successful operations per second, estimated over the repeats. */
  readonly operationsPerSecond: Estimate;
  /**
   * The latency over all repeats. An open loop measures from the scheduled start. A closed loop measures from the send, so it
   * omits the time that requests would have queued during a stall.
   */
  readonly latency: Latency;
  /**
   * Only for an open loop: the latency from the actual send. It is lower than `latency` by the queueing time that a closed loop
   * omits, plus the timer's delay.
   */
  readonly latencyFromSend: Latency | undefined;
  /** The median costs over the repeats. Undefined if none were counted. */
  readonly cost: CommitCost | undefined;
  /** The successful operations by type, over all repeats. Present only for a workload that a config defines, and not in older results. */
  readonly calls?: readonly CallFigures[];
  /** Present only for the `lock-handover` workload. */
  readonly handOver?: HandOver;
  /** The latency of each site's clients. Present only at a distance, and not for `lock-handover`. */
  readonly clients?: readonly SiteLatency[];
  /** What virtual time predicts for `clients`. Absent if the simulation failed or was interrupted. */
  readonly prediction?: Prediction;
  readonly verdict: Verdict;
}

/** The answered calls of one type. All figures include the refused calls. */
export interface CallFigures {
  /** The `type` of the command or query. It is empty if the calls have none, and `barrier` for the reads of a state without queries. */
  readonly type: string;
  readonly isRead: boolean;
  readonly count: number;
  /** The number of calls whose mutation or query threw. */
  readonly refused: number;
  /** The first exception of a mutation that may point to a mistake, such as a `TypeError`. */
  readonly warning?: string;
  /** The mean rate. Absent in virtual time. */
  readonly perSecond?: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** The configuration of a measured cluster. */
export interface SystemUnderTest {
  readonly product: 'quorate' | 'etcd';
  /** Name of the system in the reports of this run, such as `raft · tcp`. */
  readonly label: string;
  /** The system's name, if the run had a config. */
  readonly name?: string;
  readonly version: string;
  readonly protocol: string;
  readonly transport: string;
  /** `file` stands for any durable storage, and `memory` for any other. */
  readonly storage: 'file' | 'memory';
  /** The name of the storage, if it is not that in `storage`. */
  readonly storageName?: string;
  /**
   * `synced`: a majority has a write on disk before the response. `memory`: data is lost with the processes. The two are never
   * compared.
   */
  readonly durability: 'synced' | 'memory';
  /** Present if the core has its own election timeout, which then applies instead of that in the settings. */
  readonly electionTimeoutMs?: number;
  /** The service. Absent for the key-value store. */
  readonly service?: 'lock';
  /** The API that clients use: Quorate's native protocol, etcd's gRPC, or the lock service's HTTP. */
  readonly door: 'native' | 'grpc' | 'http';
  /** A description of the client that generated the load. */
  readonly client: string;
  readonly members: number;
  /** Present if messages were delayed. */
  readonly distance?: Distance;
  /** The values of `--protocol-options`, if it was given. */
  readonly protocolOptions?: ProtocolOptions;
  /** The value of `--read-lease`, unless it is 0. */
  readonly leaseMs?: number;
}

/** Options of a built-in protocol, by name. */
export type ProtocolOptions = Readonly<Record<string, string | number | boolean>>;

/** Where members and clients are. */
export interface Distance {
  /** The value of `--round-trip`. The sites are then numbered, one for each member. Absent for a matrix. */
  readonly roundTripMs?: number;
  readonly sites: readonly string[];
  /** Rows and columns are in the order of `sites`. */
  readonly roundTripsMs: readonly (readonly number[])[];
  /** The site of each member. */
  readonly placement: readonly string[];
  readonly leader: string;
  /** The sites that send the load, and their shares unless those are equal. */
  readonly clients: readonly string[];
  readonly shares?: readonly number[];
  /** True if clients read the local state of their nearest member. */
  readonly localReads?: boolean;
}

/** The latency of the clients in one site, over all repeats. It is 0 if none of their operations succeeded. */
export interface SiteLatency {
  readonly site: string;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

/** The latency of a system in virtual time, under the same load and at the same distance. */
export interface Prediction {
  /** The median for each site, in the order of the cell's `clients`. */
  readonly p50Ms: readonly number[];
  /** The simulated duration of a sync: that of a plain file on the measured disk, or 0 for a system that is not durable. */
  readonly syncMs: number;
}

/** The names of a system's parts. `protocol` includes its options and its codec. */
export interface PartNames {
  readonly protocol: string;
  readonly transport: string;
  readonly storage: string;
}

/** Settings of a workload: the sizes of keys and values, the number of keys, and the share of reads. */
export interface WorkloadSettings {
  readonly name: string;
  readonly text: string;
  readonly keyBytes: number;
  readonly valueBytes: number;
  /** The number of distinct keys. */
  readonly keys: number;
  /** The share of operations that are reads, from 0 to 1. */
  readonly readShare: number;
  /** True for a workload that a config defines. Its sizes and its number of keys are 0. */
  readonly own?: boolean;
}

/** When clients send. A closed loop sends the next request after a response; an open loop follows a fixed schedule. */
export type LoopSettings =
  | { readonly kind: 'closed'; readonly inFlight: number }
  | {
      readonly kind: 'open';
      readonly ratePerSecond: number;
      readonly arrivals: 'exponential' | 'uniform';
      /** How the rate was chosen, in words. */
      readonly chosen: string;
    };

/** One measurement: a fresh cluster, a warm-up, and the measured time. */
export interface Repeat {
  /** The round, from 0. Repeats of the same round ran back to back, and ratios compare them as pairs. */
  readonly round: number;
  /** Present if this is one of several slices of the same cluster: the number of its start, from 0. */
  readonly start?: number;
  readonly startedAt: string;
  readonly measuredSeconds: number;
  readonly warmUpSeconds: number;
  /** True if the warm-up ended because throughput was steady, false if it timed out. */
  readonly steady: boolean;
  readonly operationsPerSecond: number;
  readonly counts: OperationCounts;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The throughput in each of several equal windows of the measurement. Empty for a slice. */
  readonly windowsPerSecond: readonly number[];
  readonly cost: CommitCost | undefined;
  /** Present only for the `lock-handover` workload. */
  readonly handOver?: HandOverRepeat;
  /** True if all members were killed afterwards, and had every acknowledged write after their restart. Absent if not checked. */
  readonly survivedKill?: boolean;
  readonly disturbance: Disturbance;
}

/** How operations of one measurement ended. */
export interface OperationCounts {
  /** The number of operations that were scheduled (open loop) or sent (closed loop). */
  readonly intended: number;
  readonly succeeded: number;
  /** Operations that were refused, and certainly not applied. */
  readonly failed: number;
  /**
   * Operations that may have been applied, because a deadline passed or a connection closed. They count neither as successes nor
   * as failures.
   */
  readonly unknown: number;
}

/** Signs that something else used the machine during one measurement. */
export interface Disturbance {
  /**
   * The share of all cores' time that unrelated processes used. Like `stealShare`, it is undefined if the system does not report
   * it.
   */
  readonly foreignCpuShare: number | undefined;
  readonly stealShare: number | undefined;
  /** The duration of a short CPU and disk probe before the measurement. `probeAfterMs` is the same probe afterwards. */
  readonly probeBeforeMs: number;
  readonly probeAfterMs: number;
  /** The reasons why the repeat counts as disturbed. Empty if it was not. */
  readonly reasons: readonly string[];
}

/** The members' cost per successful operation. A field is undefined if the product does not export it. */
export interface CommitCost {
  /** Protocol messages between members. */
  readonly messages: number | undefined;
  /** Protocol messages by kind, such as `append`. */
  readonly messagesByKind: Readonly<Record<string, number>> | undefined;
  /** Bytes sent between members. */
  readonly bytes: number | undefined;
  /** Journal syncs, of all members together. */
  readonly syncs: number | undefined;
  /** CPU seconds of each process. */
  readonly cpuSeconds: readonly ProcessCpu[];
  /** CPU seconds, summed over all members. */
  readonly memberCpuSeconds: number | undefined;
}

/** CPU of one process per successful operation. */
export interface ProcessCpu {
  /** The role of the process; `load` is the load generator. */
  readonly role: 'leader' | 'follower' | 'load';
  readonly name: string;
  readonly seconds: number;
}

/** A median with its 95 % confidence interval. With fewer than six repeats, the bounds are the lowest and the highest value. */
export interface Estimate {
  /** Which of the two the bounds are. Absent for ratios, and in older results. */
  readonly kind?: 'interval' | 'range';
  readonly median: number;
  readonly low: number;
  readonly high: number;
}

/** Whether a cell may be ranked. */
export interface Verdict {
  readonly rankable: boolean;
  /** The reasons against ranking the cell. Empty if it is rankable. */
  readonly reasons: readonly VerdictReason[];
}

/** One reason against ranking a cell. */
export interface VerdictReason {
  readonly kind: 'not-steady' | 'disturbed' | 'no-confidence' | 'lost-operations' | 'rate-missed' | 'too-few-repeats';
  readonly text: string;
}
