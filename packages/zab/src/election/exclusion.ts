// Fast Leader Election passes the best vote on from member to member, even if its candidate reaches no quorum. In ZooKeeper such a
// candidate wins every round, and so stalls a majority that is fully connected. Here the next round excludes it. Nothing in this
// file affects safety, because discovery checks that the leader has the latest history of its quorum.
import type { MemberId } from '@quorate/interface';
import type { Notification } from '../messages.ts';
import type { ZabState } from '../state.ts';

/**
 * For how many election timeouts a round with exclusions may stay undecided. It may never end, because older releases ignore
 * exclusions, and the only member that can lead may have been excluded for a passing fault.
 */
const exclusionTimeouts = 2;

/** Called before this member stops leading or following. Returns the candidates that the next round excludes. */
export function endAttempt(state: ZabState): readonly MemberId[] {
  const { election, options, now } = state;
  const { winner } = election;
  if (state.phase === 'broadcast') election.isRetry = false;
  // With fewer than three voters, a quorum has no outsider.
  if (state.phase === 'broadcast' || winner === 0 || state.active.voters.length < 3) {
    election.winner = 0;
    return [];
  }
  // An attempt also fails if the members decide at slightly different times, so an early failure is not held against the winner.
  if (now - election.wonAt < options.electionTimeoutMs / 2) return election.excluded;
  election.winner = 0;
  const excluded = [...new Set([...election.excluded, winner])];
  if (2 * excluded.length < state.active.voters.length) return excluded;
  // Only a minority can outrank the best member of a connected majority. So a longer list includes that member by mistake.
  // Starting over skips a round, because members that gave up earlier have carried the list into the next one.
  election.round++;
  return [winner];
}

/** Sets the candidates that the current round excludes. */
export function setExclusions({ election, options, now }: ZabState, excluded: readonly MemberId[]): void {
  election.excluded = excluded;
  if (excluded.length > 0) election.isRetry = true;
  election.exclusionDeadline =
    excluded.length === 0 ? Number.POSITIVE_INFINITY : now + exclusionTimeouts * options.electionTimeoutMs;
}

/** True if the notification excludes a candidate that this member does not. */
export function addsExclusions({ election }: ZabState, { excluded }: Notification): boolean {
  return excluded?.ids.some((id) => !election.excluded.includes(id)) === true;
}
