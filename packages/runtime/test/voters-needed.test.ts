import { expect, test } from 'vitest';
import { hasQuorum } from '../src/voters-needed.ts';

const fixed = { abilities: { failover: false } };

test.each([
  ['half of the voters', false, {}, [1, 2], 1],
  ['a majority without the leader', true, {}, [2, 3, 4], 1],
  ['a majority below the quorum size', false, { votersNeeded: () => 4 }, [1, 2, 3], 1],
  ['a majority without the fixed leader', false, fixed, [2, 3, 4], 1],
  ['a majority with the fixed leader', true, fixed, [1, 2, 3], 1],
  ['a majority that may lack the fixed leader', false, fixed, [1, 2, 3], undefined],
  ['all voters, whichever is the fixed leader', true, fixed, [1, 2, 3, 4], undefined],
])('a core can work with %s: %s', (_title, expected, core, available, leader) => {
  expect(hasQuorum({ abilities: {}, ...core } as never, [1, 2, 3, 4], (id) => available.includes(id), leader)).toBe(expected);
});
