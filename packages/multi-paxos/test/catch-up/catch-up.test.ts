import { logOf } from '@quorate/core-testing';
import { expect, test } from 'vitest';
import { heartbeat, Lone } from '../fixtures/lone.ts';
import { Network } from '../fixtures/network.ts';

test('a lagging member also asks the leader, once its source is gone and the others have nothing', () => {
  let drawn = 0;
  const lone = new Lone({ self: 3, voters: 5, random: () => (drawn++ % 4) / 4 });
  lone.hear(1, heartbeat('1.1', { chosenFrom: 1, chosenUpTo: 9 }));
  lone.step({ type: 'linkDown', peer: 1, link: 10 }, { type: 'linkDown', peer: 4, link: 40 });
  const asked: number[] = [];
  for (let beat = 0; beat < 50 && !asked.includes(2); beat++) {
    lone.hear(2, heartbeat('1.2', { chosenFrom: 10, chosenUpTo: 9 }));
    lone.advance(100);
    const to = lone.sent('learn-request').flatMap((request) => request.to);
    asked.push(...to);
    // The other one lacks the same, and says so.
    if (to.includes(5)) lone.hear(5, { kind: 'learn-reply', fromSlot: 1, chosenUpTo: 0 });
  }
  expect(asked.slice(0, 2)).toEqual([5, 5]);
  expect(asked.at(-1)).toBe(2);
});

test('an acceptor that waits for earlier chosen slots stores at most uncommittedBytes of votes', () => {
  const net = new Network({ voters: 3, limits: { uncommittedBytes: 1000, tailBytes: 0, memoryBytes: 1000 } });
  net.makeLeader(1);
  net.isolate(3);
  net.member(1).propose('a', 'b');
  net.settle();
  for (const id of [1, 2]) net.member(id).takeSnapshot();
  net.settle();
  // It needs a snapshot, and pulling that takes a while.
  net.member(3).serves = false;
  net.heal();
  net.advance(500);
  expect(net.member(3).pulls).toHaveLength(1);
  for (let n = 0; n < 100; n++) {
    net.member(1).propose('x'.repeat(100));
    net.advance(10);
  }
  expect(net.member(1).status.commit).toBe(103);
  const held = (): number => logOf(net.member(3)).join('').length;
  expect(held()).toBeGreaterThan(1000);
  expect(held()).toBeLessThan(2000);
  net.member(3).finishPulls();
  net.advance(3000);
  expect(net.members.map(({ appliedIndex }) => appliedIndex)).toEqual([103, 103, 103]);
  net.member(1).propose('again');
  net.settle();
  expect(logOf(net.member(3)).at(-1)).toContain('again');
});

test.each([
  ['an acceptor', 3],
  ['a learner', 4],
])('%s takes no new slots while two windows wait for its disk, and catches up afterwards', (_role, id) => {
  const net = new Network({ voters: 3, learners: 1, limits: { windowBytes: 300 } });
  net.makeLeader(1);
  net.advance(500);
  const slow = net.member(id);
  slow.syncs = false;
  for (let n = 0; n < 40; n++) {
    net.member(1).propose('x'.repeat(100));
    net.advance(100);
  }
  expect(slow.status.last).toBeLessThan(12);
  slow.syncs = true;
  net.advance(3000);
  expect(slow.appliedIndex).toBe(net.member(1).appliedIndex);
});

test('a lagging member that reaches no acceptor asks a learner, and does not spin if it reaches nobody', () => {
  const lone = new Lone({ self: 3, genesis: { id: 1, voters: [1, 2, 3], learners: [4], members: [] } });
  lone.hear(1, heartbeat('1.1', { chosenUpTo: 9 }));
  for (const acceptor of [1, 2]) lone.linkDown(acceptor);
  expect(lone.wake().nextDeadline).toBeGreaterThan(lone.now);
  expect(lone.sent('learn-request')).toMatchObject([{ to: [4] }]);
  lone.linkDown(4);
  expect(lone.wake().nextDeadline).toBeGreaterThan(lone.now);
});
