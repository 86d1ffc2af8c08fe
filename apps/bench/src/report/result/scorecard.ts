/** The measurements of one system under one load for a short time. */
export interface Slice {
  /** The cluster start during which the slice was measured, from 0. Absent if all slices come from a single start. */
  readonly start?: number;
  readonly operations: number;
  /** Operations that failed, or whose outcome is unknown. */
  readonly lost: number;
  /** The time from the first request to the last response. */
  readonly seconds: number;
  /** The median latency. It is measured only with one operation in flight. */
  readonly p50Ms?: number;
  /** The longest latency. Only the parts `official` and `check-perf` measure it. */
  readonly slowestMs?: number;
  /** The CPU time of all members, from the first request until they were idle again. */
  readonly memberCpuSeconds: number;
  /** The part of `memberCpuSeconds` that was spent after the last response. */
  readonly lateCpuSeconds: number;
  readonly loadCpuSeconds: number;
}

/** One stage of `versus --all`: its duration over all starts, and the foreign CPU use in its most disturbed start. */
export interface StageRecord {
  readonly name: string;
  readonly seconds: number;
  readonly foreignCpuShare: number | undefined;
  readonly stealShare: number | undefined;
}

/** The raw measurements of `versus --all`. The report computes every figure from the slices. */
export interface Scorecard {
  readonly parts: readonly string[];
  readonly protocol: string;
  /** The number of rounds, over all starts. */
  readonly rounds: number;
  /** The number of cluster starts. Absent means 1. */
  readonly starts?: number;
  readonly sliceMs: number;
  /** The versions of the other programs, such as etcd, by name. */
  readonly versions: Readonly<Record<string, string>>;
  /** One slice per round for each side (a cluster under one load), keyed by the side's name. */
  readonly slices: Record<string, Slice[]>;
  readonly stages: StageRecord[];
}
