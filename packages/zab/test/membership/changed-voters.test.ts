import { configOf } from '@quorate/conformance/internal';
import { expect, test } from 'vitest';
import { Lone, vote } from '../fixtures/lone.ts';

/** Member 3 leads 1 and 2, and has proposed to make 1 an observer. The observer 4 is linked, but has not joined. */
function demoting(): Lone {
  const lone = new Lone({ self: 3, learners: [4] });
  lone.ready([1, 2]);
  acknowledge(lone, 1);
  lone.step({ type: 'applied', index: 1 }, { type: 'reconfigure', change: configOf([2, 3], [1, 4]), expectedId: 1 });
  lone.drain();
  return lone;
}

function acknowledge(lone: Lone, counter: number): void {
  lone.sync();
  for (const from of [1, 2]) lone.hear(from, { kind: 'ack', epoch: 1, from: counter, to: counter });
}

test('a member outside the broadcast is told of the new voters once they are active', () => {
  const lone = demoting();
  acknowledge(lone, 2);
  expect(lone.sent('notification')).toMatchObject([{ to: [4], message: { config: { id: 2, voters: [2, 3] } } }]);
});

test('a transfer is given up if a pending change makes its target an observer', () => {
  const lone = demoting();
  lone.step({ type: 'transfer', to: 1 });
  acknowledge(lone, 2);
  expect(lone.sent('designate')).toEqual([]);
  expect(lone.propose('a').appended).toHaveLength(1);
});

test.each([
  ['a voter answers', 1, [[5]]],
  ['an observer does not answer', 4, []],
])('without a leader, %s an observer that looks for one', (_, self, answered) => {
  const lone = new Lone({ self, learners: [4, 5] });
  lone.hear(5, vote(0, 1));
  expect(lone.sent('notification').map(({ to }) => to)).toEqual(answered);
});
