import { median } from '../../measure/statistics/median.ts';
import { judgeSeeds, virtualRate } from '../../measure/statistics/multiple-tests.ts';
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

/** A situation, and the figures by which systems are compared in it, the most important first. */
export interface Situation {
  readonly need: string;
  readonly figures: readonly { readonly measure: Measure; readonly contenders: readonly Contender[] }[];
}

/** One system beats another, in this figure. */
export interface Defeat {
  readonly winner: string;
  readonly loser: string;
  readonly measure: Measure;
}

/** The defeats in a situation, the systems without and with one, and sentences with the figures of all. */
export interface Judgment {
  readonly defeats: readonly Defeat[];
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
 * Judges all situations of a report together. Every pair of systems is judged by its own figures alone. One beats the other if their
 * medians differ by enough to matter, and Mann and Whitney's test finds a difference. The first figure that passes the test chooses the
 * winner. The other comparisons enter only through the correction for their number, which can withhold a verdict, but not turn it.
 */
export function judge<Given extends Situation>(situations: readonly Given[]): readonly (Given & Outcome)[] {
  const tests = situations.map(({ figures }) => figures.flatMap(testsOf));
  const verdicts = judgeSeeds(tests.flat().filter(({ measure }) => measure.isExact !== true));
  return situations.map((situation, i) => {
    const gaps = (tests[i] ?? []).flatMap((test) => (test.gap ? [{ ...test.gap, test }] : []));
    const passing = gaps.filter(({ test }) => test.measure.isExact === true || test.p <= virtualRate);
    const proven = passing.filter(
      (gap) =>
        (verdicts.get(gap.test) ?? 'different') === 'different' &&
        passing.find((first) => isSamePair(first, gap))?.winner === gap.winner,
    );
    const defeats = proven
      .filter((gap) => proven.find((first) => isSamePair(first, gap)) === gap)
      .map(({ winner, loser, test }) => ({ winner, loser, measure: test.measure }));
    if (defeats.length === 0) return { ...situation, judgment: undefined, isOpen: gaps.length > 0 };
    return { ...situation, judgment: judgmentOf(situation, defeats, gaps), isOpen: false };
  });
}

type Gap = Pick<Defeat, 'winner' | 'loser'>;
/** `gap` is present if the medians differ by enough to matter. */
type Test = ReturnType<typeof unpairedRatio> & { readonly measure: Measure; readonly gap: Gap | undefined };

function isSamePair(a: Gap, b: Gap): boolean {
  return (a.winner === b.winner && a.loser === b.loser) || (a.winner === b.loser && a.loser === b.winner);
}

function testsOf({ measure, contenders }: Situation['figures'][number]): readonly Test[] {
  const beats = (a: readonly number[], b: readonly number[]): boolean => measure.isBetter(median(a), median(b));
  const gapOf = (a: Contender, b: Contender): Gap | undefined =>
    beats(a.values, b.values) ? { winner: a.name, loser: b.name } : undefined;
  return contenders.flatMap((a, i) =>
    contenders.slice(i + 1).flatMap((b) => {
      // A pair is no test if even the halves of its pooled values are alike. That rule does not look at which system has which value, so
      // it keeps the error rate (Tarone, 1990).
      const pooled = [...a.values, ...b.values].toSorted((x, y) => x - y);
      const canDiffer = [a, b].some(({ values: { length } }) => {
        const [low, high] = [pooled.slice(0, length), pooled.slice(length)];
        return beats(low, high) || beats(high, low);
      });
      return canDiffer ? [{ measure, gap: gapOf(a, b) ?? gapOf(b, a), ...unpairedRatio(a.values, b.values) }] : [];
    }),
  );
}

function judgmentOf({ figures }: Situation, defeats: readonly Defeat[], gaps: readonly Gap[]): Judgment {
  const isBeaten = ({ name }: Contender): boolean => defeats.some(({ loser }) => loser === name);
  const all = [...new Map(figures.flatMap(({ contenders }) => contenders.map((one) => [one.name, one]))).values()];
  const best = all.filter((one) => !isBeaten(one));
  const sentences = figures
    .filter(({ measure }) => defeats.some((defeat) => defeat.measure === measure))
    .map(({ measure, contenders }) =>
      reasonOf(
        measure,
        contenders.toSorted((a, b) => Number(isBeaten(a)) - Number(isBeaten(b))),
      ),
    );
  const doubtful = best.flatMap(({ name }) =>
    gaps.some((gap) => gap.loser === name && !defeats.some((defeat) => isSamePair(defeat, gap))) ? [name] : [],
  );
  if (doubtful.length > 0) sentences.push(`(With more seeds, ${listed(doubtful)} may be beaten too.)`);
  return { defeats, best, behind: all.filter(isBeaten), reason: sentences.join(' ') };
}

function reasonOf({ subject, text }: Measure, ordered: readonly Contender[]): string {
  const texts = ordered.map(({ values }) => text(median(values)));
  const namesWith = (figure: string): string => listed(ordered.filter((_, i) => texts[i] === figure).map(({ name }) => name));
  return `${subject} ${[...new Set(texts)].map((figure) => `${figure} with ${namesWith(figure)}`).join('; ')}.`;
}
