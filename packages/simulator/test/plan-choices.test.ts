import { expect, test } from 'vitest';
import { ring } from '../src/faults/partitions.ts';
import { drawPlan } from '../src/plan/draw-plan.ts';
import { createRandomSource } from '../src/random-source.ts';

test.each([1, 2, 3])('the calm plan of seed %i has no faults', (seed) => {
  const draw = (calm: boolean) => drawPlan(createRandomSource(seed), { seed, chaosMs: 60_000, needsFifo: false, calm });
  expect(draw(false).actions).not.toEqual([]);
  expect(draw(true)).toMatchObject({ actions: [], enabled: [], wipesMajority: false, heartbeatMs: draw(false).heartbeatMs });
});

test.each([
  [3, ['12', '123', '23']],
  [5, ['125', '123', '234', '345', '145']],
])('on a ring of %i, each member reaches another majority', (size, reached) => {
  const members = Array.from({ length: size }, (_, i) => i + 1);
  expect(members.map((from) => members.filter((to) => !ring(size)(from, to)).join(''))).toEqual(reached);
});
