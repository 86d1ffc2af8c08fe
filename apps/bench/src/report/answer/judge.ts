import { median } from '../../measure/statistics/median.ts';
import { judgeSeeds } from '../../measure/statistics/multiple-tests.ts';
import { unpairedRatio } from '../../measure/statistics/unpaired-ratio.ts';
import { duration, listed } from '../format.ts';

/** A figure by which systems are compared. */
export interface Measure {
  /** The start of a sentence that lists the figures, such as `The longest pause is`. */
  readonly subject: string;
  readonly text: (value: number) => string;
  /** True if the first value is better than the second by enough to matter. */
  readonly isBetter: (a: number, b: number) => boolean;
  /** True if the figure does not depend on the seed, so that one value is enough. */
  readonly isExact?: boolean;
}

/** A system with one value for each seed. */
export interface Contender {
  readonly name: string;
  readonly slot: number;
  readonly values: readonly number[];
}

/** A situation, and the figures by which systems are compared in it. The first figure that differs decides. */
export interface Situation {
  readonly need: string;
  readonly figures: readonly { readonly measure: Measure; readonly contenders: readonly Contender[] }[];
}

/** The systems that no other beats, the others, and a sentence with the figures of all. */
export interface Judgment {
  readonly best: readonly Contender[];
  readonly behind: readonly Contender[];
  readonly reason: string;
}

/** Without a judgment, no difference was found. `isOpen` then says that the medians differ, but perhaps by chance. */
export interface Outcome {
  readonly judgment: Judgment | undefined;
  readonly isOpen: boolean;
}

/** The fewest seeds that can decide a single comparison. */
export const minSeeds = 5;

/** A time in milliseconds. It must differ by a tenth, and by `leastMs`. */
export function shorter(subject: string, leastMs: number): Measure {
  return { subject, text: duration, isBetter: (a, b) => b - a >= Math.max(leastMs, 0.1 * b) };
}

/**
 * Judges all situations of a report together. One system beats another if their medians differ by enough to matter, and Mann and Whitney's
 * test finds a difference after the correction for all comparisons.
 */
export function judge<Given extends Situation>(situations: readonly Given[]): readonly (Given & Outcome)[] {
  const pairs = situations.flatMap(({ figures }) => figures.flatMap(pairsOf));
  const verdicts = judgeSeeds(pairs.filter(({ figure }) => figure.measure.isExact !== true));
  return situations.map((situation) => {
    const apart = pairs.filter(({ figure, worse }) => worse !== undefined && situation.figures.includes(figure));
    const proven = apart.filter((pair) => (verdicts.get(pair) ?? 'different') === 'different');
    const figure = proven[0]?.figure;
    if (figure === undefined) return { ...situation, judgment: undefined, isOpen: apart.length > 0 };
    const behind = figure.contenders.filter((one) => proven.some(({ worse }) => worse === one));
    const best = figure.contenders.filter((one) => !behind.includes(one));
    return { ...situation, judgment: { best, behind, reason: reasonOf(figure.measure, [...best, ...behind]) }, isOpen: false };
  });
}

type Figure = Situation['figures'][number];
type Pair = ReturnType<typeof unpairedRatio> & { readonly figure: Figure; readonly worse: Contender | undefined };

function pairsOf(figure: Figure): readonly Pair[] {
  const { measure, contenders } = figure;
  const beats = (a: readonly number[], b: readonly number[]): boolean => measure.isBetter(median(a), median(b));
  return contenders.flatMap((a, i) =>
    contenders.slice(i + 1).flatMap((b) => {
      // A pair is no test if even the halves of its pooled values are alike. That rule does not look at which system has which value, so
      // it keeps the error rate (Tarone, 1990).
      const low = [...a.values, ...b.values].toSorted((x, y) => x - y);
      const high = low.splice(a.values.length);
      if (!beats(low, high) && !beats(high, low)) return [];
      const worse = beats(a.values, b.values) ? b : beats(b.values, a.values) ? a : undefined;
      return [{ figure, worse, ...unpairedRatio(a.values, b.values) }];
    }),
  );
}

function reasonOf({ subject, text }: Measure, ordered: readonly Contender[]): string {
  const texts = ordered.map(({ values }) => text(median(values)));
  const namesWith = (figure: string): string => listed(ordered.filter((_, i) => texts[i] === figure).map(({ name }) => name));
  return `${subject} ${[...new Set(texts)].map((figure) => `${figure} with ${namesWith(figure)}`).join(', ')}.`;
}
