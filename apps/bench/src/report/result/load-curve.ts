import type { SystemUnderTest } from './cell.ts';

/** The latency of one system and workload at several offered loads. */
export interface LoadCurve {
  readonly system: SystemUnderTest;
  readonly workload: string;
  /** In ascending order of load, up to the system's throughput in the closed loop. */
  readonly points: readonly LoadPoint[];
}

/** One offered load with Poisson arrivals. Latency counts from the scheduled start, and covers the operations that succeeded. */
export interface LoadPoint {
  readonly offeredPerSecond: number;
  readonly servedPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}
