import { median } from '../../measure/statistics/median.ts';
import type { LineChart } from '../chart/chart.ts';
import { columns, prose } from '../document.ts';
import type { Section, Statement, Table } from '../document.ts';
import { counted, duration, exactMs, interval, percentage, plain, whole } from '../format.ts';
import { publishedCrashes, raftSource } from './literature-published.ts';
import { crashTimes } from './literature-result.ts';
import type { LiteratureFindings } from './literature-result.ts';

type Line = LiteratureFindings['crashes'][number];
type Statistic = 'median' | 'mean' | 'longest';

/** One published figure beside ours. A downtime beyond the limit of a trial is infinite. */
interface Comparison {
  readonly line: Line;
  readonly control: Line | undefined;
  readonly statistic: Statistic;
  readonly theirs: number;
  readonly ours: number;
  readonly agrees: boolean;
}

/** Two downtimes agree if ours is within this share of the published one. */
const tolerance = 0.25;

/** Builds the section on the Raft paper's experiment. */
export function literatureCrashesSection(lines: readonly Line[]): Section {
  const comparisons = compare(lines);
  const agreeing = comparisons.filter(({ agrees }) => agrees).length;
  const summary = {
    text: `Plain Raft agrees with ${agreeing} of ${counted(comparisons.length, 'published figure')}.`,
    confidence: `To agree is to be within ${percentage(tolerance)}. The published worst cases are those of 1000 trials.`,
  };
  const method =
    'Five members have logs of different lengths. The leader broadcasts a heartbeat, and is killed at a random point of the heartbeat ' +
    'interval, which is half of the shortest timeout. Downtime lasts until the next leader is elected. Plain Raft has no pre-vote, vote ' +
    'stickiness or CheckQuorum, and does not react to closed connections.';
  const blocks = [
    { kind: 'statements', items: [summary, ...comparisons.filter(({ agrees }) => !agrees).map(difference)] } as const,
    comparisonTable(comparisons),
    { kind: 'figures', charts: [distributionChart(lines)] } as const,
    lineTable(lines),
    prose(method),
    prose(raftSource),
  ];
  return { id: 'raft-paper', heading: 'The Raft paper: downtime after the leader crashes', brief: true, blocks };
}

function statisticOf({ trials }: Line, statistic: Statistic): number {
  const times = trials.map(({ downtimeMs }) => downtimeMs ?? Number.POSITIVE_INFINITY);
  if (statistic === 'longest') return times.reduce((a, b) => Math.max(a, b));
  const value = statistic === 'mean' ? times.reduce((a, b) => a + b) / times.length : median(times);
  // Interpolation between infinite times gives NaN.
  return Number.isNaN(value) ? Number.POSITIVE_INFINITY : value;
}

function compare(lines: readonly Line[]): readonly Comparison[] {
  return publishedCrashes.flatMap(({ electionTimeoutMs, electionJitterMs, figures }) => {
    const alike = lines.filter((one) => one.electionTimeoutMs === electionTimeoutMs && one.electionJitterMs === electionJitterMs);
    const line = alike.find(({ broadcastMs }) => broadcastMs === crashTimes.broadcastMs);
    if (line === undefined) return [];
    return (Object.keys(figures) as Statistic[]).map((statistic) => {
      const theirs = figures[statistic] ?? Number.POSITIVE_INFINITY;
      const ours = statisticOf(line, statistic);
      const agrees = Number.isFinite(theirs) ? Math.abs(ours - theirs) <= tolerance * theirs : ours === theirs;
      return { line, control: alike.find((one) => one !== line), statistic, theirs, ours, agrees };
    });
  });
}

function timeText(ms: number): string {
  return Number.isFinite(ms) ? duration(ms) : `over ${crashTimes.limitMs / 1000} s`;
}

function timeoutText({ electionTimeoutMs, electionJitterMs }: Line): string {
  const from = whole(electionTimeoutMs);
  return electionJitterMs === undefined
    ? `from ${exactMs(electionTimeoutMs)}`
    : interval(from, exactMs(electionTimeoutMs + electionJitterMs));
}

function equalTerms({ trials }: Line): string {
  return plain(median(trials.map(({ terms }) => terms)));
}

/** States a difference, with the evidence of the run for its cause. */
function difference({ line, control, statistic, theirs, ours }: Comparison): Statement {
  const text = `With ${timeoutText(line)}, the ${statistic} downtime is ${timeText(ours)} here and ${timeText(theirs)} in the paper.`;
  const terms = `The median number of terms was ${equalTerms(line)}, in ${counted(line.trials.length, 'trial')}.`;
  if (control === undefined) return { text, confidence: terms };
  const faster = statisticOf(control, statistic);
  const isBetween = faster <= theirs && theirs <= ours;
  const verdict = isBetween ? 'The published figure lies between the two.' : 'The published figure is not between the two.';
  const shorter = `With a broadcast time of ${exactMs(control.broadcastMs)} it was ${equalTerms(control)}, and the downtime ${timeText(faster)}.`;
  return { text, confidence: `${terms} ${shorter} ${verdict}` };
}

function comparisonTable(comparisons: readonly Comparison[]): Table {
  const rows = comparisons.map(({ line, statistic, theirs, ours, agrees }) => ({
    cells: [
      timeoutText(line),
      statistic,
      timeText(theirs),
      timeText(ours),
      agrees ? 'yes' : ({ text: 'no', flag: 'deviates' } as const),
    ],
  }));
  const caption = `Plain Raft beside the paper, with a broadcast time of ${exactMs(crashTimes.broadcastMs)}`;
  return { kind: 'table', caption, columns: columns('Timeout', 'Downtime', '>Paper', '>Here', 'Agrees'), keys: 2, rows };
}

function lineTable(lines: readonly Line[]): Table {
  const rows = lines.map((line) => {
    const times = (['median', 'mean', 'longest'] as const).map((statistic) => statisticOf(line, statistic));
    // The mean of trials of which some were cut off is unknown.
    const texts = times.map((ms, i) => (i === 1 && !Number.isFinite(ms) ? '–' : timeText(ms)));
    return {
      cells: [line.system, timeoutText(line), exactMs(line.broadcastMs), whole(line.trials.length), ...texts, equalTerms(line)],
    };
  });
  const names = columns('System', 'Timeout', '>Broadcast', '>Trials', '>Median', '>Mean', '>Longest', '>Terms');
  return {
    kind: 'table',
    caption: 'All downtimes, and the median number of terms until a leader was elected',
    columns: names,
    keys: 3,
    rows,
  };
}

/** Draws the distributions as figure 16 does. */
function distributionChart(lines: readonly Line[]): LineChart {
  const series = lines
    .filter(({ broadcastMs }) => broadcastMs === crashTimes.broadcastMs)
    .map((line, slot) => {
      const times = line.trials.flatMap(({ downtimeMs }) => downtimeMs ?? []).toSorted((a, b) => a - b);
      const every = Math.ceil(times.length / 100);
      const points = times
        .map((x, i) => ({ x, y: (100 * (i + 1)) / line.trials.length }))
        .filter((_, i) => i % every === 0 || i === times.length - 1);
      return { label: `${line.system}, ${timeoutText(line)}`, slot, points, shape: 'steps', unranked: false } as const;
    });
  return {
    kind: 'line',
    title: 'Share of trials with a new leader',
    summary: 'The cumulative distribution of the downtime. The table below has its figures.',
    x: { label: 'downtime, ms', scale: 'log' },
    y: { label: '% of trials', scale: 'linear', most: 100 },
    series: series.filter(({ points }) => points.length > 0),
  };
}
