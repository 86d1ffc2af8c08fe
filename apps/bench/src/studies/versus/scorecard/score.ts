import type { Estimate } from '../../../report/result/cell.ts';
import type { Scorecard, Slice } from '../../../report/result/scorecard.ts';
import { median } from '../../../measure/statistics/median.ts';
import { minRounds, typicalRatio } from '../../../measure/statistics/paired-ratio.ts';
import { minStarts, ratioOverStarts } from './ratio-over-starts.ts';
import type { ScoreRow } from './rows.ts';
import { sidesWritingWith } from './select-stages.ts';

/** The statistics of one row of the report. */
export interface Score<Row = ScoreRow> {
  readonly row: Row;
  readonly rounds: number;
  readonly starts: number;
  /** The median over Quorate's slices, per second or in milliseconds. `theirs` is the same for the other side. */
  readonly ours: number;
  readonly theirs: number | undefined;
  /** The name of the side that Quorate's is divided by. */
  readonly to: string | undefined;
  /**
   * The estimate of the ratio, or of Quorate's figure if there is no other side. With too few rounds, its bounds are the lowest
   * and the highest round.
   */
  readonly estimate: Estimate;
  /** The relative half width of the interval. Undefined with too few rounds. */
  readonly halfWidth: number | undefined;
  /** The ratio computed from the sums of all slices, which fully includes rare long pauses. Undefined for latencies. */
  readonly overall: number | undefined;
  /** True if too many operations failed for the comparison to be reliable. */
  readonly hasLosses: boolean;
}

/** The inputs of a score other than the slices. */
export interface ScoreSettings {
  readonly cores: number;
  readonly lostShare: number;
}

/**
 * Returns the rounds (slices) of one measured variant (side), with the CPU time of background work spread evenly. Such work, a
 * snapshot for example, follows only a few rounds, so a median would ignore it. It is caused by the puts of all variants that
 * share the cluster, and is therefore divided among their rounds in proportion to their operations.
 */
export function chargedSlices(side: string, slices: Scorecard['slices']): Slice[] {
  const all = sumOfSlices(sidesWritingWith(side).flatMap((name) => slices[name] ?? []));
  return (slices[side] ?? []).map((slice) => {
    const lateCpuSeconds = (all.lateCpuSeconds * slice.operations) / all.operations;
    return { ...slice, lateCpuSeconds, memberCpuSeconds: slice.memberCpuSeconds - slice.lateCpuSeconds + lateCpuSeconds };
  });
}

/** Computes a slice's rate, CPU time or latency. For the rate, late work lengthens the slice as if it had run on all cores. */
export function figureOf(slice: Slice, figure: ScoreRow['figure'], cores: number): number {
  if (figure === 'rate') return slice.operations / (slice.seconds + slice.lateCpuSeconds / cores);
  return figure === 'cpu' ? (1000 * slice.memberCpuSeconds) / slice.operations : (slice.p50Ms ?? Number.NaN);
}

/** Adds up several slices. */
export function sumOfSlices(slices: readonly Slice[]): Slice {
  const sum = (field: Exclude<keyof Slice, 'p50Ms' | 'slowestMs' | 'start'>): number =>
    slices.reduce((all, slice) => all + slice[field], 0);
  return {
    operations: sum('operations'),
    lost: sum('lost'),
    seconds: sum('seconds'),
    memberCpuSeconds: sum('memberCpuSeconds'),
    lateCpuSeconds: sum('lateCpuSeconds'),
    loadCpuSeconds: sum('loadCpuSeconds'),
  };
}

/** Computes the score of a row. Returns undefined if the row has no complete round. */
export function scoreOf<Row extends Pick<ScoreRow, 'of' | 'to' | 'figure'>>(
  row: Row,
  slices: Scorecard['slices'],
  { cores, lostShare }: ScoreSettings,
): Score<Row> | undefined {
  if ([row.of, ...row.to].some((side) => (slices[side] ?? []).length === 0)) return undefined;
  const figures = (side: string): number[] => chargedSlices(side, slices).map((slice) => figureOf(slice, row.figure, cores));
  const total = (side: string): Slice => sumOfSlices(chargedSlices(side, slices));
  const better = row.figure === 'rate' ? 1 : -1;
  const [to] = row.to.toSorted((a, b) => better * (median(figures(b)) - median(figures(a))));
  const theirs = to === undefined ? undefined : figures(to);
  const ratios = figures(row.of).map((ours, round) => ours / (theirs?.[round] ?? 1));
  const starts = byStart(ratios, slices[row.of] ?? []);
  const estimate = starts.length >= minStarts ? ratioOverStarts(starts) : typicalRatio(ratios);
  const hasInterval = starts.length >= minStarts || ratios.length >= minRounds;
  const hasLosses = (to === undefined ? [row.of] : [row.of, to])
    .map(total)
    .some(({ lost, operations }) => lost > operations * lostShare);
  const summed = (side: string | undefined): number => (side === undefined ? 1 : figureOf(total(side), row.figure, cores));
  const overall = row.figure === 'latency' ? undefined : summed(row.of) / summed(to);
  return {
    row,
    rounds: ratios.length,
    starts: starts.length,
    ours: median(figures(row.of)),
    theirs: theirs && median(theirs),
    to,
    estimate,
    halfWidth: hasInterval ? Math.sqrt(estimate.high / estimate.low) - 1 : undefined,
    overall,
    hasLosses,
  };
}

function byStart(ratios: readonly number[], slices: readonly Slice[]): number[][] {
  const starts = new Set(slices.map(({ start }) => start));
  return [...starts].map((start) => ratios.filter((_, round) => slices[round]?.start === start));
}
