import type { LineChart, LineSeries } from '../chart/chart.ts';
import type { Block, Row, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { byteSize, capital, counted, duration, rate, whole } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { Cell } from '../result/cell.ts';
import { flaggedName, isFlawed, systemNames, systemSlots } from '../systems.ts';

/** A setting that `compare` can sweep. */
interface Dimension {
  readonly name: string;
  readonly scale: 'linear' | 'log';
  /** 0 if it does not apply to the cell. */
  readonly of: (cell: Cell) => number;
  readonly tick: (value: number) => string;
  readonly text: (value: number) => string;
}

const members: Dimension = {
  name: 'members',
  scale: 'linear',
  of: ({ system }) => system.members,
  tick: whole,
  text: (count) => counted(count, 'member'),
};
const valueSize: Dimension = {
  name: 'value size',
  scale: 'log',
  of: ({ workload }) => workload.valueBytes,
  tick: byteSize,
  text: (bytes) => `values of ${byteSize(bytes)}`,
};

function valuesOf(cells: readonly Cell[], { of }: Dimension): readonly number[] {
  return [...new Set(cells.map(of))].filter((value) => value > 0);
}

/** Returns the cluster sizes and value sizes of a result, in order of measurement. */
export function sweptValues({ cells }: BenchResult): Readonly<Record<'members' | 'valueBytes', readonly number[]>> {
  return { members: valuesOf(cells, members), valueBytes: valuesOf(cells, valueSize) };
}

/** Names a cell's load, with as much as tells it from the others of the result. */
export function loadOf({ cells }: BenchResult, { workload, loop, system }: Cell): string {
  const loops = cells.some((cell) => cell.loop.kind !== loop.kind) ? [`${loop.kind} loop`] : [];
  return [workload.name, ...loops, ...(system.durability === 'memory' ? ['not durable'] : [])].join(', ');
}

/** Describes a cell's point of a sweep, in the dimensions that the result varies. */
export function pointOf(
  { cells }: BenchResult,
  cell: Cell,
  dimensions: readonly Dimension[] = [members, valueSize],
): readonly string[] {
  return dimensions.flatMap((one) => (one.of(cell) > 0 && valuesOf(cells, one).length > 1 ? [one.text(one.of(cell))] : []));
}

/** Keeps only the groups of a sweep's first point, for a summary that shows each workload once. */
export function atFirstPoint(result: BenchResult): BenchResult {
  const isFirst = (cell: Cell): boolean =>
    [members, valueSize].every((one) => one.of(cell) === 0 || one.of(cell) === valuesOf(result.cells, one)[0]);
  const ids = new Set(result.cells.filter(isFirst).map(({ id }) => id));
  return { ...result, groups: result.groups.filter(({ cells }) => cells.some((id) => ids.has(id))) };
}

/** Says which point of a sweep has all measurements. Returns undefined without a sweep. */
export function sweepSentence({ measured }: { readonly measured?: BenchResult | undefined }): string | undefined {
  const point = [members, valueSize].flatMap((one) => {
    const [first, second] = valuesOf(measured?.cells ?? [], one);
    return first === undefined || second === undefined ? [] : [one.text(first)];
  });
  if (point.length === 0) return undefined;
  return `Only the first point of the sweep, ${point.join(' with ')}, has failovers and latency against load.`;
}

/** Builds the section with a table and two charts for each load and swept setting. Returns undefined without a sweep. */
export function sweepSection(result: BenchResult): Section | undefined {
  const blocks = [members, valueSize].flatMap((dimension) => {
    const other = dimension === members ? valueSize : members;
    const titleOf = (cell: Cell): string => [loadOf(result, cell), ...pointOf(result, cell, [other])].join(', ');
    return [...new Set(result.cells.map(titleOf))].flatMap((title) => {
      const cells = result.cells.filter((cell) => titleOf(cell) === title).toSorted((a, b) => dimension.of(a) - dimension.of(b));
      return valuesOf(cells, dimension).length > 1 ? sweepBlocks({ result, cells, dimension, title }) : [];
    });
  });
  if (blocks.length === 0) return undefined;
  const method = prose(
    `The points of a sweep are measured one after the other, so systems are ranked only within a point. ${sweepSentence({ measured: result })}`,
  );
  return { id: 'sweeps', heading: 'Sweeps', brief: true, blocks: [method, ...blocks] };
}

interface Sweep {
  readonly result: BenchResult;
  readonly cells: readonly Cell[];
  readonly dimension: Dimension;
  readonly title: string;
}

function sweepBlocks(sweep: Sweep): readonly Block[] {
  const { result, cells, dimension, title } = sweep;
  const rows = cells.map((cell): Row => {
    const { ranking = [] } = result.groups.find((group) => group.cells.includes(cell.id)) ?? {};
    const place = ranking.find((one) => one.cell === cell.id)?.place;
    const isShared = ranking.filter((one) => one.place === place).length > 1;
    const texts = [
      dimension.tick(dimension.of(cell)),
      flaggedName(systemNames(result)(cell.system), cell.verdict.reasons),
      place === undefined ? '–' : `${place}${isShared ? ' =' : ''}`,
      rate(cell.operationsPerSecond.median),
      duration(cell.latency.p50Ms),
      duration(cell.latency.p99Ms),
      duration((cell.cost?.memberCpuSeconds ?? Number.NaN) * 1000),
    ];
    return { cells: texts, unranked: isFlawed(cell.verdict.reasons) };
  });
  const charts = [
    chartOf(sweep, 'throughput', 'operations per second', ({ operationsPerSecond }) => operationsPerSecond.median),
    chartOf(sweep, 'median latency', 'milliseconds', ({ latency }) => latency.p50Ms),
  ];
  const names = columns(dimension.name, 'system', 'rank', '>operations', '>p50', '>p99', '>CPU per operation');
  return [
    { kind: 'figures', charts },
    { kind: 'table', caption: `By ${dimension.name}: ${title}`, columns: names, rows, keys: 2 },
  ];
}

function chartOf({ result, cells, dimension, title }: Sweep, name: string, unit: string, of: (cell: Cell) => number): LineChart {
  const nameOf = ({ system }: Cell): string => systemNames(result)(system);
  const series = [...new Map(cells.map((cell) => [nameOf(cell), cell.system]))].map(([label, system]): LineSeries => {
    const own = cells.filter((cell) => nameOf(cell) === label);
    const points = own.map((cell) => ({ x: dimension.of(cell), y: of(cell) }));
    const unranked = own.some(({ verdict }) => isFlawed(verdict.reasons));
    return { label, slot: systemSlots(result)(system), points, shape: 'line', unranked };
  });
  const ticks = valuesOf(cells, dimension).map((at) => ({ at, text: dimension.tick(at) }));
  return {
    kind: 'line',
    title: `${capital(name)} by ${dimension.name}: ${title}`,
    summary: `${capital(name)} against ${dimension.name}, ${title}. The table below has the figures.`,
    x: {
      label: dimension.name,
      scale: dimension.scale,
      ticks,
      least: Math.min(...cells.map(dimension.of)),
      most: Math.max(...cells.map(dimension.of)),
    },
    y: { label: unit, scale: 'linear', least: 0 },
    series,
  };
}
