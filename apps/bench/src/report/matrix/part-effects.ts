import { judgeTogether } from '../../measure/statistics/multiple-tests.ts';
import { pairedTest, pairsOf, startMargin, typicalRatio } from '../../measure/statistics/paired-ratio.ts';
import type { Cell, Estimate, PartNames } from '../result/cell.ts';
import type { RatioMetric } from '../result/group.ts';
import { isFlawed } from '../systems.ts';

/** The parts with which the others are compared. */
export const defaultParts: PartNames = { protocol: 'raft', transport: 'tcp', storage: 'file' };
const parts = ['protocol', 'transport', 'storage'] as const;

/** What replacing one default part does. It has one ratio for each metric. */
export interface Effect {
  readonly part: keyof PartNames;
  readonly name: string;
  readonly combinations: number;
  readonly ratios: readonly (Estimate & { readonly rounds: number; readonly isShown: boolean })[];
}

/** Estimates each choice over all pairs of cells that differ only in it, and judges all ratios together. */
export function partEffects(all: readonly Cell[], metrics: readonly RatioMetric[]): readonly Effect[] {
  const cells = all.filter(({ verdict }) => !isFlawed(verdict.reasons));
  const effects = parts.flatMap((part) =>
    [...new Set(cells.map(({ system }) => system[part]))].flatMap((name) => {
      const pairs = cells.flatMap((of) => {
        const to = cells.find(({ system }) =>
          parts.every((one) => system[one] === (one === part ? defaultParts : of.system)[one]),
        );
        return to === undefined || to === of || of.system[part] !== name ? [] : [{ of, to }];
      });
      return pairs.length === 0
        ? []
        : [{ part, name, combinations: pairs.length, ratios: metrics.map((metric) => ratioOver(pairs, metric)) }];
    }),
  );
  const verdicts = judgeTogether(effects.flatMap(({ ratios }) => ratios));
  return effects.map((effect) => ({
    ...effect,
    ratios: effect.ratios.map((ratio) => ({ ...ratio, isShown: verdicts.get(ratio) === 'different' })),
  }));
}

/** Each round that all pairs have gives one ratio: their geometric mean, from which the speeds of the batches cancel out. */
function ratioOver(pairs: readonly Record<'of' | 'to', Cell>[], metric: RatioMetric) {
  const rounds = (pairs[0]?.of.repeats ?? [])
    .map(({ round }) =>
      pairs.flatMap(({ of, to }) =>
        pairsOf(
          metric,
          of.repeats.filter((one) => one.round === round),
          to.repeats,
        ),
      ),
    )
    .filter(({ length }) => length === pairs.length);
  const means = rounds.map((round) => round.reduce((product, { of, to }) => (product * of) / to, 1) ** (1 / pairs.length));
  // Every pair has clusters of its own, so the luck of a start averages out over them too.
  const margin = startMargin(rounds.flat()) ** (1 / Math.sqrt(pairs.length));
  const { median, low, high } = typicalRatio(means);
  const test = pairedTest(
    means.map((of) => ({ of, to: 1 })),
    margin,
  );
  return {
    ...test,
    median,
    low: low / margin,
    high: high * margin,
    rounds: means.length,
    isMain: metric === 'operationsPerSecond',
  };
}
