import type { Incarnation, IncarnationHistory, MemberId } from '@quorate/interface';
import type { KnownIncarnations } from '@quorate/runtime';

/**
 * How one history of a member's incarnations relates to another history of the same member. `parted` means that two copies of the
 * member's data directory each took part in commits that the other lacks. `forked` means that each history has incarnations that
 * the other lacks, and nothing shows which copy is stale.
 */
export type Relation = 'same' | 'ahead' | 'behind' | 'parted' | 'forked';

/**
 * Ranks what a data directory is missing if it lacks an incarnation. If two copies were both used, the one that is missing more
 * is the stale one.
 */
const losses = {
  nothing: 0,
  /**
   * It lacks only the running incarnation, which has not taken part in a commit yet. Each copy has such an incarnation of its
   * own.
   */
  current: 1,
  /** It lacks an incarnation that connected to other members, and so may have voted or made promises. */
  start: 2,
  /** It lacks an incarnation that took part in commits. */
  decisions: 3,
} as const;

/**
 * Compares two histories of the same member. As long as only one copy of the member's data directory is used, one history always
 * extends the other. `current` is the id of the member's running incarnation, if one of the histories comes from the member
 * itself.
 */
export function compareHistories(mine: IncarnationHistory, theirs: IncarnationHistory, current?: Incarnation['id']): Relation {
  const more = mine.lives.filter((entry) => lacks(theirs, entry));
  const less = theirs.lives.filter((entry) => lacks(mine, entry));
  const lead = lossOf(more, current) - lossOf(less, current);
  if (lead !== 0) return lead > 0 ? 'ahead' : 'behind';
  if (more.some(hasWorked)) return 'parted';
  // Both copies were used, but neither took part in a commit. A copy that has an incarnation but not its last batches was made
  // during that incarnation, so it is the stale one.
  if (more.some(({ id }) => knows(theirs, id))) return 'ahead';
  if (less.some(({ id }) => knows(mine, id))) return 'behind';
  return more.length === 0 ? 'same' : 'forked';
}

function lossOf(lives: readonly Incarnation[], current: Incarnation['id'] | undefined): number {
  if (lives.length === 0) return losses.nothing;
  if (lives.some(hasWorked)) return losses.decisions;
  return lives.every(({ id }) => id === current) ? losses.current : losses.start;
}

function hasWorked({ worked }: Incarnation): boolean {
  return worked;
}

function knows({ lives }: IncarnationHistory, id: Incarnation['id']): boolean {
  return lives.some((entry) => entry.id === id);
}

/**
 * True if the history lacks this incarnation or its last batches. Incarnations from before the start of the history do not count.
 */
function lacks({ since, lives }: IncarnationHistory, { incarnation, id, held }: Incarnation): boolean {
  const known = lives.find((entry) => entry.id === id);
  return known === undefined ? incarnation >= since : known.held < held;
}

/**
 * Returns the incarnations of `older` that `newer` lacks entirely or in part. The running incarnation is left out, because
 * `newer` may simply have recorded its progress earlier.
 */
export function missingIncarnations(older: IncarnationHistory, newer: IncarnationHistory): readonly Incarnation[] {
  const current = newer.lives.at(-1)?.id;
  return older.lives.filter((entry) => entry.id !== current && lacks(newer, entry));
}

/** The incarnation histories and the leader that a member reports in the handshake. */
export type IncarnationReport = Omit<KnownIncarnations, 'kind'>;

/**
 * The reports of the two members in a handshake, as seen by `self`. Each member's own history ends with its running incarnation.
 */
export interface HandshakeReports {
  readonly self: MemberId;
  readonly peer: MemberId;
  readonly mine: IncarnationReport;
  readonly theirs: IncarnationReport;
}

/**
 * What this member does after a handshake. With `join`, its core may use the link. With `stale`, it stops because its data
 * directory is stale. With `split`, it stops because the others have continued without entries that it holds. With `wait`, it
 * keeps the link unused until the peer stops or an operator intervenes.
 */
export interface Verdict {
  readonly action: 'join' | 'stale' | 'split' | 'wait';
  /** The member whose data directory is or was stale. */
  readonly member: MemberId;
  /** True if two copies of that directory took part in commits, and it is not yet decided which history survives. */
  readonly isParted: boolean;
}

/**
 * Decides what this member does after a handshake. The peer runs the same function on the same reports, so the two verdicts are
 * consistent.
 */
export function judge(reports: HandshakeReports): Verdict {
  const { self, peer, mine, theirs } = reports;
  let verdict: Verdict = { action: 'join', member: 0, isParted: false };
  for (const history of mine.known) {
    const { member } = history;
    const other = theirs.known.find((found) => found.member === member);
    const relation = other === undefined ? 'same' : compareHistories(history, other, runningIncarnationOf(reports, member));
    // After a fork, each copy lacks incarnations in which the member may have voted. So each copy is refused by the members that
    // know the other.
    const isForked = relation === 'forked';
    if (member === self && (relation === 'behind' || isForked)) return { action: 'stale', member, isParted: false };
    if (member === peer && (relation === 'ahead' || isForked)) verdict = { action: 'wait', member, isParted: false };
    if (relation !== 'parted') continue;
    const action = judgeSplit(reports, member);
    if (action === 'split') return { action, member, isParted: true };
    if (action === 'wait') verdict = { action, member, isParted: true };
  }
  return verdict;
}

/** Returns the id of a member's running incarnation, which is known only for the two members of the handshake. */
function runningIncarnationOf({ self, peer, mine, theirs }: HandshakeReports, member: MemberId): Incarnation['id'] | undefined {
  const ownReport = member === self ? mine : member === peer ? theirs : undefined;
  return ownReport?.known.find((history) => history.member === member)?.lives.at(-1)?.id;
}

/**
 * Decides which of two members with diverged histories stops. A member with a leader is part of a majority and ranks highest,
 * followed by one that has had a leader since it started; the lower rank stops. Members with the same leader have converged on
 * one history by now. If each has a different leader, both wait, because one of them is about to learn that it has lost its
 * majority.
 */
function judgeSplit({ self, peer, mine, theirs }: HandshakeReports, member: MemberId): Verdict['action'] {
  const isShared = mine.leader !== 0 && mine.leader === theirs.leader && mine.round === theirs.round;
  if (isShared && member !== self && member !== peer) return 'join';
  const lead = rank(theirs, peer) - rank(mine, self);
  const yields = member === self ? lead >= 0 && rank(theirs, peer) > 0 : lead > 0;
  return yields ? 'split' : 'wait';
}

function rank({ known, leader }: IncarnationReport, member: MemberId): number {
  if (leader !== 0) return 2;
  return known.find((history) => history.member === member)?.lives.at(-1)?.worked === true ? 1 : 0;
}
