import type { RunningCluster } from '../systems/cluster/running-cluster.ts';
import type { WorkloadDescription } from '../config/describe-config.ts';
import type { ConnectionPlan, LoadPlan } from './load/load-plan.ts';
import type { LoopSettings, SystemUnderTest } from '../report/result/cell.ts';
import type { Cell } from '../report/result/cell.ts';
import type { WorkloadSizes } from './workload/workload.ts';
import { seededRandom } from './statistics/random.ts';
import { ownSettings, workloadNamed } from './workload/workload-named.ts';
import type { BenchRun } from './bench-run.ts';
import { buildCell } from './build-cell.ts';
import type { Round } from './build-cell.ts';
import { runRounds } from './run-rounds.ts';
import type { Side } from './run-rounds.ts';
import { buildGroup } from './build-group.ts';
import { measureOnce } from './measure-once.ts';
import { isDisqualified, recordFailure } from './record-failure.ts';
import type { LoadedCluster } from './under-load.ts';

/** A system, how to start it, and how its clients connect. */
export interface Contestant extends LoadedCluster {
  readonly system: SystemUnderTest;
  /** The prefix of its cells' ids. */
  readonly key: string;
  readonly connection: (cluster: RunningCluster) => Promise<ConnectionPlan>;
}

/** A contest: several systems that are measured in alternation under the same load. */
export interface ContestOptions extends WorkloadDescription {
  readonly id: string;
  readonly text: string;
  readonly sizes: WorkloadSizes;
  readonly loop: LoopSettings;
  readonly contestants: readonly Contestant[];
}

/** A number of progress steps, and the expected duration of each. */
export interface ExpectedSteps {
  readonly steps: number;
  readonly secondsEach: number;
}

/** The share of one core above which the single-threaded load process may be the bottleneck instead of the cluster. */
const busyLoad = 0.9;

/** A system is dropped after this many failed rounds. Fewer failures can be caused by a busy machine. */
const maxFailures = 3;

/** Longer than an election, so that an operation that waits for one counts as slow, not as lost. */
const operationTimeoutMs = 10_000;

/** Estimates the duration of one measurement, including starting and stopping its processes. */
export function secondsOfMeasurement({ measureSeconds, warmUp, electionTimeoutMs }: BenchRun['settings']): number {
  return measureSeconds + warmUp.windowSeconds * (warmUp.windows + 2) + 2 + electionTimeoutMs / 1000;
}

/** Durability is checked in the first round, and then in every this many, because a restart takes as long as a measurement. */
const roundsPerKill = 5;

/** True if the system's members are killed after some rounds. Lock handovers keep too few writes in flight to reveal a loss. */
export function isKilled({ durability, door }: SystemUnderTest): boolean {
  return durability === 'synced' && door === 'native';
}

/** Estimates what the checks of durability add to the average measurement. */
export function durabilitySeconds({ repeats, electionTimeoutMs }: BenchRun['settings']): number {
  return repeats === 0 ? 0 : (Math.ceil(repeats / roundsPerKill) / repeats) * (0.5 + electionTimeoutMs / 1000);
}

/**
 * Measures all systems round by round. Adds the cells and their group to the run, even if it is interrupted. Failed rounds are
 * reported, and a system is dropped after three, or after one fault.
 */
export async function runContest(run: BenchRun, options: ContestOptions): Promise<readonly Cell[]> {
  const { settings, progress, children } = run;
  const rounds = new Map(options.contestants.map(({ key }) => [key, [] as Round[]]));
  const sides = options.contestants.map((contestant): Side<unknown> => {
    const { key, system } = contestant;
    const subject = { system, workload: options.workload };
    let failures = 0;
    return {
      name: key,
      title: `${options.text}: ${system.label}`,
      isSkipped: () => failures === maxFailures || isDisqualified(run, subject),
      measure: async ({ round }) => rounds.get(key)?.push({ round, ...(await measure(run, { options, contestant, round })) }),
      onFailure(error, { round }) {
        failures++;
        recordFailure(run, `${system.label}, ${options.text}, round ${round + 1}`, error, subject);
      },
    };
  });
  const first = run.cells.length;
  try {
    const random = seededRandom(settings.seed);
    await runRounds(sides, { children, progress, random, rounds: settings.repeats, lifetime: 'measurement' });
  } finally {
    conclude(run, options, rounds);
  }
  return run.cells.slice(first);
}

/** One system in one round of a contest. */
interface Entry {
  readonly options: ContestOptions;
  readonly contestant: Contestant;
  readonly round: number;
}

/** Returns the load of one round. */
export async function loadPlanOf(
  { settings }: BenchRun,
  { options, contestant, round }: Entry,
  cluster: RunningCluster,
): Promise<LoadPlan> {
  const { workload, own, sizes, loop } = options;
  return {
    workload,
    ...(own && { own }),
    sizes,
    loop,
    connection: await contestant.connection(cluster),
    warmUp: settings.warmUp,
    timeoutMs: operationTimeoutMs,
    // All systems get the same seed in a round.
    seed: settings.seed + round,
  };
}

function measure(run: BenchRun, entry: Entry): ReturnType<typeof measureOnce> {
  const { settings, directory, children, wallMs } = run;
  const { contestant, round } = entry;
  return measureOnce({
    ...contestant,
    load: (cluster) => loadPlanOf(run, entry, cluster),
    seconds: settings.measureSeconds,
    checksDurability: isKilled(contestant.system) && round % roundsPerKill === 0,
    directory,
    limits: settings.limits,
    children,
    wallMs,
  });
}

function conclude(run: BenchRun, options: ContestOptions, rounds: ReadonlyMap<string, readonly Round[]>): void {
  const { settings } = run;
  const { workload: name, own, sizes } = options;
  const workload = own === undefined ? workloadNamed(name, sizes).settings : ownSettings(name, own);
  const cells = options.contestants.flatMap(({ key, system }) => {
    const measured = rounds.get(key) ?? [];
    if (measured.length === 0 || isDisqualified(run, { system, workload: name })) return [];
    return [buildCell({ id: `${key}-${options.id}`, system, workload, loop: options.loop, rounds: measured, settings })];
  });
  if (cells.length === 0) return;
  run.cells.push(...cells);
  run.groups.push(buildGroup({ id: options.id, text: options.text }, cells));
  for (const { id, verdict, cost, operationsPerSecond } of cells) {
    const load = cost?.cpuSeconds.find(({ role }) => role === 'load')?.seconds ?? 0;
    const busy = load * operationsPerSecond.median;
    if (busy > busyLoad)
      run.warnings.push({
        code: 'load-generator',
        cell: id,
        text: `the load process used ${(busy * 100).toFixed(0)} % of a core, so it may have been the bottleneck`,
      });
    for (const { kind, text } of verdict.reasons)
      run.warnings.push({ code: kind === 'too-few-repeats' ? 'no-confidence' : kind, cell: id, text });
  }
}
