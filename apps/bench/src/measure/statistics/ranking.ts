import type { RankedCell, Ratio, RatioMetric } from '../../report/result/group.ts';

/** Cells to rank by one metric, with the ratios between them. */
export interface Contest {
  /** Cells that may be ranked, with the figure that orders them. */
  readonly cells: readonly { readonly id: string; readonly figure: number }[];
  readonly metric: RatioMetric;
  readonly ratios: readonly Ratio[];
}

/** Ranks cells, best first. The figures only order the cells that share a rank. */
export function rank({ cells, metric, ratios }: Contest): readonly RankedCell[] {
  const better = metric === 'operationsPerSecond' ? -1 : 1;
  const ordered = [...cells].sort((a, b) => better * (a.figure - b.figure));
  return rankInOrder(
    ordered.map(({ id }) => id),
    metric,
    ratios,
  );
}

/**
 * Ranks cells, and keeps the given order within a rank. A cell's rank is one more than the number of cells that beat it, directly or
 * through others. So a cell is always behind one that beats it, even if a third cell differs from neither.
 */
export function rankInOrder(ids: readonly string[], metric: RatioMetric, ratios: readonly Ratio[]): readonly RankedCell[] {
  const [better, worse] = metric === 'operationsPerSecond' ? ['higher', 'lower'] : ['lower', 'higher'];
  const own = ratios.filter((ratio) => ratio.metric === metric && ids.includes(ratio.of) && ids.includes(ratio.to));
  const winnersOver = (id: string): string[] =>
    own.flatMap(({ of, to, verdict }) => (to === id && verdict === better ? [of] : of === id && verdict === worse ? [to] : []));
  const placeOf = (id: string): number => {
    const reached = new Set([id]);
    for (const one of reached) for (const winner of winnersOver(one)) reached.add(winner);
    return reached.size;
  };
  return ids.map((cell) => ({ cell, place: placeOf(cell) })).toSorted((a, b) => a.place - b.place);
}
