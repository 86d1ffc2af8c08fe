import { describe, expect, test } from 'vitest';
import { medianInterval } from '../../src/measure/statistics/median-interval.ts';
import { typicalRatio } from '../../src/measure/statistics/paired-ratio.ts';
import { seededRandom } from '../../src/measure/statistics/random.ts';
import { unpairedRatio } from '../../src/measure/statistics/unpaired-ratio.ts';
import { speedSentence } from '../../src/report/answer/speed.ts';
import { matchCells, measuredChanges } from '../../src/report/changes/measured-changes.ts';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import type { Estimate } from '../../src/report/result/cell.ts';
import { withJointVerdicts } from '../../src/report/result/joint-verdicts.ts';
import { resampledResult } from '../fixtures/resampled-result.ts';

const shareOf = (runs: number, holds: () => boolean): number => Array.from({ length: runs }, holds).filter(Boolean).length / runs;
const sentenceOf = (measured: BenchResult): string => speedSentence({ measured, exact: undefined }) ?? '';
const workloads = ['put', 'lock'];

describe('with resampled rounds of a shared machine', () => {
  test.each([
    [2, 6, ['put']],
    [2, 12, workloads],
    [3, 12, workloads],
  ])('%i identical systems differ anywhere in at most 1 of 20 reports of %i rounds', (count, rounds, loads) => {
    const random = seededRandom(1);
    const speeds = Object.fromEntries(['a', 'b', 'c'].slice(0, count).map((name) => [name, 1]));
    const share = shareOf(500, () => {
      const result = withJointVerdicts(resampledResult({ speeds, rounds, workloads: loads, random }));
      const differs = result.groups.some(({ ratios }) => ratios.some(({ verdict }) => ['higher', 'lower'].includes(verdict)));
      return differs || !/no difference|have not resolved/u.test(sentenceOf(result));
    });
    expect(share).toBeLessThanOrEqual(0.05);
  });

  const sliced = { rounds: 16, workloads, startFactor: 1.18 };
  const placesOf = (result: BenchResult) =>
    withJointVerdicts(result).groups.map(({ ranking }) => ranking.map(({ place }) => place).join());

  test('identical systems whose single starts differ share the first rank in 19 of 20 short reports', () => {
    const options = { ...sliced, speeds: { a: 1, b: 1, c: 1 }, random: seededRandom(1) };
    expect(shareOf(300, () => placesOf(resampledResult(options)).some((places) => places !== '1,1,1'))).toBeLessThanOrEqual(0.05);
  });

  test('a short report ranks a system of half the speed last', () => {
    const options = { ...sliced, speeds: { a: 1, b: 1, c: 0.5 }, random: seededRandom(1) };
    expect(shareOf(40, () => /^1,1,[23]$/u.test(placesOf(resampledResult(options))[0] ?? ''))).toBeGreaterThan(0.9);
  });

  test('the summary of a default run names a system that is 10 % slower', () => {
    const options = { speeds: { a: 1, b: 1, c: 0.9 }, rounds: 45, workloads, random: seededRandom(1) };
    const isNamed = (): boolean => /c completes \S+\s% fewer/u.test(sentenceOf(withJointVerdicts(resampledResult(options))));
    expect(shareOf(40, isNamed)).toBeGreaterThan(0.9);
  });
});

test('two runs of the same systems on a steady machine differ in at most 1 of 20 reports', () => {
  const random = seededRandom(1);
  const run = (): BenchResult => resampledResult({ speeds: { a: 1, b: 1 }, rounds: 10, random, measure: () => 1 + random() });
  const differs = (): boolean =>
    measuredChanges(matchCells(run(), run()).matches).sentences.join().includes('than in the baseline');
  expect(shareOf(500, differs)).toBeLessThanOrEqual(0.05);
});

describe.each([6, 7, 9, 12, 17])('an interval of %i skewed rounds covers the true value in 95 of 100 runs', (rounds) => {
  test.each<[string, (draw: () => number[]) => Estimate]>([
    ['of a median', (draw) => medianInterval(draw())],
    ['of paired ratios', (draw) => typicalRatio(draw().map((value) => value / (draw()[0] ?? Number.NaN)))],
    ['of two runs', (draw) => unpairedRatio(draw(), draw().slice(1))],
  ])('%s', (_name, estimate) => {
    const random = seededRandom(rounds);
    // Exponential, with a median of 1.
    const draw = (): number[] => Array.from({ length: rounds }, () => -Math.log2(1 - random()));
    const covers = (): boolean => {
      const { low, high } = estimate(draw);
      return low <= 1 && high >= 1;
    };
    // 1000 runs give the share to within 0.014.
    expect(shareOf(1000, covers)).toBeGreaterThan(0.936);
  });
});
