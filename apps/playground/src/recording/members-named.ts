/** The ways in which the simulator's invariants name one member, and two. Incarnations are written as 2/1. */
const patterns = [/\b(?:member|leader) (\d+)/gu, /\b(?:members|two leaders[,:]) (\d+)(?:\/\d+)? and (\d+)/gu];

/** Returns the ids of the members that the text of a violation names, in ascending order. */
export function membersNamedIn(text: string): readonly number[] {
  const ids = patterns.flatMap((pattern) => [...text.matchAll(pattern)].flatMap((match) => match.slice(1).map(Number)));
  return [...new Set(ids)].toSorted((a, b) => a - b);
}
