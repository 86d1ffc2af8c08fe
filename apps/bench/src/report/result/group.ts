import type { PartNames, SystemUnderTest } from './cell.ts';

/** Cells with the same workload, loop and durability. Cells are compared only within their group. */
export interface Group {
  readonly id: string;
  /** A description for headings. */
  readonly text: string;
  readonly durability: SystemUnderTest['durability'];
  readonly cells: readonly string[];
  /** The ratios for each pair of cells and each metric. `of` comes after `to` in `cells`. */
  readonly ratios: readonly Ratio[];
  /** The metric that orders `ranking`. */
  readonly rankedBy: RatioMetric;
  /** The rankable cells, best first. */
  readonly ranking: readonly RankedCell[];
  /** A ranking for each set of systems that differ in only one part. Absent if there is no such set. */
  readonly byPart?: readonly PartRanking[];
}

/** Cells whose systems are the same except for one part, ranked like their group. */
export interface PartRanking {
  readonly part: keyof PartNames;
  readonly cells: readonly string[];
  readonly ranking: readonly RankedCell[];
}

/** A cell and its rank. */
export interface RankedCell {
  readonly cell: string;
  /** One more than the number of cells that are significantly better, directly or through others. */
  readonly place: number;
}

/** Metrics by which two cells are compared. */
export type RatioMetric = 'operationsPerSecond' | 'p50Ms' | 'p99Ms' | 'memberCpuSeconds';

/**
 * A metric of cell `of` divided by that of cell `to`, over the rounds that both completed. `median` is the Hodges–Lehmann
 * estimate.
 */
export interface Ratio {
  readonly metric: RatioMetric;
  readonly of: string;
  readonly to: string;
  readonly median: number;
  /** The bounds of the 95 % confidence interval. With fewer than six rounds, they are the lowest and the highest ratio. */
  readonly low: number;
  readonly high: number;
  /** The number of rounds that both cells completed. */
  readonly pairs: number;
  /**
   * `no-difference` if the interval includes 1. `not-ranked` if there are too few rounds, or if either cell is not rankable. It holds
   * for this ratio alone; a report also allows for the number of ratios, and may therefore find fewer differences.
   */
  readonly verdict: 'higher' | 'lower' | 'no-difference' | 'not-ranked';
}
