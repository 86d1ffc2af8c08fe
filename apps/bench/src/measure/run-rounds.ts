import type { ChildProcesses, Own } from './child-processes.ts';
import { cpuShares, readCpu } from './cpu-shares.ts';
import type { CpuShares } from './cpu-shares.ts';
import type { Progress } from './progress.ts';
import { shuffled } from './shuffle.ts';
import type { Random } from './statistics/random.ts';

/** The position of a measurement in a study. All numbers count from 0, and warm-up rounds are negative. */
export interface Position {
  readonly start: number;
  /** Counts on from one start to the next. */
  readonly round: number;
  readonly pass: number;
}

/** A side that is ready to be measured. */
export interface OpenSide<Sample> {
  /** Runs once after `open`, before the next side is opened. */
  warmUp?(): Promise<unknown>;
  measure(position: Position): Promise<Sample>;
  /** The processes whose CPU time is not foreign load. */
  pids?(): readonly number[];
}

/** One of the things that a study compares. What `open` starts through `own` is closed at the end of each start. */
export type Side<Sample> = { readonly name: string } & (
  | OpenSide<Sample>
  | { open(own: Own, start: number): Promise<OpenSide<Sample>> }
);

/** How {@link runRounds} measures. */
export interface RoundsPlan<Sample> {
  readonly children: ChildProcesses;
  /** Orders the sides within each round. */
  readonly random: Random;
  /** The number of rounds, over all starts. */
  readonly rounds: number;
  /** The number of starts over which the rounds are spread. Default: 1. */
  readonly starts?: number;
  /** Runs only this start, so that the starts of several studies can alternate. Default: all. */
  readonly onlyStart?: number;
  /** The rounds without samples at the beginning of each start. Default: 0. */
  readonly warmUpRounds?: number;
  /** How often a round measures each side, for example under different loads. Default: 1. */
  readonly passes?: number;
  /** True to measure all sides at the same time. Default: false. */
  readonly isSimultaneous?: boolean;
  /** The steps are each start's warm-up and its rounds, and the caller announces them. Default: no display. */
  readonly progress?: Progress;
  /** What the progress display puts before a start. Default: nothing. */
  readonly title?: string;
  /** Takes the samples of each complete pass by name, in the order in which they were measured. */
  onRound?(samples: ReadonlyMap<string, Sample>, position: Position): void;
  /** Takes the foreign CPU load during a start's rounds, while the sides are still open. */
  onStartEnd?(shares: CpuShares): void | Promise<void>;
}

/**
 * Measures every side once per round, in a new random order each round, so that changes in machine load affect all sides alike;
 * the statistics of paired ratios rely on that. Returns each side's samples by name. Rejects with `Interrupted` if the user ends the
 * command, so a study that reports partial results collects them as they come.
 */
export async function runRounds<Sample>(
  sides: readonly Side<Sample>[],
  plan: RoundsPlan<Sample>,
): Promise<Map<string, Sample[]>> {
  const samples = new Map(sides.map(({ name }) => [name, [] as Sample[]]));
  const onRound = (found: ReadonlyMap<string, Sample>, position: Position): void => {
    for (const [name, sample] of found) samples.get(name)?.push(sample);
    plan.onRound?.(found, position);
  };
  for (let start = 0; start < (plan.starts ?? 1); start++)
    if ((plan.onlyStart ?? start) === start)
      await plan.children.scope((own) => runStart(sides, { ...plan, onRound, own, start }));
  return samples;
}

type StartPlan<Sample> = RoundsPlan<Sample> & { readonly own: Own; readonly start: number };

async function runStart<Sample>(sides: readonly Side<Sample>[], plan: StartPlan<Sample>): Promise<void> {
  const { progress, rounds, starts = 1, start } = plan;
  const [first, end] = [Math.ceil((rounds * start) / starts), Math.ceil((rounds * (start + 1)) / starts)];
  const opened = new Map<string, OpenSide<Sample>>();
  const read = () => readCpu([...new Set([...opened.values()].flatMap((side) => side.pids?.() ?? []))]);
  let stepsLeft = starts - start + rounds - first;
  const step = async (text: string, work: () => Promise<void>): Promise<void> => {
    progress?.begin(`${plan.title === undefined ? '' : `${plan.title}, `}start ${start + 1} of ${starts}: ${text}`);
    await work();
    progress?.done();
    stepsLeft--;
  };
  try {
    await step('starting and warming up', async () => {
      // One after the other, so that no election competes with another start for the CPU.
      for (const side of sides) {
        opened.set(side.name, 'open' in side ? await side.open(plan.own, start) : side);
        await opened.get(side.name)?.warmUp?.();
      }
      for (let round = -(plan.warmUpRounds ?? 0); round < 0; round++) await runRound(opened, plan, round);
    });
    const before = read();
    for (let round = first; round < end; round++)
      await step(`round ${round + 1} of ${rounds}`, () => runRound(opened, plan, round));
    await plan.onStartEnd?.(cpuShares(before, read()));
  } catch (error) {
    progress?.skip(stepsLeft);
    throw error;
  }
}

async function runRound<Sample>(sides: Map<string, OpenSide<Sample>>, plan: StartPlan<Sample>, round: number): Promise<void> {
  for (let pass = 0; pass < (plan.passes ?? 1); pass++) {
    const position = { start: plan.start, round, pass };
    const found = new Map<string, Sample>();
    const take = async ([name, side]: [string, OpenSide<Sample>]) => found.set(name, await side.measure(position));
    if (plan.isSimultaneous === true) await Promise.all([...sides].map(take));
    else for (const side of shuffled([...sides], plan.random)) await take(side);
    if (round >= 0) plan.onRound?.(found, position);
  }
}
