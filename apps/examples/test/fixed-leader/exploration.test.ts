import { exploreCore } from '@quorate/conformance/core';
import { expect, test } from 'vitest';
import { fixedLeader } from '../../fixed-leader/src/fixed-leader.mjs';

test('survives every placement of one fault, and of two isolations', () => {
  const anyFault = exploreCore(fixedLeader());
  const isolations = exploreCore(fixedLeader(), { faults: ['isolate'], depth: 2 });
  expect(anyFault.placements).toBeGreaterThan(100);
  expect(isolations.placements).toBeGreaterThan(100);
});
