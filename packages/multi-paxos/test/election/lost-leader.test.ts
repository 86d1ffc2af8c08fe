import { expect, test } from 'vitest';
import { ballot, heartbeat, Lone } from '../fixtures/lone.ts';
import { Network } from '../fixtures/network.ts';

const loss = { kind: 'learned', chosenUpTo: 0, lost: ballot('1.3') } as const;
const takenBack = { kind: 'learned', chosenUpTo: 0 } as const;

function follower(): Lone {
  const lone = new Lone({ self: 2 });
  lone.hear(3, heartbeat('1.3'));
  return lone;
}

function lose(lone: Lone): Lone {
  lone.step({ type: 'suspect', peer: 3, lost: true });
  lone.drain();
  return lone;
}

test('a member that has lost its leader asks first, and prepares once a quorum has lost it too', () => {
  const lone = lose(follower());
  expect(lone.sent('learned')).toMatchObject([{ to: [1], message: loss }]);
  expect([lone.role, lone.effects.nextDeadline]).toEqual(['follower', 1500]);
  lone.hear(1, loss);
  expect(lone.role).toBe('candidate');
});

test('a loss report that arrived early counts once this member loses the leader too', () => {
  const lone = follower();
  expect(lone.hear(1, loss).sends).toEqual([]);
  expect(lose(lone).role).toBe('candidate');
});

test('a loss report is repeated over a new link', () => {
  const lone = lose(follower());
  lone.linkUp(1);
  lone.drain();
  expect(lone.sent('learned')).toMatchObject([{ to: [1], message: loss }]);
});

test('the member with more chosen slots campaigns first', () => {
  const lone = lose(follower());
  lone.hear(1, { ...loss, chosenUpTo: 5 });
  expect(lone.role).toBe('follower');
  lone.wake();
  expect([lone.now, lone.role]).toEqual([150, 'candidate']);
});

test('a loss report is retracted when the leader is heard again', () => {
  const lone = lose(follower());
  lone.hear(3, heartbeat('1.3'));
  expect(lone.sent('learned').map(({ message }) => message)).toEqual([takenBack]);
  lone.hear(1, loss);
  expect(lone.role).toBe('follower');
});

test.each<[string, (lone: Lone) => unknown]>([
  ['was retracted', (lone) => lone.hear(1, takenBack)],
  ['is older than an election timeout', (lone) => lone.advance(1000)],
  ['is of an earlier ballot', (lone) => lone.hear(3, heartbeat('2.3'))],
  ['came over a link that ended', (lone) => lone.linkUp(1)],
])('a loss report that %s does not count', (_what, outdate) => {
  const lone = follower();
  lone.hear(1, loss);
  outdate(lone);
  expect(lose(lone).role).toBe('follower');
});

test.each([{}, { lease: { durationMs: 900, maxDrift: 0.1 } }])(
  'a leader that receives nothing is replaced without a second timeout: %o',
  (options) => {
    const net = new Network({ voters: 3, options });
    const deaf = net.elect();
    net.advance(1200, ({ to }) => to !== deaf.id);
    expect(net.others(deaf.id).filter(({ status }) => status.role.settled)).toHaveLength(1);
  },
);
