import { expect, test } from 'vitest';
import { followerOf, leaderOf } from '../fixtures/broadcasting.ts';

test('a leader names its successor once that has everything, and the others skip the election (ATC’12)', () => {
  const leader = leaderOf();
  leader.propose('a');
  leader.step({ type: 'transfer', to: 1 });
  leader.drain();
  leader.propose('b');
  expect(leader.effects.rejected).toMatchObject([{ reason: 'transferring' }]);
  expect(leader.kinds).not.toContain('designate');
  leader.sync();
  leader.hear(1, { kind: 'ack', epoch: 1, from: 2, to: 2 });
  expect(leader.sent('designate')).toMatchObject([{ to: [1], message: { leader: 1 } }]);
  // Only a successor that has left its leader takes followers.
  leader.linkDown(1);
  expect(leader.sent('designate')).toMatchObject([{ to: [2], message: { leader: 1 } }]);
  expect(leader.role).toBe('leader');
  leader.linkDown(2);
  expect(leader.detail).toMatchObject({ phase: 'DISCOVERY', following: 1 });

  const successor = followerOf();
  successor.hear(3, { kind: 'designate', epoch: 2, leader: 1 });
  expect(successor.detail).toMatchObject({ phase: 'DISCOVERY', following: 0 });
  expect(successor.effects.closes.map(({ link }) => link)).toEqual([30]);
  const other = followerOf();
  other.hear(3, { kind: 'designate', epoch: 2, leader: 2 });
  expect(other.detail).toMatchObject({ phase: 'DISCOVERY', following: 2 });
  expect(other.sent('cepoch')).toMatchObject([{ to: [2] }]);
});

test('neither a second transfer request nor a stalled follower keeps a leader from following its successor', () => {
  const leader = leaderOf();
  leader.step({ type: 'transfer', to: 1 });
  leader.drain();
  leader.step({ type: 'transfer', to: 2 });
  leader.linkDown(1);
  expect(leader.sent('designate')).toMatchObject([{ to: [2], message: { leader: 1 } }]);
  leader.pass(100);
  expect(leader.detail).toMatchObject({ phase: 'DISCOVERY', following: 1 });
});

test('a leadership transfer that does not complete is aborted', () => {
  const lone = leaderOf();
  lone.step({ type: 'transfer', to: 1 });
  for (let i = 0; i < 11; i++) {
    lone.pass(100);
    for (const from of [1, 2]) lone.hear(from, { kind: 'pong', epoch: 1, readRound: 0 });
  }
  lone.propose('a');
  expect(lone.effects.appended).toHaveLength(1);
});
