import type { WorkloadDescription } from '../../config/describe-config.ts';
import type { LoopSettings } from '../../report/result/cell.ts';
import type { WarmUpSettings } from '../../report/result/bench-result.ts';
import type { SliceCounts, SlicePlan } from '../slices/slice-plan.ts';
import type { WorkloadSizes } from '../workload/workload.ts';
import type { CallSample } from './call-tally.ts';

/** The configuration of a load process. It must be plain JSON, because it is sent over IPC. */
export interface LoadPlan extends WorkloadDescription {
  readonly sizes: WorkloadSizes;
  readonly loop: LoopSettings;
  readonly connection: ConnectionPlan;
  readonly warmUp: WarmUpSettings;
  /** The timeout of each operation, after which its outcome counts as unknown. */
  readonly timeoutMs: number;
  readonly seed: number;
}

/** For each site that has clients: the round trip to each endpoint, its weight in the load, and whether it reads locally. */
export type ClientRoundTrips = readonly { roundTripsMs: Readonly<Record<string, number>>; weight: number; localReads: boolean }[];

/** Where and how to connect. Without `sites`, nothing is delayed. */
export type ConnectionPlan =
  | { readonly kind: 'native'; readonly endpoints: readonly string[]; readonly sites?: ClientRoundTrips | undefined }
  /** HTTP uses only the first endpoint. */
  | { readonly kind: 'http'; readonly endpoints: readonly string[]; readonly sites?: ClientRoundTrips | undefined }
  | {
      readonly kind: 'grpc';
      readonly endpoints: readonly string[];
      /** The total number of connections, spread round-robin over the endpoints. */
      readonly connections: number;
    };

/** The requests that a load process accepts, each with its argument and result type. */
export interface LoadRequests {
  /** Connects, writes all keys, starts the load and waits until it is steady or the warm-up times out. The load keeps running. */
  warmUp: { readonly plan: LoadPlan; readonly answer: WarmUpReport };
  /** Replaces the round trips of the connection, after members have changed sites. */
  place: { readonly plan: ClientRoundTrips; readonly answer: null };
  /** Returns the current counters. */
  reading: { readonly plan: undefined; readonly answer: LoadReading };
  /** Turns the running load into an open loop with this rate, and lets it settle. */
  offer: { readonly plan: { readonly ratePerSecond: number; readonly settleSeconds: number }; readonly answer: null };
  /** Measures the running load for the given time. */
  measure: { readonly plan: { readonly seconds: number }; readonly answer: LoadMeasurement };
  /** Measures a paused load for the given time, and pauses it again. */
  turn: LoadRequests['measure'];
  /** Stops sending, and waits for the operations in flight. */
  pause: { readonly plan: undefined; readonly answer: null };
  resume: { readonly plan: undefined; readonly answer: null };
  /** Starts recording every operation. */
  watch: { readonly plan: undefined; readonly answer: null };
  /** Stops recording, and returns the recorded operations. */
  history: { readonly plan: undefined; readonly answer: OperationHistory };
  /** Connects and prepares a load that runs only in slices. It is the alternative to `warmUp`. */
  open: { readonly plan: SlicePlan; readonly answer: null };
  /** Runs the load from `open` for the given time, and waits for the operations in flight. */
  slice: { readonly plan: { readonly durationMs: number }; readonly answer: SliceCounts & { readonly loadCpuSeconds: number } };
}

/** The result of a warm-up. */
export interface WarmUpReport {
  readonly steady: boolean;
  readonly seconds: number;
  readonly windowsPerSecond: readonly number[];
}

/** Counters of a load process. */
export interface LoadReading {
  readonly succeeded: number;
  readonly cpuSeconds: number;
}

/** Counts and latencies of one measurement by a load process. */
export interface LoadMeasurement {
  readonly seconds: number;
  readonly intended: number;
  readonly succeeded: number;
  readonly failed: number;
  readonly unknown: number;
  /** The failed operations that an open loop never sent, because too much was in flight. */
  readonly dropped: number;
  readonly windowsPerSecond: readonly number[];
  /**
   * An HdrHistogram in microseconds (V2, compressed, base64). `latencyFromSend` has the same format, and exists only for an open
   * loop.
   */
  readonly latency: string;
  readonly latencyFromSend: string | undefined;
  /** Only for native clients at a distance: `latency` for each of their sites. */
  readonly latencyBySite?: readonly string[];
  /** Only for a user's workload: the successful operations by type. */
  readonly calls?: readonly CallSample[];
  /** Only for lock handovers: the histogram of the reference commits, and the number of responses to waiting clients. */
  readonly handOver: { readonly commitLatency: string; readonly wakeUps: number } | undefined;
}

/**
 * Recorded operations in order of completion. Times are milliseconds since the Unix epoch, like those in the members' metrics.
 */
export interface OperationHistory {
  readonly sentAtMs: readonly number[];
  readonly endedAtMs: readonly number[];
  /** The outcome of each operation: 0 for succeeded, 1 for failed, 2 for unknown. */
  readonly outcomes: readonly number[];
}
