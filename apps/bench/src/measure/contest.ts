import type { Cell } from '../report/result/cell.ts';
import { seededRandom } from './statistics/random.ts';
import { ownSettings, workloadNamed } from './workload/workload-named.ts';
import type { BenchRun } from './bench-run.ts';
import { buildCell } from './build-cell.ts';
import { buildGroup } from './build-group.ts';
import { isDisqualified, recordFailure } from './record-failure.ts';
import type { Contestant, Load } from './under-load.ts';
import { isKilled, measureStart, startsPerKill } from './measure-start.ts';
import type { Measured } from './measure-start.ts';
import { shuffled } from './shuffle.ts';
import { listed } from '../report/format.ts';

/** A contest: several systems that are measured in alternation under the same load. */
export interface ContestOptions extends Load {
  readonly id: string;
  readonly text: string;
  readonly contestants: readonly Contestant[];
  /** Splits the systems of a start into those that run side by side. Their rounds are then no pairs, so each cell is its own group. */
  readonly batches?: (order: readonly Contestant[], start: number) => readonly (readonly Contestant[])[];
}

/** A number of progress steps, and the expected duration of each. */
export interface ExpectedSteps {
  readonly steps: number;
  readonly secondsEach: number;
}

/** A system is dropped after this many failed rounds. Fewer failures can be caused by a busy machine. */
const maxFailures = 3;

/** Estimates the duration of one measurement, including starting and stopping its processes. */
export function secondsOfMeasurement({ measureSeconds, warmUp, electionTimeoutMs }: BenchRun['settings']): number {
  return measureSeconds + warmUp.windowSeconds * (warmUp.windows + 2) + 2 + electionTimeoutMs / 1000;
}

/** Estimates the progress steps of a contest: one for each start of a cluster, or of all clusters if they take turns. */
export function contestSteps(settings: BenchRun['settings'], systems: readonly Pick<Contestant, 'system'>[]): ExpectedSteps {
  const { repeats, slices = 1, electionTimeoutMs, measureSeconds, warmUp } = settings;
  const kills = systems.some(({ system }) => isKilled(system)) ? Math.ceil(repeats / startsPerKill) : 0;
  const seconds = secondsOfMeasurement(settings) + (kills / Math.max(1, repeats)) * (0.5 + electionTimeoutMs / 1000);
  if (slices === 1) return { steps: systems.length * repeats, secondsEach: seconds };
  return { steps: repeats, secondsEach: seconds + (systems.length - 1) * (measureSeconds + warmUp.mostSeconds + 1) };
}

/**
 * Measures all systems round by round. Adds the cells and their group to the run, even if it is interrupted. Failed rounds are
 * reported, and a system is dropped after three, or after one fault.
 */
export async function runContest(run: BenchRun, options: ContestOptions): Promise<readonly Cell[]> {
  const { settings, progress } = run;
  const { workload, text } = options;
  const rounds = new Map(options.contestants.map(({ key }) => [key, [] as Measured[]]));
  const failures: Contestant[] = [];
  const isLeft = (contestant: Contestant): boolean =>
    failures.filter((one) => one === contestant).length < maxFailures && !isDisqualified(run, { ...contestant, workload });
  const measure = async (contestants: readonly Contestant[], start: number): Promise<void> => {
    if (contestants.length === 0) return progress.skip(1);
    progress.begin(
      `${text}: ${listed(contestants.map(({ system }) => system.label))}, round ${start + 1} of ${settings.repeats}`,
    );
    const onFailure = (contestant: Contestant, error: unknown): void => {
      failures.push(contestant);
      recordFailure(run, `${contestant.system.label}, ${text}, round ${start + 1}`, error, { ...contestant, workload });
    };
    for (const [{ key }, slices] of await measureStart(run, { contestants, load: options, start, onFailure }))
      rounds.get(key)?.push(...slices);
    progress.done();
  };
  const first = run.cells.length;
  try {
    const random = seededRandom(settings.seed);
    for (let start = 0; start < settings.repeats; start++) {
      const order = shuffled(options.contestants, random);
      const batches = options.batches?.(order, start) ?? ((settings.slices ?? 1) > 1 ? [order] : order.map((one) => [one]));
      for (const batch of batches) await measure(batch.filter(isLeft), start);
    }
  } finally {
    conclude(run, options, rounds);
  }
  return run.cells.slice(first);
}

function conclude(run: BenchRun, options: ContestOptions, rounds: ReadonlyMap<string, readonly Measured[]>): void {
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
  if (options.batches === undefined) run.groups.push(buildGroup({ id: options.id, text: options.text }, cells));
  else run.groups.push(...cells.map((cell) => buildGroup({ id: cell.id, text: options.text }, [cell])));
  for (const { id, verdict } of cells) {
    for (const { kind, text } of verdict.reasons)
      run.warnings.push({ code: kind === 'too-few-repeats' ? 'no-confidence' : kind, cell: id, text });
  }
}
