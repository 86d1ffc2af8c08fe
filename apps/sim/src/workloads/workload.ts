import type { Assembly, Workload } from '@quorate/simulator';
import type { CoverageCounts } from '../coverage.ts';

/**
 * The size of a history check. The history is split into partitions, one per key or lock; `unknownPartitions` counts those whose
 * check was inconclusive.
 */
export interface HistoryCheckResult {
  readonly operations: number;
  readonly partitions: number;
  readonly unknownPartitions: number;
}

/** A call whose outcome is unknown. */
export interface UnknownCall {
  readonly process: number;
  readonly text: string;
  readonly calledMs: number;
}

/** A workload that records all responses and checks them at the end. */
export interface CheckedWorkload extends Workload {
  /** Assembles the members as nodes. Default: they are plain members with the service's state machine. */
  readonly assembly?: Assembly;
  /** Set by `check`. */
  readonly judgement: HistoryCheckResult | undefined;
  unknownCalls(): readonly UnknownCall[];
  /** Returns the counts of the coverage points that are specific to this workload. */
  marks(): Partial<CoverageCounts>;
}
