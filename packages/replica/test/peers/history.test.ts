import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { expect, test } from 'vitest';
import { type ReplicaContext, SharedState } from '../../src/replica-context.ts';
import { History } from '../../src/peers/history.ts';
import { configOf } from '../fixtures/sample-era.ts';

/** Member 1 of four voters, whose own candidate is "f". The test completes its writes. */
function scene(identity: object = {}) {
  const [stored, sent, reported, refused] = [[] as string[], [] as string[], [] as string[], [] as boolean[]];
  const writes: ((problem?: Failure) => void)[] = [];
  const up = new Set([2, 3, 4]);
  const rememberHistory = (id: string, isAgreed: boolean, done: () => void) => {
    stored.push(`${isAgreed ? 'agreed' : 'candidate'} ${id}`);
    writes.push(done);
  };
  const member = {
    state: 'running',
    keepsHistory: true,
    leading: false,
    history: undefined,
    identity: { member: 1, peerDisks: new Map(), ...identity },
    roster: { config: configOf(1, 2, 3, 4), presences: new Map([...up].map((id) => [id, { takesHistory: true }])) },
    options: { self: 1, storage: { rememberHistory }, history: { candidate: 'f', onStored: (id: string) => reported.push(id) } },
    wakeControl() {},
    agreeOnHistory: SharedState.prototype.agreeOnHistory,
    amendIdentity: SharedState.prototype.amendIdentity,
    post: (task: () => void) => task(),
  };
  const history = new History(member as unknown as ReplicaContext<unknown>, {
    features: { has: (peer) => member.roster.presences.get(peer)?.takesHistory === true },
    all: () => [{ peer: 2, link: 2 }],
    isUp: (peer) => up.has(peer),
    send: (_link, { id, isAgreed }) => sent.push(`${isAgreed ? 'agreed' : 'candidate'} ${id}`),
    refuse: (_link, _refusal, isNew) => refused.push(isNew),
  });
  const hear = (peer: number, id: string, isAgreed = false) => {
    const isValid = history.receive(peer, peer, { kind: 'history', id, isAgreed });
    history.proceed();
    return isValid;
  };
  return { member, history, hear, up, stored, sent, reported, refused, writes };
}

test.each([
  ['half of the voters decide nothing', ['b'], undefined],
  ['half of the voters decide nothing while one is unheard', ['b', 'a'], undefined],
  ['a majority decides', ['b', 'b'], 'b'],
  ['a majority decides against a lower candidate', ['a', 'b', 'b'], 'b'],
  ['the lowest candidate wins a tie of all voters', ['b', 'a', 'a'], 'a'],
])('%s', (_title, ofPeers, expected) => {
  const { member, hear } = scene({ historyCandidate: 'b' });
  // Member 9 is no voter.
  hear(9, 'b');
  for (const [i, id] of ofPeers.entries()) hear(i + 2, id);
  expect(member.history).toBe(expected);
});

test('a member stores only the first candidate and the agreed id, and announces each when it is durable', () => {
  const { hear, stored, sent, reported, writes } = scene();
  hear(2, 'c');
  hear(3, 'a');
  expect([stored, sent]).toEqual([['candidate c'], []]);
  writes.shift()?.();
  hear(3, 'a');
  hear(4, 'a', true);
  expect(reported).toEqual([]);
  writes.shift()?.();
  hear(2, 'a', true);
  expect([stored, sent, reported]).toEqual([['candidate c', 'agreed a'], ['candidate c', 'agreed a'], ['a']]);
});

type Scene = ReturnType<typeof scene>;

function neverRan({ member, up }: Scene): void {
  up.delete(4);
  Object.assign(member.roster.config.members[3]!, { diskId: '' });
}

test.each<[string, boolean, (scene: Scene) => unknown]>([
  ['a leader with all links', true, () => undefined],
  ['a follower', false, ({ member }) => (member.leading = false)],
  ['a leader that is stopping', false, ({ member }) => (member.state = 'stopping')],
  ['a leader with a member down', false, ({ up }) => up.delete(4)],
  ['a leader with an older member', false, ({ member }) => member.roster.presences.set(4, { takesHistory: false })],
  ['a leader without a member that never ran', true, neverRan],
  [
    'a leader without a member that only it has met',
    false,
    (one) => [neverRan(one), one.member.identity.peerDisks.set(4, 'disk')],
  ],
])('%s draws a candidate: %s', (_title, draws, change) => {
  const one = scene();
  one.member.leading = true;
  change(one);
  one.history.proceed();
  expect(one.stored).toEqual(draws ? ['candidate f'] : []);
});

test('a peer of another history is refused every time, and logged once', () => {
  const { member, hear, refused } = scene();
  expect([hear(2, 'a', true), hear(4, 'b'), hear(3, 'b', true), hear(3, 'b', true)]).not.toContain(false);
  expect([member.history, refused]).toEqual(['a', [true, false]]);
});

test('a malformed id is not stored, and a failed write stops the member', () => {
  const { hear, stored, sent, writes } = scene();
  expect([hear(2, 'a\n', true), stored]).toEqual([false, []]);
  hear(2, 'a');
  expect(() => writes[0]?.(failure('E_INTERNAL', 'no space', 70))).toThrow(/cannot store the id of the history: no space/u);
  expect(sent).toEqual([]);
});
