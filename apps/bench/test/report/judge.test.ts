import { expect, test } from 'vitest';
import { choiceSentence } from '../../src/report/answer/choices.ts';
import { judge, minSeeds, shorter } from '../../src/report/answer/judge.ts';
import { storedComparison } from '../fixtures/stored-comparison.ts';
import { seededRandom } from '../../src/measure/statistics/random.ts';

const situation = (...all: number[][]) => ({
  need: '',
  figures: [
    { measure: shorter('It takes', 20), contenders: all.map((values, slot) => ({ name: 'abc'.charAt(slot), slot, values })) },
  ],
});
const bestOf = (...all: number[][]) => judge([situation(...all)])[0]?.judgment?.best.map(({ name }) => name);
const from = (first: number, length = 6) => Array.from({ length }, (_, i) => first + i);

test('a system is beaten only by one whose figures are clearly better', () => {
  const [fast, slow] = [from(100), from(200)];
  expect(bestOf(slow, fast, fast)).toEqual(['b', 'c']);
  expect(bestOf(fast, fast)).toBeUndefined();
  // The ranges overlap; the difference is too small to matter; there are too few values.
  expect(judge([situation(fast, slow.with(0, 99))])).toMatchObject([{ judgment: undefined, isOpen: true }]);
  expect(judge([situation(fast, from(110))])).toMatchObject([{ judgment: undefined, isOpen: false }]);
  expect(bestOf(from(100, minSeeds - 1), from(200, minSeeds - 1))).toBeUndefined();
  expect(bestOf(from(100, minSeeds), from(200, minSeeds))).toEqual(['a']);
});

test.each([minSeeds, 10])('with %i noisy seeds, identical systems rarely get a winner in any of 20 cases', (length) => {
  const random = seededRandom(length);
  const noise = () => Array.from({ length }, () => 1000 * random());
  const reports = from(0, 200).map(() => judge(from(0, 20).map(() => situation(noise(), noise(), noise()))));
  expect(reports.filter((cases) => cases.some(({ judgment }) => judgment)).length).toBeLessThanOrEqual(4);
});

test.each([
  ['raft', 'Multi-Paxos or ZAB'],
  ['multi-paxos', 'Raft or ZAB'],
  ['zab', 'Raft or Multi-Paxos'],
])('a handicap of %s changes the recommendation', (handicapped, best) => {
  const failovers = storedComparison.failovers.map((row) => {
    const addedMs = row.protocol === handicapped && row.loss === 'killed' ? 500 : 0;
    return { ...row, gapsMs: from(10 + addedMs) };
  });
  const sentence = choiceSentence({ measured: undefined, exact: { ...storedComparison, failovers } });
  expect(sentence).toContain(`the best are ${best} (the leader is killed)`);
});
