import type { DetectorRow, DetectorStudy } from '../result/detectors.ts';
import type { Axis, LineChart, Point } from '../chart/chart.ts';
import type { Block, Section, Table } from '../document.ts';
import { columns, prose } from '../document.ts';
import { capital, counted, duration, figure, isReached, plain } from '../format.ts';
import { detectorStatement, zeroMistakesText, usualInterval } from './detector-statement.ts';

/** Builds the section on failure detectors from precomputed rows: detection time against mistakes and messages. */
export function detectorSection(rows: readonly DetectorRow[]): Section | undefined {
  return sectionOf(rows, { id: 'detectors', heading: 'Failure detectors' }, []);
}

/** Builds the section on failure detectors for heartbeats recorded between real processes. */
export function measuredDetectors(study: DetectorStudy): Section | undefined {
  const text = `Heartbeats from ${counted(study.peers, 'process', 'processes')} to a watcher were recorded for ${plain(study.seconds)} s over the members’ transport, at all intervals at once, while a cluster was under load (${study.load}). ${methodText}${zeroMistakesText(study.rows)}`;
  return sectionOf(study.rows, { id: 'measured-detectors', heading: 'Failure detectors under load' }, [prose(text)]);
}

/** Builds the section on failure detectors for heartbeats recorded in virtual time. */
export function simulatedDetectors(study: DetectorStudy): Section | undefined {
  const text = `Heartbeats from ${counted(study.peers, 'process', 'processes')} to a watcher were recorded for ${plain(study.seconds)} s of virtual time over each of these networks, at all intervals at once. ${methodText}${zeroMistakesText(study.rows)}`;
  return sectionOf(study.rows, { id: 'simulated-detectors', heading: 'Failure detectors in virtual time' }, [prose(text)]);
}

const methodText =
  'Every detector was then run on the same recording. No process crashed, so every suspicion was a mistake; crashes were simulated by truncating the recording at random points. η is the heartbeat interval.';

function sectionOf(
  rows: readonly DetectorRow[],
  head: Pick<Section, 'id' | 'heading'>,
  introduction: readonly Block[],
): Section | undefined {
  if (rows.length === 0) return undefined;
  const scenarios = [...new Set(rows.map(({ scenario }) => scenario))];
  const items = scenarios.map((scenario) => detectorStatement(rows.filter((row) => row.scenario === scenario)));
  const charts = scenarios.flatMap((scenario) => chartsOf(rows, scenario));
  const note =
    'Lower left is better: faster detection, with fewer false suspicions or fewer messages. Detectors without mistakes are drawn at the lower edge. Safety never depends on a detector being right.';
  const pictures: readonly Block[] = charts.length > 0 ? [{ kind: 'figures', charts, note }] : [];
  const tables = scenarios.flatMap((scenario) => scenarioTables(rows.filter((row) => row.scenario === scenario)));
  return { ...head, brief: true, blocks: [{ kind: 'statements', items }, ...introduction, ...pictures, ...tables] };
}

/** Builds one table for the featured heartbeat interval, and a collapsed one for all intervals. */
function scenarioTables(rows: readonly DetectorRow[]): readonly Table[] {
  const name = rows[0]?.scenario ?? '';
  const usual = usualInterval(rows);
  const chosen = rows.filter(({ intervalMs }) => intervalMs === usual);
  const table = tableOf(`${capital(name)}: a heartbeat every ${duration(usual)}`, chosen);
  return chosen.length === rows.length ? [table] : [table, { ...tableOf(`${capital(name)}: all intervals`, rows), detail: true }];
}

function tableOf(caption: string, rows: readonly DetectorRow[]): Table {
  return {
    kind: 'table',
    caption,
    columns: columns(
      'detector',
      '>η',
      '>messages/s',
      '>detection p50',
      '>p99',
      '>mistakes/h',
      '>mistake duration',
      '>query accuracy',
    ),
    rows: rows.map((row) => ({
      cells: [
        row.strategy,
        duration(row.intervalMs),
        figure(row.messagesPerSecond),
        reached(row.detectionP50Ms),
        reached(row.detectionP99Ms),
        figure(row.mistakesPerHour),
        row.mistakes === 0 ? '–' : duration(row.mistakeDurationMs),
        plain(row.accuracy, 6),
      ],
      unranked: !isReached(row.detectionP99Ms),
    })),
    pageOnly: true,
  };
}

/** Charts detection time against mistakes and against messages, with one line per detector and one point per interval. */
function chartsOf(rows: readonly DetectorRow[], scenario: string): readonly LineChart[] {
  const own = rows.filter((row) => row.scenario === scenario && isReached(row.detectionP99Ms));
  const strategiesOf = (some: readonly DetectorRow[]): string[] => [...new Set(some.map(({ strategy }) => strategy))];
  const chart = (what: string, axes: Pick<LineChart, 'x' | 'y'>, point: (row: DetectorRow, ms: number) => Point): LineChart => ({
    kind: 'line',
    title: `Detection and ${what}: ${scenario}`,
    summary: `The p99 of the detection time against ${what}, ${scenario}: ${strategiesOf(own).join(', ')}. The table has the figures.`,
    ...axes,
    series: strategiesOf(own).map((label) => {
      const points = own.filter(({ strategy }) => strategy === label).map((row) => point(row, row.detectionP99Ms ?? 0));
      const slot = strategiesOf(rows).indexOf(label);
      return { label, slot, points: points.toSorted((a, b) => a.x - b.x), shape: 'line', unranked: false };
    }),
  });
  const rates = own.map(({ mistakesPerHour }) => mistakesPerHour).filter((one) => one > 0);
  // A logarithmic axis has no zero, which is therefore drawn at the lower edge.
  const least = rates.length === 0 ? 0.01 : Math.min(...rates) / 2;
  const costs = [...new Set(own.map(({ messagesPerSecond }) => messagesPerSecond))].toSorted((a, b) => a - b);
  const time: Axis = { label: 'detection p99, milliseconds', scale: 'log' };
  const mistakes: Axis = { label: 'mistakes per hour', scale: 'log', least };
  const messages: Axis = { label: 'messages per second', scale: 'log', ticks: costs.map((at) => ({ at, text: figure(at) })) };
  // The first chart needs one heartbeat interval, and the second needs two.
  return [
    chart('mistakes', { x: time, y: mistakes }, (row, x) => ({ x, y: Math.max(row.mistakesPerHour, least) })),
    chart('messages', { x: messages, y: time }, (row, y) => ({ x: row.messagesPerSecond, y })),
  ].slice(0, costs.length);
}

function reached(ms: number | null): string {
  return isReached(ms) ? duration(ms) : 'never';
}
