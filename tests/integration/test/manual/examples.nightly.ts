import { describe, expect, test } from 'vitest';
import { onMembers, onNodes } from './examples/all.ts';
import { cores, failureWith, runSeeds } from './harness/example.ts';

describe.each([...onMembers, ...onNodes])('$name', (example) => {
  const seeds = onNodes.includes(example) ? 20 : 40;

  test.each(Object.entries(cores))(`keeps its promises in ${seeds} seeds with %s`, (_protocol, core) =>
    runSeeds(example, core, [1, seeds]),
  );

  test.each(example.bugs)('is caught if a bug breaks "$breaks"', async (bug) => {
    expect(await failureWith(example, bug)).toContain(bug.breaks);
  });
});
