/** True if what one member sends does not reach another. Members are named by letters, and A leads before the partition. */
export type Cut = (from: string, to: string) => boolean;

/** A network in which some members reach each other and some do not. */
export interface Partition {
  /** Its row in `docs/concepts/protocols.md`. */
  readonly name: string;
  readonly voters: number;
  readonly cut: Cut;
  /** A member that misses the last writes before the partition. */
  readonly behind?: string;
}

export const partitions: readonly Partition[] = [
  { name: 'Quorum loss', voters: 5, cut: only('BA BC BD BE') },
  { name: 'Constrained election', voters: 5, cut: only('BC BD BE'), behind: 'B' },
  { name: 'Chain of three', voters: 3, cut: only('AB BC') },
  { name: 'Chain of five', voters: 5, cut: only('AB BC CD DE') },
  { name: 'Star around the leader', voters: 5, cut: only('AB AC AD AE') },
  { name: 'Star without the leader', voters: 5, cut: only('BC BD BE') },
  { name: 'Leader behind a bridge', voters: 5, cut: only('AB BC BD CD') },
  { name: 'Deaf leader', voters: 3, cut: (_from, to) => to === 'A' },
  { name: 'Mute leader', voters: 3, cut: (from) => from === 'A' },
  { name: 'Deaf follower', voters: 3, cut: (_from, to) => to === 'C' },
  { name: 'Mute follower', voters: 3, cut: (from) => from === 'C' },
];

function only(links: string): Cut {
  return (from, to) => !links.includes(from + to) && !links.includes(to + from);
}
