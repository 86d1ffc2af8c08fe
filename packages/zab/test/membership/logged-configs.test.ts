import { configOf } from '@quorate/conformance/internal';
import { configEntry } from '@quorate/replicated-log';
import { expect, test } from 'vitest';
import { entry, Lone, proposal, recoveredLog } from '../fixtures/lone.ts';

const grown = { ...configOf([1, 2, 3], [4]), id: 1 };

test.each([
  { keptTo: 1, learners: [] },
  { keptTo: 2, learners: [4] },
])('a configuration at index 2 becomes active only if TRUNC has kept it: $keptTo', ({ keptTo, learners }) => {
  const tail = [entry(1, 1), configEntry(grown, 2, { round: 1, owner: 0 }), entry(3, 1)];
  const lone = new Lone({ recovered: { ...recoveredLog([1, 1, 1]), tail, configs: tail.slice(1, 2) } });
  lone.follow(2, 3);
  lone.hear(2, { kind: 'trunc', epoch: 3, zxidEpoch: 1, zxidCounter: keptTo });
  lone.hear(2, proposal(3, [2, 1]), [entry(keptTo + 1, 2)]);
  lone.hear(2, { kind: 'new-leader', epoch: 3, zxidEpoch: 2, zxidCounter: 1 });
  lone.sync();
  lone.hear(2, { kind: 'up-to-date', epoch: 3, zxidEpoch: 2, zxidCounter: 1 });
  expect(lone.commit).toBe(keptTo + 1);
  expect(lone.core.status().config.learners).toEqual(learners);
  expect([1, 2].map((index) => lone.core.metaAt(index).configs[0]?.learners)).toEqual([[], learners]);
});
