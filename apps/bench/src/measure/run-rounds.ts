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
  /** Resolves with anything but undefined. */
  measure(position: Position): Promise<Sample>;
  /** The processes whose CPU time is not foreign load. */
  pids?(): readonly number[];
}

/** One of the things that a study compares. What `open` starts through `own` is closed at the end of the side's lifetime. */
export type Side<Sample> = {
  /** The key of its samples. */
  readonly name: string;
  /** What the progress display calls it. Default: its name. */
  readonly title?: string;
  /** True to leave it out of the current round. */
  isSkipped?(): boolean;
  /** Takes the error of a failed measurement, after which the rounds go on. Without it, the error ends them. */
  onFailure?(error: unknown, position: Position): void;
} & (OpenSide<Sample> | { open(own: Own, start: number): Promise<OpenSide<Sample>> });

/** How {@link runRounds} measures. */
export interface RoundsPlan<Sample> {
  readonly children: ChildProcesses;
  /** Orders the sides within each round. */
  readonly random: Random;
  /** The number of rounds, over all starts. */
  readonly rounds: number;
  /**
   * With `measurement`, a side is opened for each measurement, which is one step of the progress display. With `start`, all sides stay
   * open for the rounds of a start, and the steps are its warm-up and its rounds.
   */
  readonly lifetime: 'measurement' | 'start';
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
  /** The caller announces the steps. Default: no display. */
  readonly progress?: Progress;
  /** What the progress display puts before a start. Default: nothing. */
  readonly title?: string;
  /** Takes the samples of each complete pass by name, in the order in which they were measured. */
  onRound?(samples: ReadonlyMap<string, Sample>, position: Position): void;
  /** With the lifetime `start`, takes the foreign CPU load during a start's rounds, while the sides are still open. */
  onStartEnd?(shares: CpuShares): void | Promise<void>;
}

type Measure<Sample> = (side: Side<Sample>, position: Position) => Promise<Sample | undefined>;

/**
 * Measures every side once per round, in a new random order each round, so that changes in machine load affect all sides alike;
 * the statistics of paired ratios rely on that. Returns each side's samples by name. Rejects with `Interrupted` if the user ends the
 * command, so a study that reports partial results collects them as they come.
 */
export async function runRounds<Sample>(
  sides: readonly Side<Sample>[],
  plan: RoundsPlan<Sample>,
): Promise<Map<string, Sample[]>> {
  const runner = new Runner(sides, plan);
  for (let start = 0; start < (plan.starts ?? 1); start++) if ((plan.onlyStart ?? start) === start) await runner.runStart(start);
  return runner.samples;
}

class Runner<Sample> {
  readonly samples: Map<string, Sample[]>;
  readonly #sides: readonly Side<Sample>[];
  readonly #plan: RoundsPlan<Sample>;

  constructor(sides: readonly Side<Sample>[], plan: RoundsPlan<Sample>) {
    this.#sides = sides;
    this.#plan = plan;
    this.samples = new Map(sides.map(({ name }) => [name, []]));
  }

  async runStart(start: number): Promise<void> {
    const { rounds, starts = 1, lifetime } = this.#plan;
    const [first, end] = [Math.ceil((rounds * start) / starts), Math.ceil((rounds * (start + 1)) / starts)];
    if (lifetime === 'start') return this.#runOpen(start, first, end);
    const measure: Measure<Sample> = (side, position) => this.#measureFresh(side, position);
    await this.#warmUp(start, measure);
    for (let round = first; round < end; round++) await this.#round(start, round, measure);
  }

  async #runOpen(start: number, first: number, end: number): Promise<void> {
    const plan = this.#plan;
    const { progress, rounds, starts = 1 } = plan;
    const title = `${plan.title === undefined ? '' : `${plan.title}, `}start ${start + 1} of ${starts}`;
    const opened = new Map<Side<Sample>, OpenSide<Sample>>();
    const measure: Measure<Sample> = (side, position) => this.#attempt(side, position, () => opened.get(side)?.measure(position));
    const read = () => readCpu([...new Set([...opened.values()].flatMap((side) => side.pids?.() ?? []))]);
    let stepsLeft = starts - start + rounds - first;
    const step = async (text: string, work: () => Promise<void>): Promise<void> => {
      progress?.begin(`${title}: ${text}`);
      await work();
      progress?.done();
      stepsLeft--;
    };
    try {
      await plan.children.scope(async (own) => {
        await step('starting and warming up', async () => {
          // One after the other, so that no election competes with another start for the CPU.
          for (const side of this.#sides) opened.set(side, await open(side, own, start));
          await this.#warmUp(start, measure);
        });
        const before = read();
        for (let round = first; round < end; round++)
          await step(`round ${round + 1} of ${rounds}`, () => this.#round(start, round, measure));
        await plan.onStartEnd?.(cpuShares(before, read()));
      });
    } catch (error) {
      progress?.skip(stepsLeft);
      throw error;
    }
  }

  async #measureFresh(side: Side<Sample>, position: Position): Promise<Sample | undefined> {
    const { children, progress, rounds } = this.#plan;
    const sample = await this.#attempt(side, position, () => {
      progress?.begin(`${side.title ?? side.name}, round ${position.round + 1} of ${rounds}`);
      return children.scope(async (own) => (await open(side, own, position.start)).measure(position));
    });
    if (sample === undefined) progress?.skip(1);
    else progress?.done();
    return sample;
  }

  /** Returns undefined if the side is skipped, or has failed and taken the error. */
  async #attempt(
    side: Side<Sample>,
    position: Position,
    measure: () => Promise<Sample> | undefined,
  ): Promise<Sample | undefined> {
    if (side.isSkipped?.() === true) return undefined;
    try {
      return await measure();
    } catch (error) {
      if (this.#plan.children.interrupted || side.onFailure === undefined) throw error;
      side.onFailure(error, position);
      return undefined;
    }
  }

  async #warmUp(start: number, measure: Measure<Sample>): Promise<void> {
    for (let round = -(this.#plan.warmUpRounds ?? 0); round < 0; round++) await this.#round(start, round, measure);
  }

  async #round(start: number, round: number, measure: Measure<Sample>): Promise<void> {
    const plan = this.#plan;
    for (let pass = 0; pass < (plan.passes ?? 1); pass++) {
      const found = new Map<string, Sample>();
      const take = async (side: Side<Sample>): Promise<void> => {
        const sample = await measure(side, { start, round, pass });
        if (sample !== undefined) found.set(side.name, sample);
      };
      if (plan.isSimultaneous === true) await Promise.all(this.#sides.map(take));
      else for (const side of shuffled(this.#sides, plan.random)) await take(side);
      if (round < 0) continue;
      for (const [name, sample] of found) this.samples.get(name)?.push(sample);
      plan.onRound?.(found, { start, round, pass });
    }
  }
}

async function open<Sample>(side: Side<Sample>, own: Own, start: number): Promise<OpenSide<Sample>> {
  const opened = 'open' in side ? await side.open(own, start) : side;
  await opened.warmUp?.();
  return opened;
}
