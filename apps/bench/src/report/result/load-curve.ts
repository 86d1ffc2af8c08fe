import type { Distance, SystemUnderTest } from './cell.ts';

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

/** Systems under rising rates in virtual time. */
export interface SimulatedLoad {
  readonly settings: {
    readonly members: number;
    /** Without it, a round trip between members takes 2 ms. */
    readonly distance?: Distance | undefined;
    /** What each member can send to all others together. */
    readonly megabitsPerSecond: number;
    /** The mean duration of a sync. */
    readonly syncMs: number;
    readonly valueBytes: number;
  };
  readonly curves: readonly SimulatedCurve[];
}

/** One system under one workload. */
export interface SimulatedCurve {
  readonly system: string;
  readonly workload: string;
  /** In ascending order of the offered rate. If the last is sustained, the system's limit is higher than any rate that was tried. */
  readonly points: readonly (LoadPoint & { readonly isSustained: boolean })[];
}

/** Returns the highest rate that a system served while it kept up, and whether a higher one was too much for it. */
export function sustainedRate({ points }: SimulatedCurve): { readonly perSecond: number; readonly isLimit: boolean } {
  const perSecond = Math.max(0, ...points.flatMap((point) => (point.isSustained ? point.servedPerSecond : [])));
  return { perSecond, isLimit: points.at(-1)?.isSustained === false };
}

/** The rate per second that every system is offered first in virtual time. */
export const firstRate = 100;
