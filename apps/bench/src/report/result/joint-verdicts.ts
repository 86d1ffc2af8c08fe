import { judgeTogether } from '../../measure/statistics/multiple-tests.ts';
import { minRounds, pairedTest, pairsOf } from '../../measure/statistics/paired-ratio.ts';
import { rankInOrder } from '../../measure/statistics/ranking.ts';
import type { BenchResult } from './bench-result.ts';
import type { Group, RankedCell, Ratio } from './group.ts';

/**
 * Corrects a result's verdicts and rankings for the number of its comparisons. A stored verdict holds for its ratio alone, so among
 * the dozens of a run, some would call identical systems different.
 */
export function withJointVerdicts(result: BenchResult): BenchResult {
  const repeatsOf = (id: string) => result.cells.find((cell) => cell.id === id)?.repeats ?? [];
  const tests = result.groups.flatMap(({ ratios, rankedBy }) =>
    ratios
      .filter(({ verdict, pairs }) => verdict !== 'not-ranked' && pairs >= minRounds)
      .map((ratio) => {
        const pairs = pairsOf(ratio.metric, repeatsOf(ratio.of), repeatsOf(ratio.to));
        return { ratio, isMain: ratio.metric === rankedBy, ...pairedTest(pairs) };
      }),
  );
  const verdicts = new Map<Ratio, Ratio['verdict']>();
  for (const [{ ratio }, judgement] of judgeTogether(tests))
    if (judgement !== 'too-few-rounds') verdicts.set(ratio, judgement === 'different' ? ratio.verdict : judgement);
  const groups = result.groups.map((group) =>
    rankedAgain({ ...group, ratios: group.ratios.map((ratio) => ({ ...ratio, verdict: verdicts.get(ratio) ?? 'not-ranked' })) }),
  );
  return { ...result, groups };
}

function rankedAgain(group: Group): Group {
  const { ratios, rankedBy, byPart } = group;
  const again = (ranking: readonly RankedCell[]): readonly RankedCell[] => {
    const ids = ranking.map(({ cell }) => cell);
    const own = ratios.filter(({ metric, of, to }) => metric === rankedBy && ids.includes(of) && ids.includes(to));
    // A cell with too few rounds for any verdict has no rank, and leaves the others theirs.
    const isJudged = (id: string): boolean =>
      own.some(({ of, to, verdict }) => verdict !== 'not-ranked' && [of, to].includes(id));
    return rankInOrder(ids.length === 1 ? ids : ids.filter(isJudged), rankedBy, own);
  };
  return {
    ...group,
    ranking: again(group.ranking),
    ...(byPart && { byPart: byPart.map((one) => ({ ...one, ranking: again(one.ranking) })) }),
  };
}
