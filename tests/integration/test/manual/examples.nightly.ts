import { describe, expect, test } from 'vitest';
import { onMembers, onNodes } from './examples/all.ts';
import { cores, failureWith, runSeeds, seedRanges } from './harness/example.ts';

describe.each([...onMembers, ...onNodes])('$name', (example) => {
  describe.each(Object.entries(cores))('with %s', (_protocol, core) => {
    const ranges = onNodes.includes(example) ? seedRanges(4, 5) : seedRanges(2, 20);
    test.each(ranges)('keeps its promises in the seeds %i to %i', (first, last) => runSeeds(example, core, [first, last]));
  });

  test.each(example.bugs)('is caught if a bug breaks "$breaks"', async (bug) => {
    expect(await failureWith(example, bug)).toContain(bug.breaks);
  });
});
