import { configEntry } from '@quorate/replicated-log';
import { expect, test } from 'vitest';
import { ballot, heartbeat, Lone, vote } from '../fixtures/lone.ts';

const stopSign = (of: string) => configEntry({ id: 2, voters: [1, 2, 3], learners: [], members: [] }, 1, ballot(of));
const kindsIn = (lone: Lone) => [1, 2].map((slot) => lone.core.cached(slot, 1)?.kind);

test.each([
  ['is void if a later slot has a vote of a higher ballot', '3.2', ['noop', 'command']],
  ['ends the proposals if a later slot has a vote of a lower ballot', '1.2', ['config', undefined]],
])('a stop-sign that phase 1 finds %s', (_what, behind, kinds) => {
  const lone = new Lone();
  lone.hear(2, heartbeat('3.2'));
  lone.win({ from: 2, votes: [stopSign('2.2'), vote(`2:x@${behind}`)] });
  expect(kindsIn(lone)).toEqual(kinds);
});

test('an acceptor promises in the next instance only once it holds the stop-sign, and then no more in the old one', () => {
  const lone = new Lone();
  lone.hear(2, { kind: 'prepare', ballot: ballot('1000000001.2'), fromSlot: 2 });
  expect(lone.effects.sends.map(({ message }) => message.kind)).toEqual(['learn-request']);
  lone.hear(2, { kind: 'learn-reply', fromSlot: 1, chosenUpTo: 1 }, [stopSign('2.2')]);
  expect(lone.effects).toMatchObject({ write: { commit: 1 }, sends: [{ message: { kind: 'promise' } }] });
  lone.hear(3, { kind: 'prepare', ballot: ballot('9.3'), fromSlot: 1 });
  expect(lone.effects.sends).toMatchObject([{ message: { kind: 'learn-reply', chosenUpTo: 1 } }]);
});

test('a learner that knows the stop-sign and hears no leader tells the acceptors', () => {
  const config = { id: 1, voters: [1, 2, 3], learners: [4], members: [] };
  const lone = new Lone({ self: 4, genesis: config });
  lone.hear(2, { kind: 'learn-reply', fromSlot: 1, chosenUpTo: 1 }, [configEntry({ ...config, id: 2 }, 1, ballot('2.2'))]);
  expect(lone.sync().nextDeadline).toBeLessThan(Infinity);
  lone.wake();
  expect(lone.sent('learn-reply')).toMatchObject([1, 2, 3].map((id) => ({ to: [id], message: { chosenUpTo: 1 } })));
});
