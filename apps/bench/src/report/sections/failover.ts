import type { BenchResult } from '../result/bench-result.ts';
import type { FailoverCell } from '../result/failover.ts';
import type { LineChart, Point } from '../chart/chart.ts';
import type { Block, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { duration, interval, rate, whole } from '../format.ts';
import { systemNames, systemSlots } from '../systems.ts';
import { medianInterval } from '../../measure/statistics/median-interval.ts';
import { boundsColumn, intervalChart } from './bounds.ts';

/** Section on the pause that clients see when a leader is killed or paused. */
export function failoverSection(result: BenchResult, cells: readonly FailoverCell[]): Section | undefined {
  const [first] = cells;
  if (first === undefined) return undefined;
  const [id, verb, signal] = first.isPaused ? ['pause', 'paused', 'SIGSTOP'] : ['failover', 'killed', 'SIGKILL'];
  const timeouts = cells.map((cell) => `${duration(cell.electionTimeoutMs)} for ${systemNames(result)(cell.system)}`);
  const timeout = first.isPaused ? `${timeouts.join(', ')} (equal terms)` : duration(first.electionTimeoutMs);
  const blocks: Block[] = [
    prose(
      `The leader was ${verb} with ${signal}, under an open-loop load of ${ratesOf(cells)}. Election timeout ${timeout}, heartbeat ${duration(first.heartbeatMs)}. The gap is the longest time without a successful operation, minus the normal time between two.`,
    ),
    ...(first.isPaused ? [prose('The first commit includes the client’s own timeout for a silent member.')] : []),
    gapTable(result, cells),
  ];
  const samples = cells.map(({ system, trials }) => ({
    label: systemNames(result)(system),
    slot: systemSlots(result)(system),
    unranked: false,
    values: trials.map(({ gapMs }) => gapMs),
  }));
  const curves: LineChart = {
    kind: 'line',
    title: 'Distribution of the gap',
    summary: 'Cumulative distribution of the gap. The table above has the figures.',
    x: { label: 'gap, milliseconds', scale: 'linear' },
    y: { label: 'share of failovers', scale: 'linear', least: 0, most: 1, ticks: shareTicks },
    series: samples.map(({ values, ...style }) => ({ ...style, points: cumulative(values), shape: 'steps' })),
  };
  const medians = intervalChart({ title: 'The gap', unit: 'milliseconds', format: duration }, samples);
  // A single trial has neither a range nor a distribution.
  if (cells.some(({ trials }) => trials.length > 1)) blocks.push({ kind: 'figures', charts: [...medians, curves] });
  return { id, heading: `When the leader is ${verb}`, brief: true, blocks };
}

function ratesOf(cells: readonly FailoverCell[]): string {
  const rates = cells.map(({ ratePerSecond }) => ratePerSecond);
  const [least, most] = [rate(Math.min(...rates)), rate(Math.max(...rates))];
  return least === most ? most : interval(least, most);
}

function gapTable(result: BenchResult, cells: readonly FailoverCell[]): Block {
  // Older results store intervals that are too narrow.
  const gapOf = ({ trials }: FailoverCell) => medianInterval(trials.map(({ gapMs }) => gapMs));
  const bounds = boundsColumn(cells.map((cell) => gapOf(cell).kind === 'interval'));
  const gapText = (cell: FailoverCell): string => {
    if (cell.gapMs === undefined) return '–';
    const { low, high, kind } = gapOf(cell);
    return `${duration(cell.gapMs.median)} (${bounds.text(duration(low), duration(high), kind === 'interval')})`;
  };
  const rows = cells.map((cell) => ({
    cells: [
      systemNames(result)(cell.system),
      trialsText(cell),
      gapText(cell),
      duration(Math.max(...cell.trials.map(({ gapMs }) => gapMs))),
      ...[cell.detectionMs, cell.electionMs, cell.readyMs, cell.firstCommitMs].map((one) => duration(one?.median ?? Number.NaN)),
      ...(['failed', 'unknown'] as const).map((what) => whole(cell.trials.reduce((total, trial) => total + trial[what], 0))),
    ],
  }));
  return {
    kind: 'table',
    caption: 'The gap and its phases (medians)',
    columns: columns(
      'system',
      '>trials',
      `>gap, ${bounds.name}`,
      '>longest',
      '>detection',
      '>election',
      '>ready',
      '>first commit',
      '>refused',
      '>unknown',
    ),
    rows,
  };
}

function trialsText({ trials }: FailoverCell): string {
  const disturbed = trials.filter((trial) => trial.disturbed).length;
  return disturbed === 0 ? whole(trials.length) : `${whole(trials.length)}, ${whole(disturbed)} disturbed`;
}

/** Returns the points of the values' cumulative distribution, from 0 to 1. */
export function cumulative(values: readonly number[]): readonly Point[] {
  const sorted = values.toSorted((a, b) => a - b);
  const [first] = sorted;
  if (first === undefined) return [];
  return [{ x: first, y: 0 }, ...sorted.map((x, i) => ({ x, y: (i + 1) / sorted.length }))];
}

/** The ticks of an axis from 0 to 100 %. */
const shareTicks: readonly { readonly at: number; readonly text: string }[] = [0, 0.25, 0.5, 0.75, 1].map((at) => ({
  at,
  text: `${at * 100} %`,
}));
