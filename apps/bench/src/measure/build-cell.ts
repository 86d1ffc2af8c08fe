import type { RunSettings } from '../report/result/bench-result.ts';
import type { Cell, CommitCost, LoopSettings, ProcessCpu, SystemUnderTest, WorkloadSettings } from '../report/result/cell.ts';
import type { HandOver } from '../report/result/lock-handover.ts';
import { mergeCalls } from './load/call-tally.ts';
import type { Measured } from './measure-start.ts';
import { mergeLatencies } from './merge-latencies.ts';
import { medianInterval } from './statistics/median-interval.ts';
import { median } from './statistics/median.ts';
import { typicalRatio } from './statistics/paired-ratio.ts';
import { verdictOf } from './statistics/verdict.ts';
import { sharesProcess } from '../report/systems.ts';

/** The settings and measurements from which a cell is built. */
export interface CellParts {
  readonly id: string;
  readonly system: SystemUnderTest;
  readonly workload: WorkloadSettings;
  readonly loop: LoopSettings;
  readonly rounds: readonly Measured[];
  readonly settings: RunSettings;
}

/** Aggregates the repeats of one system under one load into a cell, and decides whether the cell can be ranked. */
export function buildCell({ id, system, workload, loop, rounds, settings }: CellParts): Cell {
  const repeats = rounds.map(({ repeat }) => repeat);
  const operationsPerSecond = medianInterval(repeats.map((repeat) => repeat.operationsPerSecond));
  const fromSend = rounds.flatMap(({ latencyFromSend }) => latencyFromSend ?? []);
  const seconds = rounds.reduce((sum, round) => sum + round.seconds, 0);
  return {
    id,
    system,
    workload,
    loop,
    repeats,
    operationsPerSecond,
    latency: mergeLatencies(rounds.map(({ latency }) => latency)),
    latencyFromSend: fromSend.length === 0 ? undefined : mergeLatencies(fromSend),
    cost: medianCost(
      repeats.map(({ cost }) => cost),
      system,
    ),
    ...mergeCalls(rounds, seconds),
    ...handOverOf(rounds),
    ...clientsOf(system, rounds),
    verdict: verdictOf({ repeats, operationsPerSecond, loop, limits: settings.limits }),
  };
}

/** Aggregates the latency of each site's clients. Returns an empty object if it was not recorded. */
function clientsOf({ distance }: SystemUnderTest, rounds: readonly Measured[]): Pick<Cell, 'clients'> {
  if (distance === undefined || rounds.some(({ latencyBySite }) => latencyBySite === undefined)) return {};
  const clients = distance.clients.map((site, i) => {
    const { p50Ms, p99Ms } = mergeLatencies(rounds.flatMap(({ latencyBySite }) => latencyBySite?.[i] ?? []));
    return { site, p50Ms, p99Ms };
  });
  return { clients };
}

/** Aggregates the lock handovers of all repeats. Returns an empty object for other workloads. */
function handOverOf(rounds: readonly Measured[]): { readonly handOver?: HandOver } {
  const found = rounds.flatMap(({ repeat, handOver }) =>
    repeat.handOver && handOver ? [{ repeat, ...handOver, ...repeat.handOver }] : [],
  );
  if (found.length === 0) return {};
  const commit = mergeLatencies(found.map(({ commitLatency }) => commitLatency));
  const releases = found.reduce((sum, { repeat }) => sum + repeat.counts.succeeded, 0);
  const wakeUps = found.reduce((sum, one) => sum + one.wakeUps, 0);
  const ratios = found.map(({ repeat, commitP50Ms }) => repeat.p50Ms / commitP50Ms);
  return {
    handOver: {
      commitP50Ms: commit.p50Ms,
      commitP99Ms: commit.p99Ms,
      ratio: typicalRatio(ratios),
      wakeUpsPerRelease: wakeUps / releases,
    },
  };
}

/**
 * Returns the median costs over all repeats, or undefined if there are none. CPU time is grouped by role, because the leader
 * differs between repeats.
 */
function medianCost(costs: readonly (CommitCost | undefined)[], system: SystemUnderTest): CommitCost | undefined {
  const known = costs.filter((cost) => cost !== undefined);
  if (known.length === 0) return undefined;
  const of = (field: (cost: CommitCost) => number | undefined): number | undefined => {
    const values = known.map(field).filter((value) => value !== undefined);
    return values.length === 0 ? undefined : median(values);
  };
  const kinds = [...new Set(known.flatMap(({ messagesByKind }) => Object.keys(messagesByKind ?? {})))].sort();
  const roles = sharesProcess(system) ? (['load'] as const) : (['leader', 'follower', 'load'] as const);
  const cpuSeconds = roles.map((role): ProcessCpu => {
    const all = known.flatMap((cost) => cost.cpuSeconds.filter((one) => one.role === role).map(({ seconds }) => seconds));
    return { role, name: role, seconds: median(all) };
  });
  return {
    messages: of(({ messages }) => messages),
    messagesByKind:
      kinds.length === 0
        ? undefined
        : Object.fromEntries(kinds.map((kind) => [kind, of(({ messagesByKind }) => messagesByKind?.[kind] ?? 0) ?? 0])),
    bytes: of(({ bytes }) => bytes),
    syncs: of(({ syncs }) => syncs),
    cpuSeconds: cpuSeconds.filter(({ seconds }) => !Number.isNaN(seconds)),
    memberCpuSeconds: of(({ memberCpuSeconds }) => memberCpuSeconds),
  };
}
