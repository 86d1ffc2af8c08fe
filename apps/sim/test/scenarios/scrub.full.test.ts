import { expect, test } from 'vitest';
import { runScrubSeeds } from '../fixtures/scrub-seeds.ts';

test.each([
  ['zab', 'kv', 3],
  ['multi-paxos', 'groups', 1],
])('the scrub repairs flipped bits under faults, with %s and the workload %s', (protocol, workload, seeds) => {
  expect(runScrubSeeds(protocol, workload, seeds).repaired).toBeGreaterThan(0);
});
