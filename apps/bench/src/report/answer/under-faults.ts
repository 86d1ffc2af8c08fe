import { median } from '../../measure/statistics/median.ts';
import { prose } from '../document.ts';
import type { Block, HeatCell, HeatMap } from '../document.ts';
import { counted, duration, exactMs, percentage, rate } from '../format.ts';
import { defaultRate, outageMs, sizesOf } from '../result/fault-study.ts';
import type { FaultCell, FaultFigures, FaultRow, Timeline } from '../result/fault-study.ts';
import type { AnswerSource } from './answer-source.ts';
import { faultCases, slotIn } from './cases.ts';
import { faultNetwork } from './fault-network.ts';
import { healingNote, healText, healTimes, latencyText } from './slow-members.ts';

/** Below this share of a fault's time, writes have in effect stopped. */
export const stoppedShare = 0.1;

/**
 * Builds a heat map of systems and faults for each size of the cluster. It has all faults, those in which one system beats another,
 * or the others. The faults of a single system count as the former.
 */
export function faultMaps(
  { faults: study }: Pick<AnswerSource, 'faults'>,
  shown: 'all' | 'differing' | 'others' = 'all',
): readonly HeatMap[] {
  if (study === undefined || study.systems.length === 0) return [];
  const { settings, systems, faults } = study;
  const { seeds, playground, config, workload, rate: offered = defaultRate } = settings;
  const isOwnLoad = offered !== defaultRate || faults[0]?.sites !== undefined;
  const cases = faultCases(study);
  const cellOf = (row: FaultRow, name: string, column: number): HeatCell | undefined => {
    const cell = row.cells.find(({ system }) => system === name);
    if (cell === undefined) return undefined;
    const { judgment, causes: all = [] } = cases.find((one) => one.row === row) ?? {};
    const causes = all.filter(({ loser }) => loser === name);
    const isBehind = judgment?.behind.some((one) => one.name === name) === true;
    const text = [row.text, ...new Set(causes.map((cause) => cause.text))].join(' ');
    const run = cell.timeline && {
      id: `run-${faults.indexOf(row)}-${column}`,
      heading: `${row.label}: ${name}, ${row.members} members, seed ${cell.timeline.seed}`,
      blocks: [prose(text), ...timelineBlocks(cell.timeline, name, slotIn(study, name))],
    };
    const kinds = [...new Set(causes.map(({ kind }) => kind.split(' ')[1] ?? ''))].toSorted();
    const behind = isBehind ? kinds.join(', ') || 'cause unknown' : undefined;
    return { ...heatFigures(cell, isOwnLoad), url: `${playground}#${cell.link}`, behind, run };
  };
  const port = /^http:\/\/(?:127\.0\.0\.1|localhost):(\d+)\/?$/u.exec(playground)?.[1];
  const command = `npx quorate-sim view --port ${port}${config === undefined ? '' : ` --config ${config}`}`;
  const note = `A cell has the share of the time without a pause above ${exactMs(outageMs)}, and the longest pause${isOwnLoad ? `, the throughput at ${rate(offered)} offered, and the latency` : ''}: medians of ${counted(seeds, 'seed')} in virtual time. ▼ marks a system that another beats.`;
  const differs = (row: FaultRow): boolean => systems.length === 1 || cases.some((one) => one.row === row && one.judgment);
  const kept = faults.filter((row) => shown === 'all' || differs(row) === (shown === 'differing'));
  const hasSlowMember = kept.some(({ cells }) => cells.some(({ runs }) => latencyText(runs) !== ''));
  return sizesOf({ ...study, faults: kept }).map((size, position) => ({
    kind: 'heat-map',
    question: `${workload === undefined ? 'Do writes' : `Does ${workload}`} go on under faults, with ${size} members${faults[0]?.leader === undefined ? '' : ` led from ${faults[0].leader}`}?`,
    columns: systems.map(({ name }) => name),
    rows: kept
      .filter(({ members = settings.members }) => members === size)
      .map((row) => ({
        label: row.label,
        network: faultNetwork(row.name, size),
        cells: systems.map(({ name }, column) => cellOf(row, name, column)),
      })),
    note: position === 0 ? `${note}${hasSlowMember ? ` ${healingNote}` : ''}` : '',
    linkNote: `The playground has only small writes, at most 20 per second, and no matrix.${port === undefined ? '' : ` Start it with: ${command}`}`,
  }));
}

function heatFigures(cell: FaultCell, isOwnLoad: boolean): Pick<HeatCell, 'text' | 'detail' | 'more' | 'level'> {
  const [share, pauseMs] = [medianOf(cell, 'availability'), medianOf(cell, 'pauseMs')];
  // A slow leader stops no write, so the share alone would score and paint it as harmless.
  const healMs = healTimes(cell.runs)[cell.runs.length >> 1];
  const level = [
    pauseMs > 100 || healMs !== undefined,
    share < 1 || healMs !== undefined,
    share < 0.75 || healMs === Infinity,
    share < stoppedShare,
  ].filter(Boolean).length;
  // A share is not rounded up to 100 %.
  const score = percentage(share < 1 ? Math.min(Math.round(share * 100), 99) / 100 : 1);
  const text = healMs === undefined ? score : share < 1 ? `${score} and slow` : 'slow';
  const served = isOwnLoad ? `, ${rate(medianOf(cell, 'operationsPerSecond'))}, p99 ${duration(medianOf(cell, 'p99Ms'))}` : '';
  const slowness = Object.entries({ 'median latency': latencyText(cell.runs), 'time to heal': healText(cell.runs) });
  const more = Object.fromEntries(slowness.filter(([, value]) => value !== ''));
  return { text, detail: duration(pauseMs) + served, more, level };
}

function timelineBlocks({ events, slowestMs, stepMs }: Timeline, label: string, slot: number): readonly Block[] {
  const points = slowestMs.flatMap((y, step) => (y === 0 ? [] : [{ x: (step * stepMs) / 1000, y }]));
  const chart = {
    kind: 'line',
    title: 'Latency, by the time of sending',
    summary: `The slowest operation took ${duration(Math.max(...slowestMs))}.`,
    x: { label: 'seconds since the fault began', scale: 'linear', least: 0 },
    y: { label: 'milliseconds', scale: 'linear', least: 0 },
    series: [{ label, slot, points, shape: 'steps', unranked: false }],
  } as const;
  const items = events.map(({ atMs, text }) => ({ name: exactMs(atMs), value: text }));
  return [
    { kind: 'figures', charts: [chart] },
    { kind: 'facts', items },
  ];
}

/** Returns the median of one figure over the seeds of a cell. */
export function medianOf({ runs }: FaultCell, figure: keyof FaultFigures): number {
  return median(runs.flatMap((run) => run[figure] ?? []));
}
