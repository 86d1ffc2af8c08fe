import { raft } from '@quorate/raft';
import { expect, test } from 'vitest';
import { flipBits, newTally } from './flip-campaign.ts';

test.each(['member', 'node'] as const)(
  'a %s with self-repair survives flipped bits while running and while stopped',
  async (kind) => {
    const tally = newTally();
    await flipBits({ kind, core: raft, seed: 1 }, 8, tally);
    expect(tally).toMatchObject({ unrepaired: [], wrongAnswers: [] });
    expect(Object.keys(tally.outcomes)).toEqual(expect.arrayContaining(['repaired in place', 'replaced as a whole']));
  },
);
