import type { RankTest } from './rank-distributions.ts';

/** One of the comparisons of a report. The main ones are those that it ranks by. */
export interface FamilyTest extends RankTest {
  readonly isMain: boolean;
}

/** `too-few-rounds` means that no figures could have shown a difference. */
export type Judgement = 'different' | 'no-difference' | 'too-few-rounds';

/**
 * The error rates of a report add up to 4.8 %. The main comparisons of real processes get most of that: just enough for six rounds to
 * decide a single comparison. Virtual time has a share of its own, so that its verdicts do not depend on what is measured afterwards.
 */
const mainRate = 0.032;
const otherRate = 0.008;
export const virtualRate = 0.008;

/**
 * Judges all comparisons of a report together, by Holm's method (1979). However many there are, and however they depend on each
 * other, at most 5 % of reports find any difference that does not exist.
 */
export function judgeTogether<Test extends FamilyTest>(tests: readonly Test[]): ReadonlyMap<Test, Judgement> {
  const family = (isMain: boolean): Test[] => tests.filter((test) => test.isMain === isMain);
  return new Map([...holm(family(true), mainRate), ...holm(family(false), otherRate)]);
}

/** Judges all comparisons of a report in virtual time together. */
export function judgeSeeds<Test extends RankTest>(tests: readonly Test[]): ReadonlyMap<Test, Judgement> {
  return new Map(holm(tests, virtualRate));
}

function holm<Test extends RankTest>(tests: readonly Test[], rate: number): (readonly [Test, Judgement])[] {
  let left = tests.length;
  return tests
    .toSorted((a, b) => a.p - b.p)
    .map((test) => {
      if (test.p > rate / left) return [test, test.lowestP > rate / left ? 'too-few-rounds' : 'no-difference'];
      left--;
      return [test, 'different'];
    });
}

/** Returns the fewest paired rounds that can show a difference in one of so many main comparisons. */
export function roundsNeeded(comparisons: number): number {
  let rounds = 1;
  for (let lowestP = 1; lowestP > mainRate / comparisons; lowestP /= 2) rounds++;
  return rounds;
}
