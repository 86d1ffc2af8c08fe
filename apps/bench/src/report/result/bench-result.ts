import type { Calibration } from './calibration.ts';
import type { Cell } from './cell.ts';
import type { DetectorStudy } from './detectors.ts';
import type { EmbeddedComparison } from './embedded.ts';
import type { FailoverCell } from './failover.ts';
import type { FaultStudy } from './fault-study.ts';
import type { Group, Ratio } from './group.ts';
import type { LoadCurve } from './load-curve.ts';
import type { SimulatedSystems } from './simulated-systems.ts';
import type { CoarseTimers, Machine, MeasuredHost } from './machine.ts';
import type { ManyGroups } from './many-groups.ts';
import type { ShardStudy } from './shard-study.ts';
import type { CheckPerf } from './check-perf.ts';
import type { Scorecard } from './scorecard.ts';
import type { SimulatedAnswers } from '../../studies/simulated/simulated-result.ts';
import type { NotMeasured, Warning } from './warning.ts';
import type { Provenance } from './provenance.ts';

/**
 * The format identifier of {@link BenchResult}. Its version increases with any change that an older reader would misinterpret.
 */
export const resultFormat = 'quorate-bench/1';

/** Result of one run of `quorate-bench`, as plain JSON. Times are milliseconds unless a name says otherwise. */
export interface BenchResult {
  readonly format: typeof resultFormat;
  /** The kind of result. That of `groups` and `shards` is `compare`. */
  readonly command: 'calibrate' | 'compare' | 'versus';
  /** The version of `@quorate/bench` that produced the result. */
  readonly version: string;
  /** The command-line arguments. */
  readonly commandLine: readonly string[];
  /** What produced the result. Absent in older results. */
  readonly provenance?: Provenance;
  /** The start time, in ISO 8601 format. */
  readonly startedAt: string;
  /** How long the run took. */
  readonly seconds: number;
  /** True if the user interrupted the run. The result is then partial, and `notMeasured` says so. */
  readonly interrupted: boolean;
  readonly machine: Machine;
  /** Absent if the timers were precise, and in older results. */
  readonly coarseTimers?: CoarseTimers;
  /** The hosts of `compare --hosts`. `machine` then ran only the load, and there is no calibration. */
  readonly hosts?: readonly MeasuredHost[];
  /** Failovers after SIGSTOP. Only `compare --hosts` measures them. */
  readonly pauses?: readonly FailoverCell[];
  readonly settings: RunSettings;
  /** The calibration that preceded the measurements. Undefined if it did not complete. */
  readonly calibration: Calibration | undefined;
  /** The cells, in order of measurement. */
  readonly cells: readonly Cell[];
  /** Cells that may be compared with each other, with their ratios and ranking. A cell is in exactly one group. */
  readonly groups: readonly Group[];
  readonly failovers: readonly FailoverCell[];
  /** Latency against offered load. Only `compare` measures it, unless `--load-steps` is 0. */
  readonly loadCurves?: readonly LoadCurve[];
  /** The systems of `compare --config` in virtual time. */
  readonly simulatedSystems?: SimulatedSystems;
  /** The short form of `faults`. Only `compare` with `--fault-seeds` has it. */
  readonly faults?: FaultStudy;
  /** The failure detector study. Only `compare` runs it, unless `--detector-seconds` is 0. */
  readonly detectors: DetectorStudy | undefined;
  /** A short comparison in virtual time. Only `compare` without a config includes it. */
  readonly simulated?: SimulatedAnswers;
  /** The measurements of `versus --all`. Absent for other commands. */
  readonly scorecard?: Scorecard;
  /** The measurements of `versus --embedded`. Absent for other commands. */
  readonly embedded?: EmbeddedComparison;
  /** The measurements of `groups`. Absent for other commands. */
  readonly manyGroups?: ManyGroups;
  /** The measurements of `shards`. Absent for other commands. */
  readonly shards?: ShardStudy;
  /** Runs of `etcdctl check perf`; only `versus` has any. */
  readonly checkPerf: readonly CheckPerf[];
  /** The ratios between systems in the `checkPerf` runs: of puts per second, and of the members' CPU time per put. */
  readonly checkPerfRatios: readonly Ratio[];
  readonly warnings: readonly Warning[];
  readonly notMeasured: readonly NotMeasured[];
}

/** True for a result of real processes. */
export function isMeasured(result: { readonly format: string }): result is BenchResult {
  return result.format === resultFormat;
}

/** The settings of a run. */
export interface RunSettings {
  readonly quick: boolean;
  /** True for `compare --matrix`. */
  readonly matrix?: boolean;
  /** The milliseconds that `--sync-delay` added to every sync. Absent without a delay. */
  readonly syncDelayMs?: number;
  readonly members: number;
  readonly repeats: number;
  /** The duration of one measurement, excluding its warm-up. */
  readonly measureSeconds: number;
  /** The number of turns into which clusters that run side by side split a measurement. 1 or absent: one cluster runs at a time. */
  readonly slices?: number;
  readonly warmUp: WarmUpSettings;
  /** The number of offered loads in a latency curve. 0 or absent: no curves. */
  readonly loadSteps?: number;
  readonly failoverTrials: number;
  /** How long heartbeats are recorded for the failure detector study. 0 disables it. */
  readonly detectorSeconds: number;
  /** The election timeout that Quorate members are started with. */
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  /** The random seed for arrival times, keys and the order within rounds. */
  readonly seed: number;
  readonly limits: RankingLimits;
}

/** A warm-up ends once throughput changes by less than `slopeLimit` over the last `windows` windows, or after `mostSeconds`. */
export interface WarmUpSettings {
  readonly windowSeconds: number;
  readonly windows: number;
  readonly slopeLimit: number;
  readonly mostSeconds: number;
  /** If present, a system counts as steady after this many operations, whatever the slope. */
  readonly operations?: number;
}

/** The thresholds above which a measurement is flagged. */
export interface RankingLimits {
  /** The share of the machine's CPU that unrelated processes may use before a repeat counts as disturbed. */
  readonly foreignCpuShare: number;
  /** The share of the machine's CPU that the hypervisor may take before a repeat counts as disturbed. */
  readonly stealShare: number;
  /** The factor by which the probe times before and after a measurement may differ. */
  readonly probeRatio: number;
  /** The share of operations that may fail or have an unknown outcome. Above it, a cell is not ranked. */
  readonly lostShare: number;
}
