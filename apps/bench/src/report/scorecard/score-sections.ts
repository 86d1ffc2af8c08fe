import type { Scorecard } from '../result/scorecard.ts';
import { controlPart } from '../../studies/versus/scorecard/rows.ts';
import { chargedSlices, figureOf, sumOfSlices } from '../../studies/versus/scorecard/score.ts';
import type { Score } from '../../studies/versus/scorecard/score.ts';
import { checkPerfSides, floorSide, officialLoads, stages } from '../../studies/versus/scorecard/stages.ts';
import { median } from '../../measure/statistics/median.ts';
import { minRounds } from '../../measure/statistics/paired-ratio.ts';
import { minStarts } from '../../studies/versus/scorecard/ratio-over-starts.ts';
import { columns, prose } from '../document.ts';
import type { Block, Cell, Section } from '../document.ts';
import { duration, figure, interval, listed, percentage, rate, ratioText, whole } from '../format.ts';
import { boundsColumn } from '../sections/bounds.ts';
import type { BoundsColumn } from '../sections/bounds.ts';

const sideNames: readonly string[] = [
  ...officialLoads.flatMap(({ sides }) => Object.values(sides)),
  ...stages.flatMap(({ sides }) => sides.map(({ name }) => name)),
  ...Object.values(checkPerfSides),
];

/** The context that the score tables need. */
export interface ScoreContext {
  readonly card: Scorecard;
  readonly cores: number;
  /** The stages that other load on the machine disturbed. */
  readonly disturbed: readonly string[];
}

/** Builds the sections on results, precision and CPU use. */
export function scoreSections(scores: readonly Score[], context: ScoreContext): readonly Section[] {
  if (scores.length === 0) return [];
  const { disturbed } = context;
  const doubts = disturbed.length === 0 ? [] : [prose(`Other load on this machine disturbed rounds of ${listed(disturbed)}.`)];
  return [
    {
      id: 'figures',
      heading: 'Figures',
      brief: true,
      blocks: [...doubts, ...figureBlocks(scores), ...slowestBlocks(context.card)],
    },
    { id: 'resolution', heading: 'Precision', brief: true, blocks: resolutionBlocks(scores) },
    { id: 'cpu', heading: 'CPU use', brief: true, blocks: cpuBlocks(context) },
  ];
}

function figureBlocks(scores: readonly Score[]): readonly Block[] {
  const bounds = boundsColumn(scores.map(({ halfWidth }) => halfWidth !== undefined));
  const rows = scores.map((score) => ({ cells: [score.row.text, ...scoreCells(score, bounds, 'requests')] }));
  const names = columns('what', '>Quorate', '>other', '>ratio', `>${bounds.name}`, 'warning');
  return [
    { kind: 'table', caption: 'Medians of the rounds, and the typical ratio of a round', columns: names, rows },
    prose(
      `Times are median latencies unless the row says CPU. An interval needs ${minStarts} starts or ${minRounds} rounds; with fewer, the parentheses show the range from the lowest to the highest round.`,
    ),
  ];
}

function slowestBlocks({ slices }: Scorecard): readonly Block[] {
  const rows = sideNames.flatMap((side) => {
    const times = (slices[side] ?? []).flatMap(({ slowestMs }) => slowestMs ?? []);
    return times.length === 0 ? [] : [{ cells: [side, duration(median(times)), duration(Math.max(...times))] }];
  });
  const names = columns('side', '>median round', '>worst round');
  return rows.length === 0 ? [] : [{ kind: 'table', caption: 'The slowest put', columns: names, rows }];
}

/** Formats both sides of a score, their ratio, its bounds, and a warning if `operations` failed. */
export function scoreCells(score: Score<Pick<Score['row'], 'figure'>>, bounds: BoundsColumn, operations: string): Cell[] {
  const { row, estimate, ours, theirs, halfWidth } = score;
  const absolute = row.figure === 'rate' ? rate : duration;
  const relative = theirs === undefined ? figure : ratioText;
  const ends = bounds.text(relative(estimate.low), relative(estimate.high), halfWidth !== undefined);
  return [
    absolute(ours),
    ...(theirs === undefined ? ['', ''] : [absolute(theirs), ratioText(estimate.median)]),
    halfWidth === undefined ? { text: ends, flag: 'unranked' } : ends,
    score.hasLosses ? `${operations} failed` : '',
  ];
}

function resolutionBlocks(scores: readonly Score[]): readonly Block[] {
  const rows = scores.map(({ row, starts, rounds, halfWidth, overall, to }) => ({
    cells: [
      row.text,
      whole(starts),
      whole(rounds),
      halfWidth === undefined ? '–' : `± ${percentage(halfWidth)}`,
      overall === undefined ? '–' : to === undefined ? rate(overall) : ratioText(overall),
    ],
  }));
  const control = scores.find(({ row, halfWidth }) => row.part === controlPart && halfWidth !== undefined);
  return [
    {
      kind: 'table',
      caption: 'Width of the intervals',
      columns: columns('what', '>starts', '>rounds', '>half width', '>all slices summed'),
      rows,
    },
    prose(
      'A difference larger than a row’s half width is significant; four times the starts and rounds halve that width. The last column divides the sums of all slices instead of using the typical round, so it fully includes rare snapshots and garbage collections.',
    ),
    ...(scores.some(({ starts, halfWidth }) => starts < minStarts && halfWidth !== undefined)
      ? [
          prose(
            `With fewer than ${minStarts} starts, an interval covers only the noise between rounds, not the noise between cluster starts.`,
          ),
        ]
      : []),
    ...(control === undefined ? [] : [prose(controlText(control))]),
  ];
}

function controlText({ estimate: { median: ratio, low, high } }: Score): string {
  const found = `Two identical clusters gave ${ratioText(ratio)} (${interval(ratioText(low), ratioText(high))})`;
  return low <= 1 && high >= 1
    ? `${found}: as expected, the control shows no difference. Its stores are small, though. The large store writes only a few snapshots in a run, and no interval covers the variation in their number.`
    : `${found}: distrust differences of this size in every row.`;
}

function cpuBlocks({ card, cores }: ScoreContext): readonly Block[] {
  const rows = Object.keys(card.slices)
    .filter((side) => side !== floorSide)
    .toSorted((a, b) => positionOf(a) - positionOf(b))
    .map((side) => {
      const slices = chargedSlices(side, card.slices);
      const { operations, lost, seconds, memberCpuSeconds, lateCpuSeconds, loadCpuSeconds } = sumOfSlices(slices);
      return {
        cells: [
          side,
          rate(median(slices.map((slice) => figureOf(slice, 'rate', cores)))),
          figure((1e6 * memberCpuSeconds) / operations),
          figure((1e6 * loadCpuSeconds) / operations),
          ratioText((memberCpuSeconds - lateCpuSeconds) / seconds),
          ratioText(loadCpuSeconds / seconds),
          percentage(lateCpuSeconds / memberCpuSeconds),
          lost === 0 ? '' : whole(lost),
        ],
      };
    });
  const names = columns('side', '>rate', '>members, µs', '>client, µs', '>members, cores', '>client, cores', '>late', '>failed');
  return [
    { kind: 'table', caption: 'CPU per operation, and cores in use', columns: names, rows },
    prose(
      `If members and client together use nearly all ${cores} cores, both costs limit the rate, so the client’s share pulls a ratio towards 1. Except for etcd’s own clients, the client has one thread, and is the bottleneck if it nears one core. “Late” is the share of the members’ CPU time spent after the last response of a slice.`,
    ),
  ];
}

function positionOf(side: string): number {
  return sideNames.indexOf(side);
}
