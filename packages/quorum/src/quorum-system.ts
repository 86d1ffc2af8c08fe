import { majorityOf } from './majority.ts';

/**
 * Defines which sets of voters are quorums. A set is a quorum if, for every half, it contains at least `size` of that half's
 * `voters`. A joint configuration (Raft thesis §4.3) has two halves, and any other has one. Immutable.
 */
export interface QuorumSystem {
  /** One half normally, and two during a joint membership change. */
  readonly halves: readonly QuorumHalf[];
}

/**
 * A set of voters, each listed once, of which any `size` form a quorum. There is never a quorum if `voters` is empty or `size` is
 * 0.
 */
export interface QuorumHalf {
  readonly voters: readonly number[];
  readonly size: number;
}

/** Creates the majority quorums of `voters`. With `next`, it creates joint quorums, which need a majority of both sets. */
export function majorities(voters: readonly number[], next?: readonly number[]): QuorumSystem {
  const halves = [{ voters, size: majorityOf(voters.length) }];
  if (next !== undefined) halves.push({ voters: next, size: majorityOf(next.length) });
  return { halves };
}

/** Creates quorums of a given size, for Flexible Paxos. Check the sizes of the two phases with {@link alwaysIntersect}. */
export function quorumsOfSize(voters: readonly number[], size: number): QuorumSystem {
  return { halves: [{ voters, size }] };
}

/**
 * True if, among `members` acceptors, every phase-1 quorum of `q1Size` intersects every phase-2 quorum of `q2Size`. Flexible
 * Paxos is safe only then.
 */
export function alwaysIntersect(members: number, q1Size: number, q2Size: number): boolean {
  return q1Size >= 1 && q2Size >= 1 && q1Size <= members && q2Size <= members && q1Size + q2Size > members;
}

/** True if the voters for which `has` returns true form a quorum. */
export function isQuorum(system: QuorumSystem, has: (voter: number) => boolean): boolean {
  for (const { voters, size } of system.halves) {
    let count = 0;
    for (const voter of voters) if (has(voter)) count++;
    if (size < 1 || count < size) return false;
  }
  return system.halves.length > 0;
}

/** True if `voter` belongs to any half of the quorum system. */
export function isVoter(system: QuorumSystem, voter: number): boolean {
  return system.halves.some(({ voters }) => voters.includes(voter));
}
