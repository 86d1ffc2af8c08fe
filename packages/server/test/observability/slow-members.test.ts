import { expect, test } from 'vitest';
import { slownessProblems } from '../../page/view.mjs';
import { clusterStatus } from '../../src/observability/cluster-status.ts';

const config = { id: 1, members: [], voters: [], learners: [] };

test('the status page names slow members and wrong clocks', () => {
  const slowMembers = [{ name: 'n1', cause: 'event-loop', delayMs: 41.4, othersMs: 0.6 }];
  const skewedClocks = [{ name: 'n2', offsetMs: -90_000 }];
  expect(slownessProblems(clusterStatus({ config, slowMembers, skewedClocks }, 0))).toEqual([
    'The event loop of n1 is slow: 41 ms, against 1 ms on the others.',
    'The clock of n2 is 90 s behind.',
  ]);
  expect(slownessProblems(clusterStatus({ config }, 0))).toEqual([]);
});
