import { describe, test } from 'vitest';
import { expectCleanRun } from './support/fault-run.ts';
import { protocols } from './support/virtual-cluster.ts';

const seeds = Array.from({ length: 40 }, (_, i) => i + 2);

describe.each(protocols)('%s', (_name, core) => {
  test.each(seeds)('indexes equal their table and no token counts twice, seed %i', (seed) => expectCleanRun(core, seed));
});
