import { expect, it } from 'vitest';
import { ChildProcesses, Interrupted } from '../../src/measure/child-processes.ts';
import { runRounds } from '../../src/measure/run-rounds.ts';
import type { RoundsPlan, Side } from '../../src/measure/run-rounds.ts';
import { attempt } from '../../src/measure/record-failure.ts';
import { quietRun } from '../fixtures/bench-run.ts';
import { shuffled } from '../../src/measure/shuffle.ts';
import { seededRandom } from '../../src/measure/statistics/random.ts';

/** Sides that log what happens to them, and whose samples are the numbers of their rounds. */
function study(changes: Partial<RoundsPlan<number>> = {}) {
  const log: string[] = [];
  const steps = { done: 0, skipped: 0 };
  const nothing = (): void => undefined;
  const done = (): void => void steps.done++;
  const skip = (count: number): void => void (steps.skipped += count);
  const plan: RoundsPlan<number> = {
    children: new ChildProcesses(),
    // Keeps the given order.
    random: () => 0,
    rounds: 2,
    progress: { expect: nothing, begin: nothing, note: nothing, done, skip },
    ...changes,
  };
  const side = (name: string, during: (round: number) => void = nothing): Side<number> => ({
    name,
    async open(own) {
      await own(() => ({ close: async () => void log.push(`close ${name}`) }));
      return {
        warmUp: async () => log.push(`warm ${name}`),
        async measure({ round }) {
          log.push(`${name}${round}`);
          during(round);
          return round;
        },
      };
    },
  });
  return { log, steps, plan, side };
}

function failIn(failing: number): (round: number) => void {
  return (round) => {
    if (round === failing) throw new Error('broken');
  };
}

it('spreads the rounds over the starts, and keeps the sides open for each', async () => {
  const { log, steps, plan, side } = study({ rounds: 3, starts: 2, onStartEnd: () => void log.push('end') });
  const samples = await runRounds([side('a'), side('b')], plan);
  expect(log.join(', ')).toBe(
    'warm a, warm b, a0, b0, a1, b1, end, close b, close a, warm a, warm b, a2, b2, end, close b, close a',
  );
  expect(Object.fromEntries(samples)).toEqual({ a: [0, 1, 2], b: [0, 1, 2] });
  expect(steps).toEqual({ done: 5, skipped: 0 });
});

it('runs a single start, and keeps no samples of warm-up rounds', async () => {
  const { log, plan, side } = study({ rounds: 3, starts: 2, onlyStart: 1, warmUpRounds: 1 });
  expect((await runRounds([side('a')], plan)).get('a')).toEqual([2]);
  expect(log).toEqual(['warm a', 'a-1', 'a2', 'close a']);
});

it('draws a new order from the seed for each pass of each round', async () => {
  const orders: string[] = [];
  const onRound = (found: ReadonlyMap<string, number>): void => void orders.push([...found.keys()].join(''));
  const { plan, side } = study({ random: seededRandom(7), rounds: 3, passes: 2, onRound });
  await runRounds([side('a'), side('b'), side('c')], plan);
  const random = seededRandom(7);
  expect(orders).toEqual(Array.from({ length: 6 }, () => shuffled(['a', 'b', 'c'], random).join('')));
});

it('ends at a failure, with only complete rounds reported and the remaining steps cancelled', async () => {
  const rounds: number[] = [];
  const { log, steps, plan, side } = study({ rounds: 4, starts: 2, onRound: (_, { round }) => void rounds.push(round) });
  await expect(runRounds([side('a'), side('b', failIn(1))], plan)).rejects.toThrow('broken');
  expect(rounds).toEqual([0]);
  expect(log.slice(-2)).toEqual(['close b', 'close a']);
  expect(steps).toEqual({ done: 2, skipped: 4 });
});

it('does not count an interruption as a failure', async () => {
  const run = quietRun('');
  const { log, plan, side } = study({ children: run.children });
  const interrupted = side('a', () => {
    plan.children.interrupt();
    throw new Error('the member has exited');
  });
  await expect(attempt(run, 'a', () => runRounds([interrupted], plan))).rejects.toThrow(Interrupted);
  expect(run.notMeasured).toEqual([]);
  expect(log).not.toContain('a1');
});
