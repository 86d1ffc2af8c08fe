import type { DetectorStudy } from '../../report/result/detectors.ts';
import type { LeaderLoss } from './failover-delay.ts';
import type { Regions } from './regions.ts';
import type { Remainder } from './uncommitted-tail.ts';
import type { ProtocolName, Variant } from './variants.ts';
import type { SimulatedLoad } from '../../report/result/load-curve.ts';
import type { NotMeasured } from '../../report/result/warning.ts';
import type { Provenance } from '../../report/result/provenance.ts';

/**
 * The format identifier of {@link SimulatedResult}. Its version increases with any change that an older reader would
 * misinterpret.
 */
export const simulatedFormat = 'quorate-bench-simulated/1';

/** Result of `quorate-bench compare --simulated`: plain JSON, the same bytes for equal seeds. Times are virtual milliseconds. */
export interface SimulatedResult {
  readonly format: typeof simulatedFormat;
  /** The version of `@quorate/bench` that produced the result. */
  readonly version: string;
  /** What produced the result. Only the command records it. */
  readonly provenance?: Provenance;
  readonly seed: number;
  readonly settings: SimulatedSettings;
  readonly commits: readonly CommitRow[];
  readonly failovers: readonly FailoverRow[];
  readonly regions: RegionsResult;
  readonly staleness: readonly StalenessRow[];
  readonly remainders: readonly RemainderRow[];
  readonly electability: readonly ElectabilityRow[];
  /** The failure detector study, which uses its own network scenarios. */
  readonly detectors: DetectorStudy;
  /** Predictions of theory, each with whether the measurement confirmed it. */
  readonly findings: readonly Finding[];
  /** The protocols under rising rates, and what could not be measured there. Only the command measures them. */
  readonly load?: SimulatedLoad;
  readonly leftOut?: readonly NotMeasured[];
}

/** The part of the result that a report's summary needs. */
export type SimulatedAnswers = Pick<SimulatedResult, 'version' | 'seed' | 'settings' | 'commits' | 'failovers' | 'regions'>;

/** The settings of the comparison. */
export interface SimulatedSettings {
  readonly valueBytes: number;
  readonly failoverTrials: number;
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  readonly finalizeWaitMs: number;
  /** The one-way delay of every message, except in the measurements across regions. */
  readonly delayMs: number;
}

/** A protocol, and the option in which it differs from its defaults. */
export interface MeasuredVariant {
  readonly protocol: ProtocolName;
  readonly option: Variant['option'];
}

/** A measured figure, and the range that theory predicts for it. */
export interface Compared {
  readonly measured: number;
  readonly least: number;
  readonly most: number;
}

/** Cost of one command, sent alone or as one of several in a turn. */
export interface CommitRow extends MeasuredVariant {
  readonly voters: number;
  /** Commands in one turn of the leader. */
  readonly together: number;
  readonly messagesByKind: Readonly<Record<string, number>>;
  readonly messages: Compared;
  /** Bytes sent between members per command. */
  readonly bytes: number;
  readonly syncsPerMember: Compared;
  /** The message delays until the leader has committed the command. */
  readonly commitDelays: Compared;
}

/** The minimum, median and maximum over all trials. */
export interface Spread {
  readonly least: number;
  readonly median: number;
  readonly most: number;
}

/**
 * The failovers of one variant. `detectMs` and `gapsMs` are milliseconds; the other figures are median message delays since the
 * suspicion.
 */
export interface FailoverRow extends MeasuredVariant {
  readonly voters: number;
  readonly loss: LeaderLoss;
  readonly detectMs: Spread;
  readonly elected: Compared;
  readonly ready: Compared;
  readonly settled: Compared;
  readonly firstCommit: Compared;
  /** When the new leader applied a command that was submitted at `ready`. */
  readonly firstCommand: Compared;
  /** The pause in writes in each trial, in ascending order, as `quorate-bench faults` measures it. */
  readonly gapsMs: readonly number[];
}

/** Write latencies across regions, for each region of the leader. */
export interface RegionsResult extends Regions {
  readonly placements: readonly PlacementRow[];
}

/** The latencies of all clients with the leader in one region. */
export interface PlacementRow extends MeasuredVariant {
  readonly leader: string;
  readonly clients: readonly { readonly region: string; readonly measuredMs: number; readonly expectedMs: number }[];
}

/** How far followers lag behind the leader under light load. */
export interface StalenessRow extends MeasuredVariant {
  readonly meanMs: Compared;
  readonly mostMs: Compared;
}

/** A failover with a backlog: uncommitted entries, or entries that one member lacks. */
export interface RemainderRow extends MeasuredVariant {
  readonly remainder: Remainder;
  /** The size of the values in the backlog. */
  readonly bytes: number;
  readonly bytesBeforeReady: number;
  readonly readyMs: number;
}

/** Whether the surviving members can elect a leader. */
export interface ElectabilityRow extends MeasuredVariant {
  readonly voters: number;
  readonly alive: number;
  readonly elects: boolean;
  readonly expected: boolean;
}

/** One theoretical prediction, and whether the measurement confirms it. */
export interface Finding {
  /** Such as `failover order`. */
  readonly name: string;
  readonly prediction: string;
  readonly outcome: 'confirmed' | 'deviates';
  readonly text: string;
}
