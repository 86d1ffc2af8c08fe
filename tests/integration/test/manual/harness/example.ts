import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { Trial } from './trial.ts';

/** A change to the text of a program that makes it break a promise. */
export interface Bug {
  readonly replace: readonly [string | RegExp, string];
  /** The start of the message with which the trial must then fail. */
  readonly breaks: string;
}

/** A program of the manual, with the test of what it promises. */
export interface Example {
  readonly name: string;
  /** Takes the program from the manual or from the examples. */
  source(): string;
  /** Starts it, runs it under faults, and asserts each promise. */
  run(trial: Trial): Promise<void>;
  /** One for each promise, to show that its check can fail. */
  readonly bugs: readonly Bug[];
}

export const cores = { raft, 'multi-paxos': multiPaxos, zab } as unknown as Readonly<Record<string, () => CoreKind<never>>>;

/** Divides the first seeds into ranges, so that each test stays far below its timeout. */
export function seedRanges(length: number, size: number): readonly (readonly [number, number])[] {
  return Array.from({ length }, (_, i) => [size * i + 1, size * (i + 1)]);
}

/** Runs the seeds from `first` to `last`, and rejects at the first that fails. */
export async function runSeeds(
  example: Example,
  core: () => CoreKind<never>,
  [first, last]: readonly [number, number],
): Promise<void> {
  const source = example.source();
  for (let seed = first; seed <= last; seed++) {
    const trial = new Trial(source, core(), seed);
    try {
      await example.run(trial);
    } catch (error) {
      throw new Error(`seed ${seed}: ${(error as Error).message}`, { cause: error });
    } finally {
      await trial.close();
    }
  }
}

/** Runs the example with a bug on each protocol in turn, and resolves with the message of the first failure, if any. */
export async function failureWith(example: Example, { replace: [from, to] }: Bug, tried = Object.values(cores)): Promise<string> {
  const source = example.source().replace(from, to);
  if (source === example.source()) throw new Error(`${example.name} does not contain ${String(from)}`);
  try {
    for (let seed = 1; seed <= 10; seed++)
      for (const core of tried) await runSeeds({ ...example, source: () => source }, core, [seed, seed]);
    return 'no seed has failed';
  } catch (error) {
    return (error as Error).message;
  }
}
