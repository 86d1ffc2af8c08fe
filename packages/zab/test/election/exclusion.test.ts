import { expect, test } from 'vitest';
import { serverStates } from '../../src/messages.ts';
import { Lone, vote } from '../fixtures/lone.ts';

const without = (ids: readonly number[], leader: number, round: number) => ({ ...vote(leader, round), excluded: { ids } });

/** Member 1 of five, in round 2, after it has waited in vain for member 5. */
function afterFailedWinner(): Lone {
  const lone = new Lone({ voters: 5 });
  lone.elect(5, [2, 3]);
  lone.wake();
  return lone;
}

test('the round after a winner has timed out ignores votes for it, and tells the others', () => {
  const lone = afterFailedWinner();
  expect(lone.sent('notification')[0]?.message).toEqual(without([5], 1, 2));
  // An older release would answer each reply with the same vote.
  expect(lone.hear(2, vote(5, 2)).sends).toEqual([]);
  expect(lone.detail.vote.leader).toBe(1);
});

test('a winner whose link ends at once is not excluded', () => {
  const lone = new Lone();
  lone.elect(3, [2, 3], [0, 0], 0);
  lone.linkDown(3);
  expect(lone.sent('notification')[0]?.message).toEqual(vote(1, 2));
});

test('the exclusions of one round add up, also from a candidate that has withdrawn', () => {
  const lone = afterFailedWinner();
  lone.hear(4, vote(4, 2));
  lone.hear(4, without([4], 0, 2));
  expect(lone.sent('notification')[0]?.message).toEqual(without([5, 4], 1, 2));
});

test('a list that outgrows a minority starts over, two rounds later', () => {
  const lone = afterFailedWinner();
  lone.hear(2, without([4], 2, 2));
  lone.elect(3, [2, 3], [0, 0], 0);
  lone.wake();
  expect(lone.sent('notification')[0]?.message).toEqual(without([3], 1, 4));
});

test('exclusions end if the round stays undecided, so that an older release can still win', () => {
  const lone = afterFailedWinner();
  lone.pass(2000);
  lone.elect(5, [2, 3]);
  expect(lone.detail).toMatchObject({ logicalClock: 3, following: 5 });
});

test.each([
  ['a better vote', without([5], 4, 2), 'LOOKING'],
  ['a later round', without([5], 2, 3), 'LOOKING'],
  ['a vote for the excluded candidate', vote(5, 2), 'DISCOVERY'],
  ['an earlier round', vote(4, 1), 'DISCOVERY'],
])('a member that waits for the winner of a retry gets %s', (_what, message, phase) => {
  const lone = afterFailedWinner();
  lone.elect(3, [2, 3], [0, 0], 0);
  lone.hear(4, message);
  expect(lone.detail).toMatchObject({ phase, logicalClock: Math.max(2, message.round) });
});

test('a member follows an established leader without hearing its followers', () => {
  const lone = new Lone({ voters: 5 });
  lone.hear(4, { ...vote(4, 6, [1, 1], 1, serverStates.leading), established: true });
  expect(lone.detail).toMatchObject({ phase: 'DISCOVERY', following: 4 });
});

test('a leader calls itself established only while a quorum follows it', () => {
  const lone = new Lone({ self: 5, voters: 5 });
  lone.ready([1, 2]);
  const ask = (): unknown => {
    lone.hear(3, vote(3, 1));
    return lone.sent('notification').map(({ message }) => message.established);
  };
  expect(ask()).toEqual([true]);
  lone.linkDown(2);
  expect(ask()).toEqual([undefined]);
});

test.each([
  [0, 'LOOKING'],
  [1000, 'DISCOVERY'],
])('an established leader that is heard %i ms after a looking quorum leaves a member in %s', (afterMs, phase) => {
  const lone = new Lone({ voters: 5 });
  for (const id of [2, 3]) lone.hear(id, vote(id, 1));
  lone.pass(afterMs);
  lone.hear(4, { ...vote(4, 6, [1, 1], 1, serverStates.leading), established: true });
  expect(lone.detail.phase).toBe(phase);
});

test('the winner of a retry ignores a better vote only while a quorum follows it', () => {
  const lone = afterFailedWinner();
  lone.elect(1, [2, 3], [0, 0], 0);
  for (const id of [2, 3]) lone.hear(id, { kind: 'cepoch', acceptedEpoch: 0 });
  lone.hear(4, without([5], 4, 2));
  expect(lone.detail.phase).toBe('DISCOVERY');
  lone.linkDown(3);
  lone.hear(4, without([5], 4, 2));
  expect(lone.detail.phase).toBe('LOOKING');
});
