import type { Provenance } from './provenance.ts';

/** The format of a result of `quorate-bench overload`. */
export const overloadFormat = 'quorate-overload/1';

/** Result of one run of `quorate-bench overload`. */
export interface OverloadResult {
  readonly format: typeof overloadFormat;
  readonly version: string;
  readonly commandLine: readonly string[];
  /** What produced the result. Absent in older results. */
  readonly provenance?: Provenance;
  readonly startedAt: string;
  readonly interrupted: boolean;
  /** The median time of a small write and its sync. Absent in older results. */
  readonly syncMs?: number;
  /** The milliseconds that `--sync-delay` added to every sync. Absent without a delay. */
  readonly syncDelayMs?: number;
  readonly rounds: readonly OverloadRound[];
}

/** One overload experiment, with the cluster's throughput before and after it. Rates are per second. */
export interface OverloadRound {
  readonly protocol: string;
  /** `txn` is a transaction of 128 puts, which costs the members far more than the client. `put` costs both about the same. */
  readonly request: string;
  /** The requested load, as a multiple of the capacity. `offered` is the rate that the client actually sent. */
  readonly factor: number;
  /** True if the leader was killed under the load. The figures then start 5 s after the kill. */
  readonly leaderKilled: boolean;
  /** The cluster's capacity: its closed-loop throughput just before the overload. */
  readonly bearable: number;
  /** The closed-loop throughput from 5 s after the overload. `twin` is that of a control cluster, measured at the same time. */
  readonly recovered: number;
  readonly twin: number;
  readonly offered: number;
  readonly committed: number;
  /** The rate of "too many requests" responses, summed over all members. `failed` is the rate of all other errors. */
  readonly refused: number;
  readonly failed: number;
  /**
   * Peak resident memory under overload divided by that under a sustainable load, for the same number of writes. The member with
   * the highest ratio counts.
   */
  readonly memoryRatio: number;
  /** True if leadership changed during the measurement, apart from a deliberate kill. */
  readonly leaderLost: boolean;
}
