// A ratio is taken round by round, so it can differ from the quotient of the figures that stand beside it. A reader who divides them
// must not be left to wonder.
import { cellText, prose } from './document.ts';
import type { Block, Table } from './document.ts';
import { ratioText } from './format.ts';
import type { Cell } from './result/cell.ts';
import type { RatioMetric } from './result/group.ts';

const shownFigures: Readonly<Record<RatioMetric, (cell: Cell) => number>> = {
  operationsPerSecond: ({ operationsPerSecond }) => operationsPerSecond.median,
  p50Ms: ({ latency }) => latency.p50Ms,
  p99Ms: ({ latency }) => latency.p99Ms,
  memberCpuSeconds: ({ cost }) => cost?.memberCpuSeconds ?? Number.NaN,
};

/** Divides the figures that a report shows for two cells. */
export function quotientOf(metric: RatioMetric, of: Cell, to: Cell): number {
  return shownFigures[metric](of) / shownFigures[metric](to);
}

/** True if a ratio equals the quotient of the figures, apart from their rounding. */
export function agrees(ratio: number, quotient: number): boolean {
  return !(Math.abs(ratio / quotient - 1) > 0.015) || ratioText(ratio) === ratioText(quotient);
}

/** Marks a ratio that the figures beside it do not give. */
export const quotientMark = '†';

/** Says why a ratio need not be the quotient of two figures. */
export const whyNoQuotient =
  'A ratio compares the two measurements of each round, which cancels changes in the machine’s speed. It can therefore differ from the quotient of the figures beside it, and is the better estimate.';

/** Returns a table, followed by the explanation if one of its ratios is marked. */
export function withQuotientNote(table: Table): readonly Block[] {
  const isMarked = table.rows.some(({ cells }) => cellText(cells.at(-1) ?? '').includes(quotientMark));
  return isMarked ? [table, prose(`${quotientMark} ${whyNoQuotient}`)] : [table];
}
