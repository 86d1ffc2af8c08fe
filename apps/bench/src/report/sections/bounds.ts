import { interval } from '../format.ts';
import { medianInterval } from '../../measure/statistics/median-interval.ts';
import type { IntervalChart, IntervalRow } from '../chart/chart.ts';

/** How a table shows the bounds of its estimates. */
export interface BoundsColumn {
  readonly name: string;
  readonly text: (low: string, high: string, isInterval: boolean) => string;
}

/**
 * Names a column of bounds, given for each row whether it has enough rounds for an interval. If only some have, the others say
 * that they are ranges.
 */
export function boundsColumn(areIntervals: readonly boolean[]): BoundsColumn {
  const hasIntervals = areIntervals.includes(true);
  return {
    name: hasIntervals ? '95 % interval' : 'range',
    text: (low, high, isInterval) => boundsText(low, high, isInterval || !hasIntervals),
  };
}

/** Joins two formatted bounds, and marks them unless they are an interval. */
export function boundsText(low: string, high: string, isInterval: boolean): string {
  return `${isInterval ? '' : 'range '}${interval(low, high)}`;
}

/** The measurements of one system, and how a chart draws them. */
type Sample = Pick<IntervalRow, 'label' | 'slot' | 'unranked'> & { readonly values: readonly number[] };

/** Charts the median of each sample with its interval or range. Returns no chart if no sample has values. */
export function intervalChart(
  { title, unit, format }: { readonly title: string; readonly unit: string; readonly format: (value: number) => string },
  samples: readonly Sample[],
): IntervalChart[] {
  const rows = samples.flatMap(({ values, ...style }) => {
    const estimate = medianInterval(values);
    const text = `${format(estimate.median)}${values.length === 1 ? ', measured once' : ''}`;
    return values.length === 0 ? [] : [{ ...style, ...estimate, text }];
  });
  if (rows.length === 0) return [];
  const bounds = [...new Set(rows.map(({ kind }) => (kind === 'interval' ? '95 % intervals' : 'ranges')))].join(' or ');
  const summary = `${title}: ${rows.map(({ label, text }) => `${label} ${text}`).join('; ')}.`;
  return [{ kind: 'interval', title: `${title}, with ${bounds}`, summary, axis: { label: unit, scale: 'linear' }, rows }];
}
