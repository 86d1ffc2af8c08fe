import { isChanged } from '@quorate/interface';
import type { LinkId, MemberId } from '@quorate/interface';
import { failForwards } from '@quorate/replicated-log';
import { endAttempt } from './exclusion.ts';
import { connect, clearLeader } from './follower.ts';
import { endSession } from '../replication/progress.ts';
import { failReads } from '../reads.ts';
import { cancelReceive } from '../log/snapshot.ts';
import type { ZabState } from '../state.ts';
import { onFollowerLeft } from './transfer.ts';
import { startElection } from './votes.ts';

// A session is the state that a leader and one learner share over one link. Closing a link changes roles, and changing roles
// closes links, so this file is mutually recursive with those for the election, discovery and leadership transfer.

/** Handles a new link: schedules our vote for the peer, and begins discovery if the peer is our leader. */
export function onLinkUp(state: ZabState, member: MemberId, link: LinkId): void {
  if (state.links.has(member)) onLinkLost(state, member); // A newer link has already replaced this one.
  state.links.set(member, link);
  const peer = state.peerById.get(member);
  if (peer !== undefined) {
    peer.link = link;
    peer.lastContactAt = state.now;
    // After a membership change, always notify the peer. It may know none of the current voters, and so would never ask them.
    if ((state.role === 'looking' && peer.isVoter) || isChanged(state.active)) peer.votePending = true;
  }
  if (member === state.follower.leader) connect(state);
}

/** Handles the end of a link, which also ends any leader-learner session on it. */
export function onLinkLost(state: ZabState, member: MemberId): void {
  state.links.delete(member);
  const peer = state.peerById.get(member);
  if (peer !== undefined) {
    peer.link = 0;
    endSession(peer);
    state.commitChecked = false;
  }
  const { follower } = state;
  if (state.role === 'following' && follower.leader === member && follower.stage !== 'connect') becomeLooking(state);
  else if (state.role === 'leading' && state.designated) onFollowerLeft(state, member);
}

/** Closes the link to a member and ends any session on it. If `orderly` is true, the replica first waits for the peer's pending responses. */
export function endLink(state: ZabState, member: MemberId, reason: string, orderly = false): void {
  const link = state.links.get(member);
  if (link === undefined) return;
  state.out.closes.push(orderly ? { link, reason, orderly } : { link, reason });
  onLinkLost(state, member);
}

/**
 * Returns to the election. Every lost session, timeout or lost quorum ends here. The links of all sessions are closed, so that
 * none of their messages can be mistaken for part of a later session.
 */
export function becomeLooking(state: ZabState): void {
  const { role, follower } = state;
  const { leader } = follower;
  const wasLeading = role === 'leading';
  const excluded = endAttempt(state);
  state.role = 'looking';
  state.phase = 'election';
  if (wasLeading) stepDown(state);
  failForwards(state);
  cancelReceive(state);
  const isLinked = follower.link !== 0 && state.links.get(leader) === follower.link;
  clearLeader(state);
  if (role === 'following' && isLinked) endLink(state, leader, 'this member leaves its leader');
  if (state.suspectedAt === 0 || role !== 'looking') state.suspectedAt = state.now;
  state.electedAt = 0;
  state.readyAt = 0;
  startElection(state, excluded);
}

function stepDown(state: ZabState): void {
  failReads(state);
  state.newEpoch = 0;
  state.transferTarget = 0;
  state.designated = false;
  state.rollsOver = false;
  if (state.tracing) state.out.trace.push({ event: 'stopped', epoch: state.currentEpoch });
  for (const peer of state.peers) if (peer.stage !== 'none') endLink(state, peer.id, 'this leader stops');
}
