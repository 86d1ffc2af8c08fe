import { medianInterval } from '../../measure/statistics/median-interval.ts';
import { figures, minRounds } from '../../measure/statistics/paired-ratio.ts';
import { answerId } from '../answer/answer-section.ts';
import { disturbedSentence } from '../answer/inconclusive.ts';
import { columns, prose } from '../document.ts';
import type { Block, ReportDocument, Table } from '../document.ts';
import { byteSize, counted, figure, listed, percentage, ratioText, whole } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { Cell } from '../result/cell.ts';
import { boundsText, intervalChart } from '../sections/bounds.ts';
import { closingSections } from '../sections/closing.ts';
import { faultsSection } from '../sections/faults.ts';
import { missingSection } from '../sections/machine.ts';
import { flaggedName, isFlawed, marksOf, protocolName, protocolSlot, sharesProcess } from '../systems.ts';
import { defaultParts, partEffects } from './part-effects.ts';
import type { Effect } from './part-effects.ts';

const measures = [
  { metric: 'operationsPerSecond', name: 'throughput', unit: 'writes/s', scale: 1 },
  { metric: 'p50Ms', name: 'median latency', unit: 'ms', scale: 1 },
  { metric: 'p99Ms', name: 'p99 latency', unit: 'ms', scale: 1 },
  { metric: 'memberCpuSeconds', name: 'CPU per write', unit: 'µs', scale: 1e6 },
] as const;

const legend =
  '† One process: the members share a thread, and fail together. ‡ Not durable: the data ends with the processes. Neither is a way to speed up a real cluster.';

/** Builds the report of `compare --matrix`. */
export function matrixDocument(result: BenchResult): ReportDocument {
  const cells = result.cells.toSorted((a, b) => marksOf(a.system).length - marksOf(b.system).length);
  const effects = partEffects(
    cells,
    measures.map(({ metric }) => metric),
  );
  const sentences = [headline(effects), ...effects.map(effectSentence), ...doubts(result)];
  const blocks: Block[] = [
    { kind: 'lesson', sentences },
    effectTable(effects),
    cellTable(cells),
    prose(legend),
    picture(cells),
    ...method(result),
  ];
  const sections = [
    faultsSection(result.notMeasured),
    ...(cells.length === 0 ? [] : [{ id: answerId, heading: 'Summary', brief: true, blocks }]),
    missingSection(result.notMeasured.filter(({ fault }) => fault === undefined)),
    ...closingSections({ ...result, warnings: result.warnings.filter(({ cell }) => cell === undefined) }, [], []),
  ];
  return {
    title: `${counted(cells.length, 'combination')} of protocol, transport and storage`,
    subtitle: `${result.machine.cpuModel}, ${counted(result.machine.cores, 'core')}`,
    sections: sections.flatMap((section) => section ?? []),
  };
}

function nameOf({ system, verdict }: Cell): string {
  const marks = `${sharesProcess(system) ? '†' : ''}${system.durability === 'memory' ? '‡' : ''}`;
  return flaggedName(`${protocolName(system.protocol)} · ${system.transport} · ${system.storage}${marks}`, verdict.reasons);
}

function valuesOf({ repeats }: Cell, { metric, scale }: (typeof measures)[number]): readonly number[] {
  return repeats.flatMap((repeat) => figures[metric](repeat) ?? []).map((value) => value * scale);
}

function headline(effects: readonly Effect[]): string {
  const parts = new Set(effects.filter(({ ratios }) => ratios.some(({ isShown }) => isShown)).map(({ part }) => `the ${part}`));
  return parts.size === 0
    ? 'This run has not established that any choice matters.'
    : `The figures depend on ${listed([...parts])}.`;
}

function effectSentence({ part, name, ratios }: Effect): string {
  const changes = ratios.flatMap(({ median, isShown }, i) =>
    isShown ? `${percentage(Math.abs(median - 1))} ${median > 1 ? 'higher' : 'lower'} ${measures[i]?.name}` : [],
  );
  const price = part === 'storage' ? ' It is not durable.' : ' Its members share one process.';
  const found = changes.length === 0 ? 'this run has not established a difference' : listed(changes);
  return `The ${part} ${protocolName(name)} instead of the default, ${protocolName(defaultParts[part])}: ${found}.${name === 'memory' ? price : ''}`;
}

function effectTable(effects: readonly Effect[]): Table {
  const rows = effects.map(({ part, name, combinations, ratios }) => {
    const mark = name === 'memory' ? (part === 'storage' ? '‡' : '†') : '';
    const texts = ratios.map(
      ({ median, low, high, rounds }) =>
        `${ratioText(median)} (${boundsText(ratioText(low), ratioText(high), rounds >= minRounds)})`,
    );
    return { cells: [`${protocolName(name)}${mark} ÷ ${protocolName(defaultParts[part])}`, ...texts, whole(combinations)] };
  });
  const names = columns('choice', ...measures.map(({ name }) => `>${name}`), '>pairs');
  return { kind: 'table', caption: 'What each choice costs, over all its combinations (95 % intervals)', columns: names, rows };
}

function cellTable(cells: readonly Cell[]): Table {
  const rows = cells.map((cell) => {
    const estimates = measures.map((measure) => medianInterval(valuesOf(cell, measure)));
    const texts = estimates.map(
      ({ median, low, high, kind }) => `${figure(median)} (${boundsText(figure(low), figure(high), kind === 'interval')})`,
    );
    return { cells: [nameOf(cell), ...texts] };
  });
  const names = columns('combination', ...measures.map(({ name, unit }) => `>${name}, ${unit}`));
  return {
    kind: 'table',
    caption: 'Protocol · transport · storage: medians of the slices (95 % intervals)',
    columns: names,
    rows,
  };
}

function picture(cells: readonly Cell[]): Block {
  const charts = measures.flatMap((measure) => {
    const samples = cells.map((cell) => ({
      label: nameOf(cell),
      slot: protocolSlot(cell.system.protocol),
      unranked: marksOf(cell.system).length > 0 || isFlawed(cell.verdict.reasons),
      values: valuesOf(cell, measure),
    }));
    return intervalChart({ title: `The ${measure.name}`, unit: measure.unit, format: figure }, samples);
  });
  return { kind: 'figures', charts };
}

function doubts(measured: BenchResult): readonly string[] {
  const cold = measured.cells.filter(({ repeats }) => repeats.some(({ steady }) => !steady));
  const which = cold.length > 3 ? counted(cold.length, 'combination') : listed(cold.map(nameOf));
  return [
    cold.length > 0 && `The warm-up ran out of time for ${which}, which may therefore look slow. Raise --warm-up.`,
    measured.notMeasured.length > 0 && 'Some measurements are missing, so a change in the machine’s speed may pass for a cost.',
    disturbedSentence({ measured }),
  ].filter((sentence) => typeof sentence === 'string');
}

function method({ cells: [cell], settings }: BenchResult): readonly Block[] {
  if (cell?.loop.kind !== 'closed') return [];
  const { members, repeats, slices = 1, warmUp } = settings;
  const sentences = [
    `Puts of ${byteSize(cell.workload.valueBytes)} to the key-value store, with ${counted(members, 'member')} and ${cell.loop.inFlight} in flight. CPU is that of all members.`,
    `Each combination gets ${counted(repeats, 'start')}, each with a warm-up of ${whole(warmUp.operations ?? 0)} writes and ${slices} slices.`,
    'A combination’s intervals cover only the noise between its slices; those of a choice also allow for differences between starts.',
    'Each interval holds for its figure alone, whereas the sentences allow for the number of figures.',
  ];
  return [prose(sentences.join(' '))];
}
