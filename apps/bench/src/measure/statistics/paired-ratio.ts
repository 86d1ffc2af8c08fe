import type { Estimate, Repeat } from '../../report/result/cell.ts';
import type { Ratio, RatioMetric } from '../../report/result/group.ts';
import { coinTossDistribution, rankTest } from './rank-distributions.ts';
import type { Distribution, RankTest } from './rank-distributions.ts';

/**
 * The minimum number of rounds for a 95 % interval. With fewer, one of two equal systems wins every round more than 5 % of the
 * time.
 */
export const minRounds = 6;

/** The figures of two systems in one round. */
export interface Pair {
  readonly of: number;
  readonly to: number;
  /** Present if other pairs come from the same two clusters: the number of their start. */
  readonly start?: number | undefined;
}

/**
 * The factor by which two identical clusters may differ in all slices of one start, because their compiled code and their heaps
 * differ. No number of slices reveals that, so this is an allowance from measurements of identical systems.
 */
const startFactor = 1.25;

/** Returns the factor that a ratio must exceed to count. It is 1 if every round had fresh clusters, and falls with more starts. */
export function startMargin(rounds: readonly Pick<Pair, 'start'>[]): number {
  const { size } = new Set(rounds.flatMap(({ start }) => start ?? []));
  return size === 0 ? 1 : startFactor ** (1 / Math.sqrt(size));
}

/** Extracts each metric from a repeat. A metric is undefined if the product does not export it. */
export const figures: Readonly<Record<RatioMetric, (repeat: Repeat) => number | undefined>> = {
  operationsPerSecond: (repeat) => repeat.operationsPerSecond,
  p50Ms: ({ p50Ms }) => p50Ms,
  p99Ms: ({ p99Ms }) => p99Ms,
  memberCpuSeconds: ({ cost }) => cost?.memberCpuSeconds,
};

/** Returns a metric of two systems, for each round in which both have it. */
export function pairsOf(metric: RatioMetric, of: readonly Repeat[], to: readonly Repeat[]): readonly Pair[] {
  return of.flatMap((repeat) => {
    const beside = to.find(({ round }) => round === repeat.round);
    const [figure, other] = [figures[metric](repeat), beside && figures[metric](beside)];
    return figure === undefined || other === undefined ? [] : [{ of: figure, to: other, start: repeat.start }];
  });
}

/** The distribution for the last number of rounds. Nearly all ratios of a run have the same, and it takes cubic time. */
let last: { readonly rounds: number; readonly distribution: Distribution } | undefined;

/** Tests whether two systems differ by more than the margin for starts, by Wilcoxon's exact signed-rank test. */
export function pairedTest(pairs: readonly Pair[], margin: number = startMargin(pairs)): RankTest {
  if (last?.rounds !== pairs.length)
    last = { rounds: pairs.length, distribution: coinTossDistribution(pairs.map((_, i) => i + 1)) };
  const beyondMargin = (mean: number): number => (mean > margin || mean < 1 / margin ? mean : 1);
  return rankTest(meansOf(pairs.map(({ of, to }) => of / to)).map(beyondMargin), last.distribution);
}

/** Returns the geometric means of all pairs of ratios. The number above 1 is the signed-rank statistic. */
function meansOf(ratios: readonly number[]): number[] {
  return ratios.flatMap((one, i) => ratios.slice(i).map((other) => Math.sqrt(one * other)));
}

/**
 * Estimates the ratio of two systems, and whether it differs significantly from 1. `isFair` must be false if either system is not
 * rankable.
 */
export function pairedRatio(head: Pick<Ratio, 'metric' | 'of' | 'to'>, pairs: readonly Pair[], isFair: boolean): Ratio {
  const { median, low, high } = typicalRatio(pairs.map(({ of, to }) => of / to));
  const margin = startMargin(pairs);
  const ratio = { median, low: low / margin, high: high * margin };
  const verdict = isFair && pairs.length >= minRounds ? verdictOf(ratio) : 'not-ranked';
  return { ...head, ...ratio, pairs: pairs.length, verdict };
}

/** 95 % of a normal distribution lies within this many standard deviations of the mean. */
const deviations = 1.96;

/**
 * Estimates the typical ratio of two systems from their per-round ratios, with a 95 % interval. A difference is significant if
 * the interval excludes 1.
 *
 * On a shared machine a single measurement can be off by a third. The two measurements of a round run back to back, so most
 * disturbances affect both, and no round is discarded. Outliers remain, so the method uses ranks: the Hodges–Lehmann estimate
 * (1963) is the median of the geometric means of all pairs of rounds, and Wilcoxon's signed-rank test (1945) gives the interval.
 *
 * The only assumption is that two equal systems are as likely to give the ratio x as 1 ÷ x, which the random order within a round
 * ensures. Equal systems are therefore reported as different in at most 5 % of comparisons, whatever the noise.
 */
export function typicalRatio(ratios: readonly number[]): Estimate {
  const means = meansOf(ratios).toSorted((a, b) => a - b);
  const count = ratios.length;
  const spread = Math.sqrt((count * (count + 1) * (2 * count + 1)) / 24);
  const outside = Math.max(1, Math.floor(means.length / 2 - deviations * spread)) - 1;
  const at = (i: number): number => means[i] ?? Number.NaN;
  const middle = (means.length - 1) / 2;
  return {
    median: Math.sqrt(at(Math.floor(middle)) * at(Math.ceil(middle))),
    low: at(outside),
    high: at(means.length - 1 - outside),
  };
}

function verdictOf({ low, high }: Estimate): Ratio['verdict'] {
  if (low > 1) return 'higher';
  return high < 1 ? 'lower' : 'no-difference';
}
