import type { BenchResult } from '../result/bench-result.ts';
import type { Cell as MeasuredCell } from '../result/cell.ts';
import type { Group, Ratio, RatioMetric } from '../result/group.ts';
import type { Chart, LineSeries, Point } from '../chart/chart.ts';
import type { Block, Cell, Row, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { capital, duration, plain, rate, ratioText, whole } from '../format.ts';
import { agrees, quotientMark, quotientOf, withQuotientNote } from '../quotients.ts';
import { cellNamed, flaggedName, isFlawed, systemNames, systemSlots } from '../systems.ts';
import { medianInterval } from '../../measure/statistics/median-interval.ts';
import type { BoundedEstimate } from '../../measure/statistics/median-interval.ts';
import { minRounds, startMargin } from '../../measure/statistics/paired-ratio.ts';
import { boundsColumn, boundsText, intervalChart } from './bounds.ts';

/** Builds the section with the throughput and latency of all cells, by group. */
export function throughputSection(result: BenchResult): Section {
  const blocks = result.groups.flatMap((group) => groupBlocks(result, group));
  const isJudged = result.groups.some(({ ratios }) => ratios.some(({ verdict }) => verdict !== 'not-ranked'));
  return {
    id: 'throughput',
    heading: 'Throughput and latency',
    brief: true,
    blocks: [...blocks, ...(isJudged ? [method] : []), ...sliceNote(result)],
  };
}

const method = prose(
  'Each interval holds for its figure alone. Ranks and verdicts also allow for the number of comparisons, so a ratio whose interval just excludes 1 may not be significant.',
);

function sliceNote({ cells }: BenchResult): readonly Block[] {
  const margin = startMargin(cells.flatMap(({ repeats }) => repeats));
  const text = `The clusters ran side by side and took turns, so the interval of a system’s own figure covers only the noise between its slices. Two starts of the same system also differ. The intervals of ratios are therefore widened by a factor of ${ratioText(margin)}, and smaller differences get no verdict. To find those, run: npx quorate-bench compare`;
  return margin === 1 ? [] : [prose(text)];
}

/** Computes the bounds from the rounds, because older results store intervals that are too narrow. */
function throughputOf({ operationsPerSecond: { median }, repeats }: MeasuredCell): BoundedEstimate {
  return { ...medianInterval(repeats.map(({ operationsPerSecond }) => operationsPerSecond)), median };
}

function groupBlocks(result: BenchResult, group: Group): readonly Block[] {
  const cells = group.cells.flatMap((id) => cellNamed(result, id) ?? []);
  if (cells.length === 0) return [];
  const [first] = cells;
  const bounds = boundsColumn(cells.map((cell) => throughputOf(cell).kind === 'interval'));
  const rows = rankedRows(group, cells, (cell) => {
    const { median, low, high, kind } = throughputOf(cell);
    const { p50Ms, p99Ms, p999Ms } = cell.latency;
    const throughput = [rate(median), bounds.text(rate(low), rate(high), kind === 'interval')];
    return [styleOf(result, cell).label, ...throughput, ...[p50Ms, p99Ms, p999Ms].map((ms) => duration(ms))];
  });
  const base = first === undefined ? '' : systemNames(result)(first.system);
  const names = columns('rank', 'system', '>operations', `>${bounds.name}`, '>p50', '>p99', '>p99.9', ratioColumn(group, base));
  const blocks = [...withQuotientNote({ kind: 'table', caption: capital(group.text), columns: names, rows })];
  const chart = intervalChart(
    { title: `Operations per second: ${group.text}`, unit: 'operations per second', format: rate },
    cells.map((cell) => ({ ...styleOf(result, cell), values: cell.repeats.map((repeat) => repeat.operationsPerSecond) })),
  );
  blocks.push({ kind: 'figures', charts: [...chart, steadinessChart(result, group, cells)] });
  if (group.ratios.length > 0) blocks.push(ratioTable(result, group));
  blocks.push(repeatTable(result, group, cells));
  return blocks;
}

/** Names the last column of {@link rankedRows}. A ratio is of the operations per second, unless the name says otherwise. */
export function ratioColumn({ rankedBy }: Group, base: string): string {
  return `>${rankedBy === 'p50Ms' ? 'p50 ' : ''}÷ ${base}`;
}

/** Returns a row for each cell, best first: its rank, what `describe` says, and its ratio to the first cell. */
export function rankedRows(group: Group, cells: readonly MeasuredCell[], describe: (cell: MeasuredCell) => string[]): Row[] {
  const { ranking, ratios, rankedBy } = group;
  const placeOf = ({ id }: MeasuredCell): number | undefined => ranking.find(({ cell }) => cell === id)?.place;
  const ordered = cells.toSorted((a, b) => (placeOf(a) ?? cells.length + 1) - (placeOf(b) ?? cells.length + 1));
  return ordered.map((cell) => {
    const isShared = ranking.filter(({ place }) => place === placeOf(cell)).length > 1;
    const ratio = ratios.find(({ metric, of, to }) => metric === rankedBy && of === cell.id && to === cells[0]?.id);
    const quotient = quotientOf(rankedBy, cell, cells[0] ?? cell);
    return {
      cells: [
        `${placeOf(cell) ?? '–'}${isShared ? ' =' : ''}`,
        ...describe(cell),
        ratio === undefined ? '' : ratioCell(ratio, quotient),
      ],
      unranked: isFlawed(cell.verdict.reasons),
    };
  });
}

/** Returns how charts name and draw a cell. */
export function styleOf(result: BenchResult, { system, verdict }: MeasuredCell): Pick<LineSeries, 'label' | 'slot' | 'unranked'> {
  const label = flaggedName(systemNames(result)(system), verdict.reasons);
  return { label, slot: systemSlots(result)(system), unranked: isFlawed(verdict.reasons) };
}

/**
 * Formats a ratio, and flags it if it is not significant. Unrankable cells need no flag here, because their whole row has one.
 */
function ratioCell({ median, low, high, pairs, verdict }: Ratio, quotient: number): Cell {
  const text = `${ratioText(median)}${agrees(median, quotient) ? '' : quotientMark}, ${boundsText(ratioText(low), ratioText(high), pairs >= minRounds)}`;
  return verdict === 'no-difference' ? { text, flag: 'unranked' } : text;
}

/** Chart of the throughput over the measured time, averaged over the repeats: a flat line means a steady system. */
function steadinessChart(result: BenchResult, { text }: Group, cells: readonly MeasuredCell[]): Chart {
  const series = cells.map((cell) => ({
    ...styleOf(result, cell),
    points: averageWindows(cell, result.settings.measureSeconds),
    shape: 'line' as const,
  }));
  return {
    kind: 'line',
    title: `Throughput over time: ${text}`,
    summary: `Operations per second in equal parts of the measured time, mean of the repeats, ${text}.`,
    x: {
      label: 'seconds measured',
      scale: 'linear',
      least: 0,
      most: Math.max(...series.flatMap(({ points }) => points.map(({ x }) => x)), 1),
    },
    y: { label: 'operations per second', scale: 'linear' },
    series,
  };
}

function averageWindows({ repeats }: MeasuredCell, seconds: number): readonly Point[] {
  const starts = new Map<number, readonly number[]>();
  for (const { round, start, windowsPerSecond, operationsPerSecond } of repeats)
    starts.set(start ?? round, start === undefined ? windowsPerSecond : [...(starts.get(start) ?? []), operationsPerSecond]);
  const all = [...starts.values()];
  return (all[0] ?? []).map((_, i, { length }) => ({
    x: ((i + 1) * seconds) / length,
    y: all.reduce((sum, windows) => sum + (windows[i] ?? 0), 0) / all.length,
  }));
}

const metricNames: Readonly<Record<RatioMetric, string>> = {
  operationsPerSecond: 'operations per second',
  p50Ms: 'median latency',
  p99Ms: 'p99 latency',
  memberCpuSeconds: 'CPU per operation',
};

function ratioTable(result: BenchResult, group: Group): Block {
  const name = (id: string): string => {
    const cell = cellNamed(result, id);
    return cell === undefined ? id : systemNames(result)(cell.system);
  };
  const verdicts = {
    higher: 'higher',
    lower: 'lower',
    'no-difference': 'not significant',
    'not-ranked': '',
  } as const;
  const bounds = boundsColumn(group.ratios.map(({ pairs }) => pairs >= minRounds));
  const rows = group.ratios.map((ratio) => ({
    cells: [
      `${name(ratio.of)} ÷ ${name(ratio.to)}`,
      metricNames[ratio.metric],
      ratioText(ratio.median),
      bounds.text(ratioText(ratio.low), ratioText(ratio.high), ratio.pairs >= minRounds),
      whole(ratio.pairs),
      verdicts[ratio.verdict],
    ],
  }));
  return {
    kind: 'table',
    caption: `All ratios: ${group.text}`,
    columns: columns('systems', 'metric', '>ratio', `>${bounds.name}`, '>rounds', 'difference'),
    rows,
    detail: true,
  };
}

function repeatTable(result: BenchResult, group: Group, cells: readonly MeasuredCell[]): Block {
  const rows = cells.flatMap((cell) =>
    cell.repeats.map((repeat) => ({
      cells: [
        systemNames(result)(cell.system),
        whole(repeat.round + 1),
        rate(repeat.operationsPerSecond),
        duration(repeat.p50Ms),
        duration(repeat.p99Ms),
        `${plain(repeat.warmUpSeconds, 1)} s${repeat.steady ? '' : ', not steady'}`,
        repeat.disturbance.reasons.join(', '),
      ],
    })),
  );
  return {
    kind: 'table',
    caption: `Every repeat: ${group.text}`,
    columns: columns('system', '>round', '>operations', '>p50', '>p99', 'warm-up', 'disturbed by'),
    rows,
    detail: true,
  };
}
