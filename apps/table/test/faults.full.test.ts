import { expect, test } from 'vitest';
import { expectCleanRun, runWithFaults } from './support/fault-run.ts';
import { protocols } from './support/virtual-cluster.ts';

test.each(protocols)('with %s, indexes equal their table and no token counts twice', (_name, core) => expectCleanRun(core, 1));

test.each([
  ['exactly once', (steps) => steps.filter(({ key }) => !key.startsWith('\u00FE'))],
  ['indexes', (steps) => steps.map((step) => Object.assign(step, { ifVersion: undefined }))],
  ['audit', (steps) => (steps.length > 3 ? steps.slice(1) : steps)],
])('the check "%s" finds its injected bug', async (check, tamper) => {
  expect((await runWithFaults({ core: protocols[0][1], seed: 1, tamper, rounds: 1 })).broken).toContain(check);
});
