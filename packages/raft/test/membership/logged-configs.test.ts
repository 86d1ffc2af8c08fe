import { configOf } from '@quorate/conformance/internal';
import { configEntry } from '@quorate/replicated-log';
import { expect, test } from 'vitest';
import { append, entry, Lone } from '../fixtures/lone.ts';

/** A follower whose entry 2 adds a learner. */
function follower(commit: number): Lone {
  const lone = new Lone();
  const change = configEntry({ ...configOf([1, 2, 3], [4]), id: 1 }, 2, { round: 1, owner: 0 });
  lone.hear(2, append(1, 2, [0, 0], commit), [entry(1, 1), change, entry(3, 1)]);
  lone.sync();
  return lone;
}

test('a snapshot has the configuration of its index, not the newest one', () => {
  const { core } = follower(3);
  expect([1, 2, 3].map((index) => core.metaAt(index).configs[0]?.learners)).toEqual([[], [4], [4]]);
});

test.each([
  { from: 2, learners: [] },
  { from: 3, learners: [4] },
])('a configuration ends only if its entry is replaced: from $from', ({ from, learners }) => {
  const lone = follower(1);
  lone.hear(3, append(2, 3, [from - 1, 1], 1), [entry(from, 2)]);
  expect(lone.core.status().config.learners).toEqual(learners);
});
