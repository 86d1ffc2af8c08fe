import { describe, expect, test } from 'vitest';
import { leaderTasks } from './examples/queue.ts';
import { cores, failureWith, runSeeds, seedRanges } from './harness/example.ts';

const ranges = seedRanges(8, 25);

describe.each(leaderTasks)('$name', (example) => {
  describe.each(Object.entries(cores))('with %s', (_protocol, core) => {
    test.each(ranges)('sends every job in the seeds %i to %i', (first, last) => runSeeds(example, core, [first, last]));

    test.each(example.bugs)('is caught if a bug breaks "$breaks"', async (bug) => {
      expect(await failureWith(example, bug, [core])).toContain(bug.breaks);
    });
  });
});
