import { describe, expect, test } from 'vitest';
import { leaderTasks } from './examples/queue.ts';
import { cores, failureWith, runSeeds } from './harness/example.ts';

const ranges = Array.from({ length: 8 }, (_, i) => [25 * i + 1, 25 * i + 25] as const);

describe.each(leaderTasks)('$name', (example) => {
  describe.each(Object.entries(cores))('with %s', (_protocol, core) => {
    test.each(ranges)('sends every job in the seeds %i to %i', (first, last) => runSeeds(example, core, [first, last]));

    test.each(example.bugs)('is caught if a bug breaks "$breaks"', async (bug) => {
      expect(await failureWith(example, bug, [core])).toContain(bug.breaks);
    });
  });
});
