import { at } from '@quorate/interface';
import { expect, test } from 'vitest';
import { protocols } from '../support/cluster.ts';
import { flipBits, newTally } from './flip-campaign.ts';

const [clusters, flipsEach] = [50, 20];

test.for(['member', 'node'] as const)(
  '1,000 flipped bits on one %s of three are harmless or repaired',
  { timeout: 1_800_000 },
  async (kind, { annotate }) => {
    const tally = newTally();
    for (let seed = 1; seed <= clusters; seed++)
      await flipBits({ kind, core: at(protocols, seed % protocols.length)[1], seed }, flipsEach, tally);
    await annotate(JSON.stringify(tally.outcomes));
    expect(tally).toMatchObject({ unrepaired: [], wrongAnswers: [] });
  },
);
