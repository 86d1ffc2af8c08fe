// Followers whose leader dies learn of it together, so they cannot rely on random timers to choose one candidate. They all ask for
// pre-votes at once, and those that hear of a better candidate stand back. Nothing here matters for safety.
import type { MemberId } from '@quorate/interface';
import { isQuorum } from '@quorate/quorum';
import { becomeFollower, onPreVote } from './election.ts';
import type { PreVote } from './messages.ts';
import type { RaftState } from './state.ts';

/** A failure detector thinks that our leader is gone: we stop protecting it, and campaign early. Terms and votes keep this safe. */
export function onSuspect(state: RaftState, peer: MemberId): void {
  if (state.role !== 'follower' || peer !== state.leader) return;
  state.leaderContactAt = Number.NEGATIVE_INFINITY;
  campaignWithin(state, state.random() * state.options.electionTimeoutMs);
}

/** This member has lost its leader: it campaigns at the end of the turn, unless another member has asked first and deserves the vote. */
export function onLeaderLost(state: RaftState, leader: MemberId): void {
  const { preVote, voteStickiness, electionTimeoutMs } = state.options;
  // Only pre-votes that the leader's followers refuse keep one broken link from deposing the leader.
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

/** Keeps a pre-vote that came while this member still heard its leader: its sender may only have been the first to notice. */
export function keepPreVote(state: RaftState, message: PreVote): void {
  const peer = state.peerById.get(message.candidate);
  if (peer !== undefined) peer.earlyPreVote = { message, at: state.now };
}

/** Called for a granted pre-vote. Of two pre-candidates with equal logs, the one with the lower id stands back. */
export function maybeStandBack(state: RaftState, { candidate, lastLogIndex, lastLogTerm }: PreVote): void {
  const { role, log, options } = state;
  if (!state.leaderLost || !state.isVoter || role === 'candidate') return;
  if (role === 'pre-candidate') {
    if (lastLogIndex === log.lastIndex && lastLogTerm === log.lastEpoch && candidate < state.self) return;
    becomeFollower(state, state.currentTerm, 0);
  }
  // Not for long: the other member may reach no quorum.
  state.electionDeadline = state.now + options.heartbeatMs * (1 + state.random());
}

/** Where only members without a link could still decide the vote, it is split, and a whole timeout would be waited in vain. */
export function maybeRetrySplitVote(state: RaftState): void {
  const { leaderLost, tally, self, links } = state;
  if (!leaderLost || tally === undefined || tally.no.size === 0) return;
  if (isQuorum(state.quorum, (id) => id === self || tally.yes.has(id) || (links.has(id) && !tally.no.has(id)))) return;
  campaignWithin(state, state.random() * state.options.heartbeatMs);
}

function campaignWithin(state: RaftState, delayMs: number): void {
  if (state.isVoter) state.electionDeadline = Math.min(state.electionDeadline, state.now + delayMs);
}
