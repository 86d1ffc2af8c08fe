import type { BenchResult } from '../result/bench-result.ts';
import type { Cell, Repeat } from '../result/cell.ts';
import type { Usage } from '../result/many-groups.ts';
import type { Slice } from '../result/scorecard.ts';
import { chargedSlices, figureOf } from '../../studies/versus/scorecard/score.ts';
import { distanceColumns } from '../sections/distance.ts';
import { isFlawed, partsOf, protocolName, systemNames } from '../systems.ts';
import type { CsvRow } from './csv-text.ts';

/** The rounds of one system under one load, in the same form for all commands. */
export interface Series {
  /** The same in every run that measures this system under this load. */
  readonly id: string;
  readonly name: string;
  /** What all rounds have in common. */
  readonly setup: CsvRow;
  readonly rounds: readonly CsvRow[];
  /** True if operations failed or the offered rate was missed, so that the figures mislead. */
  readonly isFlawed?: boolean;
}

/** Lists the rounds of a result of real processes. */
export function seriesOf(result: BenchResult): readonly Series[] {
  const { cells, scorecard, embedded, manyGroups, shards, checkPerf } = result;
  const slices = (all: readonly Slice[]): CsvRow[] => all.map((slice) => sliceRow(slice, result.machine.cores));
  return [
    ...withDistinctNames(cells.map((cell) => cellSeries(result, cell))),
    ...Object.keys(scorecard?.slices ?? {}).map((side) => series({ side }, slices(chargedSlices(side, scorecard?.slices ?? {})))),
    ...(embedded?.depths ?? []).flatMap((inFlight) =>
      (embedded?.libraries ?? []).map(({ name }) => {
        const own = embedded?.samples.flatMap((sample) => (sample.inFlight === inFlight ? (sample.slices[name] ?? []) : []));
        return series({ system: name, inFlight }, slices(chargedSlices(name, { [name]: own ?? [] })));
      }),
    ),
    ...(manyGroups?.processes ?? []).flatMap((one) =>
      (['idle', 'single', 'busy'] as const).flatMap((load) =>
        (['nodes', 'members'] as const).map((side) => {
          const rounds = one[load].map((pair) => usageRow(pair[side]));
          return series({ system: protocolName(one.protocol), load, side }, rounds);
        }),
      ),
    ),
    ...(shards?.processes ?? []).flatMap((one) =>
      (['single', 'spread', 'transfers'] as const).map((load) => {
        const rounds = one.rounds.map((round) => usageRow(round[load]));
        return series({ system: protocolName(one.protocol), load }, rounds);
      }),
    ),
    ...[...new Set(checkPerf.map(({ system }) => system))].map((system) => {
      const runs = checkPerf.filter((run) => run.system === system);
      const rounds = runs.map(({ round, putsPerSecond, memberCpuSecondsPerPut, slowestMs, passed }) => ({
        round: round + 1,
        operationsPerSecond: putsPerSecond,
        cpuMsPerOperation: 1000 * memberCpuSecondsPerPut,
        slowestMs,
        passed,
      }));
      return series({ system, load: runs[0]?.load }, rounds);
    }),
  ].filter(({ rounds }) => rounds.length > 0);
}

function series(setup: Readonly<Record<string, string | number | undefined>>, rounds: readonly CsvRow[]): Series {
  const name = Object.values(setup).join(', ');
  return { id: name, name, setup, rounds: rounds.map((round, i) => ({ round: i + 1, ...round })) };
}

/** Adds to the names of a sweep's cells what tells them apart. */
function withDistinctNames(all: readonly Series[]): readonly Series[] {
  return all.map((one) => {
    const alike = all.filter(({ name }) => name === one.name);
    const swept = Object.entries(one.setup).filter(([column, value]) => alike.some(({ setup }) => setup[column] !== value));
    return { ...one, name: [one.name, ...swept.map(([column, value]) => `${column} ${String(value)}`)].join(', ') };
  });
}

function cellSeries(result: BenchResult, { id, system, workload, loop, repeats, verdict }: Cell): Series {
  const size = (bytes: number): number | undefined => (workload.own === true ? undefined : bytes);
  const setup = {
    system: system.name ?? (system.product === 'quorate' ? protocolName(system.protocol) : system.label),
    ...partsOf(system),
    durability: system.durability,
    api: system.door,
    members: system.members,
    ...distanceColumns(system),
    workload: workload.name,
    keyBytes: size(workload.keyBytes),
    valueBytes: size(workload.valueBytes),
    keys: size(workload.keys),
    loop: loop.kind,
    inFlight: loop.kind === 'closed' ? loop.inFlight : undefined,
    offeredPerSecond: loop.kind === 'open' ? loop.ratePerSecond : undefined,
  };
  const name = `${systemNames(result)(system)}, ${workload.name}, ${loop.kind} loop${system.durability === 'memory' ? ', not durable' : ''}`;
  return { id, name, setup, rounds: repeats.map(repeatRow), isFlawed: isFlawed(verdict.reasons) };
}

function repeatRow({ round, operationsPerSecond, p50Ms, p99Ms, counts, cost, disturbance, ...repeat }: Repeat): CsvRow {
  return {
    round: round + 1,
    ...(repeat.start !== undefined && { start: repeat.start + 1 }),
    startedAt: repeat.startedAt,
    seconds: repeat.measuredSeconds,
    operationsPerSecond,
    p50Ms,
    p99Ms,
    cpuMsPerOperation: 1000 * (cost?.memberCpuSeconds ?? Number.NaN),
    messagesPerOperation: cost?.messages,
    bytesPerOperation: cost?.bytes,
    syncsPerOperation: cost?.syncs,
    ...counts,
    warmUpSeconds: repeat.warmUpSeconds,
    steady: repeat.steady,
    disturbed: disturbance.reasons.length > 0,
    foreignCpuShare: disturbance.foreignCpuShare,
    stealShare: disturbance.stealShare,
  };
}

function sliceRow(slice: Slice, cores: number): CsvRow {
  return {
    start: (slice.start ?? 0) + 1,
    seconds: slice.seconds,
    operationsPerSecond: figureOf(slice, 'rate', cores),
    p50Ms: slice.p50Ms,
    cpuMsPerOperation: figureOf(slice, 'cpu', cores),
    succeeded: slice.operations,
    failed: slice.lost,
  };
}

function usageRow({ seconds, cpuSeconds, syncs, writes, failed }: Usage): CsvRow {
  return {
    seconds,
    operationsPerSecond: writes / seconds,
    cpuMsPerOperation: (1000 * cpuSeconds) / writes,
    syncsPerOperation: syncs / writes,
    cpuSeconds,
    succeeded: writes,
    failed,
  };
}
