import { median } from '../../measure/statistics/median.ts';
import { judgeTogether } from '../../measure/statistics/multiple-tests.ts';
import type { Judgement } from '../../measure/statistics/multiple-tests.ts';
import { unpairedRatio } from '../../measure/statistics/unpaired-ratio.ts';
import { seriesOf } from '../csv/series.ts';
import type { Series } from '../csv/series.ts';
import { columns } from '../document.ts';
import type { Table } from '../document.ts';
import { counted, duration, percentage, rate, ratioText } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import { boundsColumn } from '../sections/bounds.ts';
import { distanceColumns } from '../sections/distance.ts';
import { systemNames } from '../systems.ts';

/** A cell that both results have. */
export interface Match {
  readonly before: Series;
  readonly after: Series;
}

/** Pairs the cells of two results. `unmatched` has the name of every other cell, and the result that has it. */
export function matchCells(baseline: BenchResult, result: BenchResult): { matches: Match[]; unmatched: [string, string][] } {
  const left = new Set(cellsOf(baseline));
  const cells = cellsOf(result);
  const partners = new Map<Series, Series>();
  // A sweep adds to the ids of its cells, so equal setups come first. The same id with another setup shows what a setting changes.
  for (const keyOf of [({ setup }: Series) => JSON.stringify(setup), ({ id }: Series) => id])
    for (const after of cells.filter((one) => !partners.has(one))) {
      const before = [...left].find((one) => keyOf(one) === keyOf(after));
      if (before !== undefined && left.delete(before)) partners.set(after, before);
    }
  return {
    matches: cells.flatMap((after) => [partners.get(after) ?? []].flat().map((before) => ({ before, after }))),
    unmatched: [
      ...cells.filter((one) => !partners.has(one)).map(({ name }): [string, string] => [name, 'the new result']),
      ...[...left].map(({ name }): [string, string] => [name, 'the baseline']),
    ],
  };
}

function cellsOf(result: BenchResult): readonly Series[] {
  const failovers = [...result.failovers, ...(result.pauses ?? [])].map(({ id, system, trials, isPaused }) => {
    const name = `${systemNames(result)(system)}, ${isPaused ? 'pause' : 'failover'}`;
    const rounds = trials.map(({ gapMs, disturbed }) => ({ gapMs, disturbed }));
    return { id, name, setup: { system: system.label, members: system.members, ...distanceColumns(system) }, rounds };
  });
  return [...seriesOf(result), ...failovers];
}

/** The figures to compare. The first that a cell has is its main one. */
const figures = [
  { column: 'operationsPerSecond', name: 'throughput', format: rate },
  { column: 'p50Ms', name: 'median latency', format: duration },
  { column: 'p99Ms', name: 'p99 latency', format: duration },
  { column: 'cpuMsPerOperation', name: 'CPU per operation', format: duration },
  { column: 'gapMs', name: 'pause', format: duration },
] as const;

/** Returns independent values of a figure. Rounds on the same cluster are not independent, so each start gives their median. */
function sampleOf({ rounds, setup }: Series, column: string): readonly number[] {
  // The throughput of an open loop is a setting.
  if (column === 'operationsPerSecond' && setup['loop'] === 'open') return [];
  const starts = new Map<unknown, number[]>();
  for (const round of rounds) {
    const { [column]: value, start = round } = round;
    if (typeof value === 'number' && Number.isFinite(value) && value > 0)
      starts.set(start, [...(starts.get(start) ?? []), value]);
  }
  return [...starts.values()].map(median);
}

/** Compares the figures of matching cells. Returns the conclusions, and the table that they come from. */
export function measuredChanges(matches: readonly Match[]): { readonly sentences: readonly string[]; readonly table: Table } {
  const changes = matches.flatMap(({ before, after }) =>
    figures
      .map((figure) => ({ figure, from: sampleOf(before, figure.column), to: sampleOf(after, figure.column) }))
      .filter(({ from, to }) => from.length > 0 && to.length > 0)
      .map((one, i) => ({
        ...one,
        ...unpairedRatio(one.to, one.from),
        cell: after.name,
        isMain: i === 0,
        isFlawed: before.isFlawed === true || after.isFlawed === true,
      })),
  );
  type Change = (typeof changes)[number];
  const judgements = judgeTogether(changes.filter(({ isFlawed }) => !isFlawed));
  const judged = (judgement?: Judgement): Change[] => changes.filter((change) => judgements.get(change) === judgement);
  const size = ({ median: ratio }: Change): string => `${percentage(Math.abs(ratio - 1))} ${ratio > 1 ? 'higher' : 'lower'}`;
  const share = ({ length }: readonly Change[]): string => `${length} of ${counted(changes.length, 'figure')}`;
  const [same, open, flawed] = [judged('no-difference'), judged('too-few-rounds'), judged(undefined)];
  const sentences = [
    ...judged('different').map((change) => `${change.cell}: ${change.figure.name} is ${size(change)} than in the baseline.`),
    ...(same.length > 0 ? [`No difference was established in ${share(same)}.`] : []),
    ...(open.length > 0 ? [`There are too few rounds to judge ${share(open)}.`] : []),
    ...(flawed.length > 0 ? [`Failed operations or a missed rate leave ${share(flawed)} without a verdict.`] : []),
  ];
  const bounds = boundsColumn(changes.map(({ kind }) => kind === 'interval'));
  const rows = changes.map((change) => {
    const { cell, figure, from, to, low, high, kind } = change;
    const verdict = judgements.get(change)?.replaceAll('-', ' ') ?? 'unreliable';
    const medians = [from, to].map((values) => figure.format(median(values)));
    const ratio = [ratioText(change.median), bounds.text(ratioText(low), ratioText(high), kind === 'interval')];
    const samples = `${from.length}, ${to.length}`;
    return { cells: [cell, figure.name, ...medians, ...ratio, samples, verdict === 'different' ? size(change) : verdict] };
  });
  const names = columns('cell', 'figure', '>baseline', '>new', '>ratio', `>${bounds.name}`, '>samples', 'verdict');
  return {
    sentences,
    table: { kind: 'table', caption: 'Medians, and the new result ÷ the baseline', columns: names, rows, keys: 2 },
  };
}
