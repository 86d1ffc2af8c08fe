import { describe, expect, test } from 'vitest';
import { protocolNames } from '../../src/protocols.ts';
import { runScrubSeeds } from '../fixtures/scrub-seeds.ts';

describe.each(protocolNames)('under %s', (protocol) => {
  test.each([
    ['kv', 30],
    ['groups', 12],
    ['shards', 4],
  ])(
    'the scrub repairs flipped bits under faults, with the workload %s',
    (workload, seeds) => {
      expect(runScrubSeeds(protocol, workload, seeds).repaired).toBeGreaterThan(0);
    },
    600_000,
  );
});
