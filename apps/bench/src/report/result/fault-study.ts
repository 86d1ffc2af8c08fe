import type { CoarseTimers } from './machine.ts';

/** The format identifier of the result of `quorate-bench faults`. */
export const faultStudyFormat = 'quorate-bench-faults/1';

/** Systems under faults, in virtual time. Times are milliseconds. */
export interface FaultStudy {
  readonly settings: FaultSettings;
  /** True if the user interrupted the runs in virtual time, so that cells are missing. */
  readonly interrupted?: boolean;
  /** The systems that have figures. */
  readonly systems: readonly FaultSystem[];
  readonly faults: readonly FaultRow[];
  /** Present if the runs of `--real` had coarse timers. */
  readonly coarseTimers?: CoarseTimers;
}

/** The cluster that all systems get. */
export interface FaultSettings {
  /** The size of the largest cluster. */
  readonly members: number;
  /** The silence of a leader that all systems are set to tolerate. With `sameTimers`, the election timeout of all systems. */
  readonly electionTimeoutMs: number;
  readonly sameTimers?: boolean;
  /** The operations per second. Default: {@link defaultRate}. */
  readonly rate?: number;
  /** Default: small writes. */
  readonly workload?: string;
  readonly heartbeatMs: number;
  /** The one-way delay of a message. */
  readonly delayMs: number;
  /** The first seed, and the number of seeds. */
  readonly seed: number;
  readonly seeds: number;
  /** The URL of the playground that the cells link to. */
  readonly playground: string;
  /** The value of `--config`, if the systems come from one. */
  readonly config?: string;
}

/** A system, and what its core declares in `abilities`. */
export interface FaultSystem {
  readonly name: string;
  readonly outOfOrderChoice: boolean;
  readonly reconfigure: boolean;
  /** Results of earlier releases lack this field and the following fields. */
  readonly protocol?: string;
  /** True for a built-in core with its default options, on the built-in storage. */
  readonly isBuiltIn?: boolean;
  readonly terms?: readonly Terms[];
}

/** The election timeout of a system in a cluster of one size, and the silence of a leader that the system was found to tolerate. */
export interface Terms {
  readonly members: number;
  readonly electionTimeoutMs: number;
  /** The timeout that the system was given, if its core has chosen another. */
  readonly givenTimeoutMs?: number;
  readonly toleranceMs: number | undefined;
}

/** One fault. A system that cannot take part has no cell. */
export interface FaultRow {
  readonly name: string;
  readonly label: string;
  readonly text: string;
  /** Default: the members of the settings. */
  readonly members?: number;
  /** With a matrix of round trips: the site of each member, and of the first leader. */
  readonly sites?: readonly string[];
  readonly leader?: string;
  readonly cells: readonly FaultCell[];
}

/** One system under one fault. */
export interface FaultCell {
  readonly system: string;
  readonly runs: readonly FaultFigures[];
  /** The playground link, without its URL, of the run with the median of the longest pauses. */
  readonly link: string;
  /** The trace hash of that run, which the playground shows too if it has the same load and network. */
  readonly traceHash: string;
  readonly timeline?: Timeline | undefined;
  /** The runs of `--real`. */
  readonly real?: readonly RealFigures[];
}

/** The figures of one run of real processes. */
export interface RealFigures extends Pick<FaultFigures, 'availability' | 'pauseMs' | 'elections'>, SlownessFigures {
  readonly transport: string;
}

/** The course of one run. Times count from the beginning of the fault. */
export interface Timeline {
  readonly seed: number;
  readonly events: readonly { readonly atMs: number; readonly text: string }[];
  /** The highest latency among the operations that were sent in each `stepMs`, or 0 if none was sent. */
  readonly slowestMs: readonly number[];
  readonly stepMs: number;
}

/** The figures of a fault that makes a member slow. Other faults, and results of earlier releases, lack them. */
export interface SlownessFigures {
  /** The median latency of the operations that were sent while the member was slow, and before the healing. */
  readonly medianMs?: number;
  /** Present if the leader was slowed: the time until another member was ready to lead for good, or null if none was during the fault. */
  readonly healMs?: number | null;
}

/** The figures of one seed. `pauseMs`, `p99Ms`, `elections` and `bytes` include the recovery after the fault. */
export interface FaultFigures extends SlownessFigures {
  readonly seed: number;
  /** The share of the fault's time outside of pauses above {@link outageMs}. */
  readonly availability: number;
  /** The longest time in which writes waited and none succeeded. */
  readonly pauseMs: number;
  readonly p99Ms: number;
  /** Results of earlier releases lack this figure. */
  readonly operationsPerSecond?: number;
  /** How often a member became the leader. */
  readonly elections: number;
  /** Bytes sent between members. */
  readonly bytes: number;
}

/** A longer pause is an outage. A shorter one, such as a retransmission or a slow sync, counts only as latency. */
export const outageMs = 500;

/** The operations per second without `--rate`. */
export const defaultRate = 10;

/** Returns the sizes of a study's clusters in ascending order. */
export function sizesOf({ faults, settings }: FaultStudy): readonly number[] {
  return [...new Set(faults.map(({ members = settings.members }) => members))].toSorted((a, b) => a - b);
}
