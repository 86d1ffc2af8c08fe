import { describe, expect, test } from 'vitest';
import { marksOf } from '../../src/coverage.ts';
import { protocolNames } from '../../src/protocols.ts';
import { runLifecycleSeeds } from '../fixtures/lifecycle-seeds.ts';

describe.each(protocolNames)('under %s', (protocol) => {
  test.each([
    ['lifecycle', 300],
    ['lifecycle-nodes', 100],
  ])(
    '%s is clean in %i seeds, which reach every coverage point',
    async (workload, count) => {
      const seeds = Array.from({ length: count }, (_, i) => 1000 + i);
      expect(await runLifecycleSeeds(protocol, workload, seeds, 'nothing')).toEqual(marksOf(protocol, workload));
    },
    1_800_000,
  );
});
