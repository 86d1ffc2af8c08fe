import { expect, test } from 'vitest';
import { heartbeat, Lone, preVote, recoveredLog } from '../fixtures/lone.ts';
import { Network } from '../fixtures/network.ts';

const lost = { type: 'suspect', peer: 3, lost: true } as const;

/** Member 2, which follows member 3 and has two entries. */
function follower(setup: ConstructorParameters<typeof Lone>[0] = {}): Lone {
  const lone = new Lone({ self: 2, recovered: recoveredLog([1, 1]), ...setup });
  lone.hear(3, heartbeat(1, 3));
  return lone;
}

function lose(lone: Lone): Lone {
  lone.linkDown(3);
  lone.step(lost);
  lone.drain();
  return lone;
}

test('the end of a link starts nothing; the loss of the leader starts a pre-vote at once, in the same term', () => {
  const lone = follower();
  expect(lone.linkDown(3).sends).toEqual([]);
  expect(lose(lone).sent('pre-vote')).toMatchObject([{ to: [1] }]);
  expect(lone.term).toBe(1);
});

test.each([{ preVote: false }, { voteStickiness: false }])('with %o no quorum could object, so the timer decides', (options) => {
  expect(lose(follower({ options })).role).toBe('follower');
});

test('an early pre-vote is answered when the leader is lost, and its sender campaigns first', () => {
  const lone = follower();
  expect(lone.hear(1, preVote(2, 1, [2, 1])).sends).toEqual([]);
  expect(lose(lone).sent('pre-vote-response')).toMatchObject([{ to: [1], message: { granted: true } }]);
  expect(lone.role).toBe('follower');
  lone.wake();
  expect([lone.now, lone.role]).toEqual([150, 'candidate']);
});

test('an early pre-vote with a shorter log holds nobody back', () => {
  const lone = follower();
  lone.hear(1, preVote(2, 1, [1, 1]));
  expect(lose(lone).sent('pre-vote-response')).toMatchObject([{ message: { granted: false } }]);
  expect(lone.role).toBe('candidate');
});

test.each([
  [1, 2, 'candidate'],
  [4, 2, 'follower'],
  [1, 3, 'follower'],
  [4, 1, 'candidate'],
])('a pre-candidate that meets member %i with %i entries is a %s', (rival, entries, role) => {
  const lone = lose(follower({ voters: 5 }));
  lone.hear(rival, preVote(2, rival, [entries, 1]));
  expect(lone.role).toBe(role);
});

test('a split vote is tried again within a heartbeat', () => {
  const lone = lose(follower());
  lone.hear(1, { kind: 'pre-vote-response', term: 2, granted: true });
  expect(lone.sync().nextDeadline).toBe(1500);
  expect(lone.hear(1, { kind: 'request-vote-response', term: 2, granted: false }).nextDeadline).toBe(50);
});

test.each([true, false])('the first command needs no probe if the vote reported the same log: %s', (sameLog) => {
  const lone = lose(follower());
  lone.hear(1, { kind: 'pre-vote-response', term: 2, granted: true });
  lone.sync();
  lone.hear(1, { kind: 'request-vote-response', term: 2, granted: true, ...(sameLog ? { sameLog } : {}) });
  lone.propose('a');
  expect(lone.sent('append')).toHaveLength(sameLog ? 1 : 0);
  expect(lone.detail.peers[0]?.match).toBe(0);
});

test.each([{}, { lease: { durationMs: 900, maxDrift: 0.1 } }])(
  'a leader that receives nothing is replaced without a second timeout: %o',
  (options) => {
    const net = new Network({ voters: 3, options });
    const deaf = net.elect();
    net.advance(1500, ({ to }) => to !== deaf.id);
    expect(net.others(deaf.id).filter(({ status }) => status.role.settled)).toHaveLength(1);
  },
);

test('a heartbeat that the resignation has overtaken does not cancel the election', () => {
  const lone = follower();
  lone.hear(3, { ...heartbeat(1, 3), resigned: true });
  lone.hear(3, heartbeat(1, 3));
  expect(lone.role).toBe('candidate');
});
