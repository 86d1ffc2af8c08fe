import { describe, expect, test } from 'vitest';
import { onMembers, onNodes } from './examples/all.ts';
import { leaderTasks } from './examples/queue.ts';
import { cores, failureWith, runSeeds } from './harness/example.ts';

const protocols = Object.entries(cores).map(([protocol, core], i) => ({ protocol, core, seed: i + 1 }));

describe.each(leaderTasks)('$name', (example) => {
  test.each(protocols)('sends every job under faults with $protocol', ({ core }) => runSeeds(example, core, [1, 2]));

  test.each(example.bugs.slice(0, 1))('is caught if a bug breaks "$breaks"', async (bug) => {
    expect(await failureWith(example, bug)).toContain(bug.breaks);
  });
});

describe.each(onMembers)('$name', (example) => {
  test.each(protocols)('keeps its promises under faults with $protocol', ({ core, seed }) =>
    runSeeds(example, core, [seed, seed]),
  );
});

// The protocols take turns here, and the nightly tier runs all three.
test.each(onNodes.flatMap((example, i) => protocols.filter((_, j) => j === i % 3).map((chosen) => ({ ...chosen, ...example }))))(
  '$name keeps its promises under faults with $protocol',
  ({ core, seed, ...example }) => runSeeds(example, core, [seed, seed]),
);
