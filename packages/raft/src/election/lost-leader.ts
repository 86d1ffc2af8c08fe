// Fast failover when the replica reports that the leader is gone. All followers learn of that at the same moment, so randomized
// timeouts would only add delay. Instead they all start a pre-vote at once, and each withdraws if it sees a better candidate.
// Nothing in this file affects safety.
import type { MemberId } from '@quorate/interface';
import { isQuorum } from '@quorate/quorum';
import { becomeFollower, onPreVote } from './election.ts';
import type { PreVote } from '../messages.ts';
import type { RaftState } from '../state.ts';

/**
 * Called when the failure detector suspects a peer. If it is our leader, we stop ignoring other candidates and campaign within
 * one election timeout. A wrong suspicion cannot affect safety.
 */
export function onSuspect(state: RaftState, peer: MemberId): void {
  if (state.role !== 'follower' || peer !== state.leader) return;
  state.leaderContactAt = Number.NEGATIVE_INFINITY;
  campaignWithin(state, state.random() * state.options.electionTimeoutMs);
}

/**
 * Called when the replica reports the leader as lost. This member campaigns at the end of the turn, unless it grants a pre-vote
 * that another member has already requested.
 */
export function onLeaderLost(state: RaftState, leader: MemberId): void {
  const { preVote, voteStickiness, electionTimeoutMs } = state.options;
  // Without pre-vote and vote stickiness, a single broken link would be enough to depose a healthy leader.
  if (!preVote || !voteStickiness || state.role !== 'follower' || leader !== state.leader || state.leaderLost) return;
  state.leaderLost = true;
  state.leaderContactAt = Number.NEGATIVE_INFINITY;
  campaignWithin(state, 0);
  for (const peer of state.peers) {
    const asked = peer.earlyPreVote;
    peer.earlyPreVote = undefined;
    if (asked !== undefined && peer.link !== 0 && state.now - asked.at < electionTimeoutMs)
      onPreVote(state, peer.id, asked.message);
  }
}

/** Called when the leader says that it has stepped down. */
export function onLeaderResigned(state: RaftState, leader: MemberId): void {
  state.resignedTerm = state.currentTerm;
  // The suspicion shortens the timer even under options that rule out fast failover.
  onSuspect(state, leader);
  onLeaderLost(state, leader);
}

/**
 * Saves a pre-vote request that was ignored because we still hear the leader. Its sender may just have noticed the leader's
 * failure first, so we answer it if we lose the leader too.
 */
export function savePreVote(state: RaftState, message: PreVote): void {
  const peer = state.peerById.get(message.candidate);
  if (peer !== undefined) peer.earlyPreVote = { message, at: state.now };
}

/**
 * Called after granting a pre-vote: withdraws or postpones our own candidacy. If two pre-candidates have equal logs, the one with
 * the lower id withdraws.
 */
export function maybeWithdraw(state: RaftState, { candidate, lastLogIndex, lastLogTerm }: PreVote): void {
  const { role, log, options } = state;
  if (!state.leaderLost || !state.isVoter || role === 'candidate') return;
  if (role === 'pre-candidate') {
    if (lastLogIndex === log.lastIndex && lastLogTerm === log.lastEpoch && candidate < state.self) return;
    becomeFollower(state, state.currentTerm, 0);
  }
  // Wait only briefly, because the other candidate may not reach a quorum.
  state.electionDeadline = state.now + options.heartbeatMs * (1 + state.random());
}

/**
 * Retries the election soon if only disconnected members could still complete a quorum. The vote is then split, and waiting for a
 * full timeout would gain nothing.
 */
export function maybeRetrySplitVote(state: RaftState): void {
  const { leaderLost, tally, self, links } = state;
  if (!leaderLost || tally === undefined || tally.no.size === 0) return;
  if (isQuorum(state.quorum, (id) => id === self || tally.yes.has(id) || (links.has(id) && !tally.no.has(id)))) return;
  campaignWithin(state, state.random() * state.options.heartbeatMs);
}

function campaignWithin(state: RaftState, delayMs: number): void {
  if (state.isVoter) state.electionDeadline = Math.min(state.electionDeadline, state.now + delayMs);
}
