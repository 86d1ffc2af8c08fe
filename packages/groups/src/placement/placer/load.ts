/** What the placer levels. */
export type Measure = 'replicas' | 'leaders';

/** What a node holds: in total, and of each space. */
export interface Load extends Record<Measure, number> {
  readonly spaces: Map<number, Record<Measure, number>>;
}

/** Which counts a step must level: those of the group's space, or the totals. */
export type Scope = 'space' | 'total';

/** Nodes whose counts differ by no more than this share are balanced, so that groups do not move whenever some are created or dropped. */
const tolerance = 0.04;

/** Exceeds any difference between the totals of two nodes. */
const spaceWeight = 2 ** 20;

export function addLoad(load: Load, space: number | undefined, measure: Measure, amount: number): void {
  load[measure] += amount;
  if (space === undefined) return;
  const share = load.spaces.get(space) ?? { replicas: 0, leaders: 0 };
  share[measure] += amount;
  load.spaces.set(space, share);
}

/** Returns a node's count of one space, or its total if `space` is undefined. */
export function countOf(load: Load, space: number | undefined, measure: Measure): number {
  return space === undefined ? load[measure] : (load.spaces.get(space)?.[measure] ?? 0);
}

/** Orders the nodes for a group: by what they hold of its space, and then by their totals. */
export function weightOf(load: Load, space: number | undefined, measure: Measure): number {
  return (space === undefined ? 0 : spaceWeight * countOf(load, space, measure)) + load[measure];
}

export function isUneven(more: number, fewer: number): boolean {
  return more - fewer > Math.max(1, more * tolerance);
}

/**
 * True if a group's step from one node to another levels them. It lowers the sum of the squared counts of its space, or it lowers that of
 * the totals and does not raise the former. So such steps end, and none undoes another.
 */
export function levels(from: Load, to: Load, space: number | undefined, measure: Measure, scope: Scope): boolean {
  const [more, fewer] = [countOf(from, space, measure), countOf(to, space, measure)];
  return scope === 'space' ? isUneven(more, fewer) : more > fewer && isUneven(from[measure], to[measure]);
}
