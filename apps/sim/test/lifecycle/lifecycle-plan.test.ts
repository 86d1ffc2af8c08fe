import { expect, test } from 'vitest';
import { lifecyclePlan } from '../../src/lifecycle/lifecycle-plan.ts';

test.each(['misplace-files', 'delete-files', 'move-files'])('some plans have the fault %s, and others do not', (fault) => {
  const plans = Array.from({ length: 20 }, (_, seed) => lifecyclePlan(seed, 30, false));
  const hasFault = plans.map(({ nodeActions = [] }) => nodeActions.some(({ kind }) => kind === fault));
  expect(new Set(hasFault)).toEqual(new Set([true, false]));
});
