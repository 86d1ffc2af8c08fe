import type { BenchResult } from '../result/bench-result.ts';
import type { FaultStudy } from '../result/fault-study.ts';
import type { SimulatedLoad } from '../result/load-curve.ts';
import type { SimulatedSystems } from '../result/simulated-systems.ts';
import type { MeasuredVariant, SimulatedAnswers } from '../../studies/simulated/simulated-result.ts';
import { medianInterval } from '../../measure/statistics/median-interval.ts';
import { interval } from '../format.ts';
import type { Bar } from '../document.ts';
import { protocolName, protocolSlot } from '../systems.ts';

/** The results that the summary is based on. Each may be missing. */
export interface AnswerSource {
  /** The results of real processes. */
  readonly measured: BenchResult | undefined;
  /** The results from virtual time. */
  readonly exact: SimulatedAnswers | undefined;
  /** The systems of a config in virtual time. */
  readonly systems?: SimulatedSystems | undefined;
  readonly faults?: FaultStudy | undefined;
  readonly load?: SimulatedLoad | undefined;
}

/** Builds a bar with a protocol's name and color. */
export function protocolBar(protocol: string, figure: Omit<Bar, 'label' | 'slot'>): Bar {
  return { label: protocolName(protocol), slot: protocolSlot(protocol), ...figure };
}

/** Collapses the bars into one if they all show the same figure. */
export function collapseEqual(bars: readonly Bar[]): readonly Bar[] {
  const [first, ...others] = bars;
  if (first === undefined || others.length === 0 || others.some(({ text }) => text !== first.text)) return bars;
  const label = others.length === 2 ? 'all three' : others.length === 1 ? 'both' : 'all';
  return [{ label, slot: undefined, value: first.value, text: first.text }];
}

/** Returns the median of measurements with its 95 % interval, or with their range if they are too few. */
export function measuredBar(
  values: readonly number[],
  textOf: (value: number) => string,
  stored?: number,
): Omit<Bar, 'label' | 'slot'> {
  const { median, low, high, kind } = medianInterval(values);
  // A bar has the same figure as the tables.
  const value = stored ?? median;
  const spread =
    values.length === 1 ? 'measured once' : `${kind === 'range' ? kind : '95 %:'} ${interval(textOf(low), textOf(high))}`;
  return { value, text: textOf(value), spread, ...(values.length > 1 && { middle: [low, high] }) };
}

/**
 * Selects the rows of the protocols with default options: for five members if that size was measured, otherwise for the first
 * size.
 */
export function defaultRows<T extends MeasuredVariant & { readonly voters: number }>(rows: readonly T[]): readonly T[] {
  const own = rows.filter(({ option }) => option === '');
  const voters = own.some((row) => row.voters === 5) ? 5 : own[0]?.voters;
  return own.filter((row) => row.voters === voters);
}
