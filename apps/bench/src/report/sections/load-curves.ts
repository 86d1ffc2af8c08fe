import type { LineChart } from '../chart/chart.ts';
import type { Block, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { duration, rate } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { LoadCurve, LoadPoint, SimulatedLoad } from '../result/load-curve.ts';
import { systemNames, systemSlots } from '../systems.ts';

/** Builds the section with latency against offered load: a table and two charts for each workload and kind of durability. */
export function loadCurveSection(result: BenchResult): Section | undefined {
  const { loadCurves = [] } = result;
  if (loadCurves.length === 0) return undefined;
  const titleOf = ({ workload, system }: LoadCurve): string =>
    `${workload}${system.durability === 'memory' ? ', not durable' : ''}`;
  const blocks = [...new Set(loadCurves.map(titleOf))].flatMap((title): Block[] => {
    const curves = loadCurves.filter((curve) => titleOf(curve) === title);
    const named = curves.map(({ system, points }) => ({
      label: systemNames(result)(system),
      slot: systemSlots(result)(system),
      points,
    }));
    const charts = (['p50Ms', 'p99Ms'] as const).map((field) => latencyChart(named, field, title));
    return [{ kind: 'figures', charts }, tableOf(named, title)];
  });
  const method = prose(
    'Each system is offered rising shares of its own throughput in the closed loop. Latency counts from the scheduled start. A system that serves less than it is offered is saturated, and its latency then grows with the length of the run. The points have no intervals, so they cannot show that systems differ.',
  );
  return { id: 'load', heading: 'Latency against offered load', brief: true, blocks: [method, ...blocks] };
}

/** Builds the section with every rate that was offered in virtual time. */
export function simulatedLoadSection({ curves }: SimulatedLoad): Section {
  const tables = [...new Set(curves.map(({ workload }) => workload))].map((name) => {
    const own = curves.flatMap(({ system, workload, points }) => (workload === name ? [{ label: system, points }] : []));
    return tableOf(own, name);
  });
  const method = prose(
    'Operations arrive at the leader at random times, whether or not earlier ones have been answered. The rate doubles until the system is saturated, and further rates then narrow down its limit. A system is saturated if it serves less than 97 % of what arrives, or refuses more than 0.1 %.',
  );
  return {
    id: 'virtual-load',
    heading: 'Every rate in virtual time',
    brief: false,
    blocks: tables.length === 0 ? [] : [method, ...tables],
  };
}

interface NamedCurve {
  readonly label: string;
  readonly slot: number;
  readonly points: readonly (LoadPoint & { readonly isSustained?: boolean })[];
}

function isSaturated({ offeredPerSecond, servedPerSecond, isSustained }: NamedCurve['points'][number]): boolean {
  return !(isSustained ?? servedPerSecond >= 0.9 * offeredPerSecond);
}

function tableOf(curves: readonly Omit<NamedCurve, 'slot'>[], title: string): Block {
  const rows = curves.flatMap(({ label, points }) =>
    points.map((point) => ({
      cells: [
        label,
        rate(point.offeredPerSecond),
        rate(point.servedPerSecond),
        ...[point.p50Ms, point.p99Ms].map((ms) => duration(point.servedPerSecond === 0 ? Number.NaN : ms)),
        isSaturated(point) ? 'saturated' : '',
      ],
    })),
  );
  const names = columns('system', '>offered', '>served', '>p50', '>p99', 'remark');
  return { kind: 'table', caption: `Latency at each load: ${title}`, columns: names, rows };
}

/** Draws latency against the offered rate, or against the served one. */
export function latencyChart(
  curves: readonly NamedCurve[],
  field: 'p50Ms' | 'p99Ms',
  title: string,
  against: 'offeredPerSecond' | 'servedPerSecond' = 'offeredPerSecond',
): LineChart {
  const name = field === 'p50Ms' ? 'Median latency' : 'p99 latency';
  const series = curves.map(({ label, slot, points }) => ({
    label,
    slot,
    points: points.filter((point) => point[field] > 0).map((point) => ({ x: point[against], y: point[field] })),
    shape: 'line' as const,
    unranked: false,
  }));
  const isOffered = against === 'offeredPerSecond';
  const values = series.flatMap(({ points }) => points.map(({ y }) => y));
  return {
    kind: 'line',
    title: `${name} against ${isOffered ? 'load' : 'throughput'}: ${title}`,
    summary: `${name} against the ${isOffered ? 'offered load' : 'throughput'}, ${title}. The table below has the figures.`,
    // The rates of virtual time double, and those of real processes rise in equal steps.
    x: isOffered
      ? { label: 'offered operations per second', scale: 'linear', least: 0 }
      : { label: 'operations per second', scale: 'log' },
    y: { label: 'milliseconds', scale: Math.max(...values) > 10 * Math.min(...values) ? 'log' : 'linear' },
    series,
  };
}
