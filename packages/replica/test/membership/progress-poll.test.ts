import { expect, test } from 'vitest';
import type { MembershipParts } from '../../src/membership/membership-parts.ts';
import { ProgressPoll } from '../../src/membership/progress-poll.ts';

test.each([
  [[2], true],
  [[2, 3], undefined],
])('a preferred leader of five, with all links up and replies from %j, says that it lacks a quorum: %s', (replying, lacks) => {
  let nowMs = 0;
  const options = { self: 1, name: 'n1', preferredLeader: 'n1', graceMs: 1000 };
  const poll: ProgressPoll<never> = new ProgressPoll({
    member: {
      options,
      protocols: { core: { abilities: {} } },
      role: { leader: 2 },
      diskHealth: { isSlow: false },
      now: () => nowMs,
    },
    roster: { config: { voters: [1, 2, 3, 4, 5] }, presences: new Map([2, 3, 4, 5].map((id) => [id, {}])) },
    apply: { applied: 0 },
    links: {
      linkOf: (id: number) => id,
      sendRuntime(id: number, _lane: string, { round }: { round: number }) {
        if (replying.includes(id)) poll.receive(id, { kind: 'progress', round, applied: 0 });
      },
    },
  } as unknown as MembershipParts<never>);
  for (; nowMs < 500; nowMs += 100) expect(poll.answer(2, 1).lacksQuorum).toBeUndefined();
  for (; nowMs < 3000; nowMs += 100) expect(poll.answer(2, 1).lacksQuorum).toBe(lacks);
});

test.each([
  [[2], true],
  [[2, 3], undefined],
])('a voter of five with links to %j says at once that it lacks a quorum: %s', (linked, lacks) => {
  const poll = new ProgressPoll({
    member: {
      options: { self: 1, name: 'n1', graceMs: 1000 },
      protocols: { core: { abilities: {} } },
      role: { leader: 2 },
      diskHealth: { isSlow: false },
      now: () => 0,
    },
    roster: { config: { voters: [1, 2, 3, 4, 5] } },
    apply: { applied: 0 },
    links: { linkOf: (id: number) => (linked.includes(id) ? id : undefined) },
  } as unknown as MembershipParts<never>);
  expect(poll.answer(2, 1).lacksQuorum).toBe(lacks);
});
