import { expect, test } from 'vitest';
import { Outlook } from '../../src/slowness/outlook.ts';
import type { Known } from '../../src/slowness/outlook.ts';

const voters = [1, 2, 3];
const members = ['a', 'b', 'c'].map((name, i) => ({ id: i + 1, name }));

function known({ distanceMs = 0, lagMs = 0, diskMs = 0 }): Known {
  const delays = { 'event-loop': lagMs, disk: diskMs, link: 0 };
  return { distanceMs, vitals: { delays, verdict: undefined, handovers: 0, linkedVoters: 3, clockOffsetMs: 0 } };
}

/** Returns the outlook of member 1, given what it knows of the members 1 to 3. */
function outlookOf(figures: readonly Known[], preferredLeaders?: readonly string[]) {
  const member = {
    options: { self: 1, name: 'a', preferredLeaders },
    protocols: { core: { abilities: {} } },
    roster: { config: { voters, members } },
  };
  return new Outlook(member as never, new Map(figures.map((one, i) => [i + 1, one])));
}

test.each([
  [undefined, [2, 3]],
  [['c', 'b'], [3]],
  [['a', 'b'], [2]],
])('with the preferred leaders %j, a member with a slow disk hands over to %j', (preferred, successors) => {
  const outlook = outlookOf([known({ diskMs: 100 }), known({}), known({})], preferred);
  expect(outlook.successorsAmong(voters, () => true)).toEqual(successors);
});

test("a member beats a leader that is far away, but not one whose only delay is its event loop's", () => {
  const beats = (leader: Known) => outlookOf([known({ lagMs: 1 }), leader, known({ lagMs: 1 })]).beats(2);
  expect([beats(known({ lagMs: 40, distanceMs: 50 })), beats(known({ lagMs: 40 }))]).toEqual([true, false]);
});
