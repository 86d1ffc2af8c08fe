import { isChanged } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import { isQuorum, isVoter, majorities } from '@quorate/quorum';
import { send } from '@quorate/replicated-log';
import { addsExclusions, setExclusions } from './exclusion.ts';
import { becomeFollowing } from './follower.ts';
import { becomeLeading, isEstablished } from './leader.ts';
import { serverStates } from '../messages.ts';
import type { Notification, ServerState } from '../messages.ts';
import type { Peer } from '../replication/progress.ts';
import { becomeLooking } from './sessions.ts';
import type { ZabState } from '../state.ts';
import type { Vote } from '../substates.ts';
import {
  bestVote,
  changeVote,
  countVotes,
  takesPartInElection,
  isBetter,
  isCandidate,
  noVote,
  quorumFor,
  startElection,
  startRound,
  broadcastVote,
} from './votes.ts';

function announcedConfig({ active, election }: ZabState): Pick<Notification, 'config'> {
  const { pending } = election.vote;
  if (pending !== undefined && pending.id > active.id) return { config: { ...active, next: pending } };
  return isChanged(active) ? { config: active } : {};
}

/** Sends at most one notification to each peer at the end of a turn, however often our vote changed during it. */
export function sendNotifications(state: ZabState): void {
  const { round, vote, excluded } = state.election;
  for (const peer of state.peers) {
    if (!peer.votePending || peer.link === 0) continue;
    peer.votePending = false;
    const { leader, peerEpoch, zxid } = vote;
    const { epoch: zxidEpoch, counter: zxidCounter } = zxid;
    send(
      state,
      peer.id,
      'control',
      {
        kind: 'notification',
        leader,
        zxidEpoch,
        zxidCounter,
        peerEpoch,
        round,
        state: serverState(state),
        ...announcedConfig(state),
        ...(state.role === 'looking' && excluded.length > 0 && { excluded: { ids: excluded } }),
        ...(isEstablished(state) && { established: true }),
      },
      false,
    );
  }
}

function serverState(state: ZabState): ServerState {
  if (state.role === 'looking') return serverStates.looking;
  if (state.role === 'leading') return serverStates.leading;
  return state.isVoter ? serverStates.following : serverStates.observing;
}

/** Handles an election notification, in any state of the sender and of this member. */
export function onNotification(state: ZabState, peer: Peer, message: Notification): void {
  const { leader, peerEpoch, zxidEpoch, zxidCounter } = message;
  const isLooking = message.state === serverStates.looking;
  const vote = { leader, peerEpoch, zxid: { epoch: zxidEpoch, counter: zxidCounter }, pending: message.config?.next };
  // Ignore a vote from an outdated configuration. Our reply tells its sender the current one.
  if (isChanged(state.active) && (message.config?.id ?? 0) < state.active.id) {
    peer.votePending = true;
    return;
  }
  // A candidate that has excluded itself votes for nobody at first, but its round and its exclusions count.
  const counts = isVoter(quorumFor(state, vote), leader) || (isLooking && leader === 0 && message.excluded !== undefined);
  if (counts && isLooking && peer.isVoter) maybeReopenElection(state, vote, message);
  // Reply to a looking member with our vote and state, so that it can join. Non-voters get that reply too, but their votes are
  // not counted.
  if (state.role !== 'looking' || !takesPartInElection(state, peer.id, vote)) {
    // Two looking observers must not reply to each other, or they would do so for ever.
    if (isLooking && (state.role !== 'looking' || takesPartInElection(state, state.self, vote))) peer.votePending = true;
    return;
  }
  if (!counts) return;
  if (isLooking) onLookingVote(state, peer, vote, message);
  else onSettledVote(state, peer, vote, message);
}

// In a retry, a member returns to an election that has moved on without it, unless it knows that a quorum follows its winner.
// Otherwise the members of a connected majority could wait for different winners in turn, and never vote at the same time.
function maybeReopenElection(state: ZabState, vote: Vote, message: Notification): void {
  const { election } = state;
  if (!election.isRetry && message.excluded === undefined) return;
  if (state.phase !== 'discovery' || election.winner === 0 || message.round < election.round) return;
  const hasSession = (id: MemberId): boolean => id === state.self || (state.peerById.get(id)?.stage ?? 'none') !== 'none';
  if (state.role === 'leading' && isQuorum(state.quorum, hasSession)) return;
  const isSameRound = message.round === election.round;
  if (isSameRound && !addsExclusions(state, message) && !isBetter(bestVote(state, [vote]), election.vote)) return;
  becomeLooking(state);
  // A new round would discard the very vote for which this member has returned.
  if (isSameRound) election.round--;
}

// Handles the vote of a looking member. A higher round discards the votes collected so far, and within a round we adopt the
// better vote.
function onLookingVote(state: ZabState, peer: Peer, vote: Vote, message: Notification): void {
  const { round } = message;
  const excluded = message.excluded?.ids ?? [];
  const { election } = state;
  if (round < election.round) {
    // A member that takes no part in this election does not correct the sender's round, or two of them could reply to each other
    // for ever.
    if (!takesPartInElection(state, state.self, vote)) return;
    peer.votePending = true;
    // An observer that this election needs has no vote of its own to carry its round, so it adopts the sender's vote.
    if (!state.isVoter && isBetter(vote, election.vote)) changeVote(state, vote);
    return;
  }
  election.settled.delete(peer.id);
  if (round > election.round) {
    election.round = round;
    startRound(state);
    setExclusions(state, excluded);
    changeVote(state, bestVote(state, [election.ownVote, vote]));
  } else if (addsExclusions(state, message)) {
    setExclusions(state, [...new Set([...election.excluded, ...excluded])]);
    changeVote(state, bestVote(state, [election.ownVote, election.vote, vote]));
  } else if (isBetter(bestVote(state, [vote]), election.vote)) changeVote(state, vote);
  // The sender may have received our better vote while it still followed the lost leader, and ignored it. Send it again.
  else if (takesPartInElection(state, state.self, vote) && isBetter(election.vote, vote)) peer.votePending = true;
  election.received.set(peer.id, vote);
  countVotes(state);
}

// Handles the vote of a member that is already following or leading, in order to join an established leader. That leader must
// itself say that it leads, but its followers may be in any round (ZOOKEEPER-3537, ZOOKEEPER-1732).
function onSettledVote(state: ZabState, peer: Peer, vote: Vote, { round, state: serverRole, established }: Notification): void {
  const { election } = state;
  const quorum = majorities(state.active.voters);
  const { leader } = vote;
  election.settled.set(peer.id, { leader, round, state: serverRole });
  const claimsLeadership = election.settled.get(leader)?.state === serverStates.leading && leader !== state.self;
  // Our previous leader still leads; only the link to it had failed.
  if (claimsLeadership && leader === election.redialled) return decide(state, leader);
  if (round === election.round) {
    election.received.set(peer.id, vote);
    // Members of this round may already follow us, because they saw the quorum first.
    const isMine = leader === state.self;
    if ((isMine || claimsLeadership) && isQuorum(quorum, (voter) => election.received.get(voter)?.leader === leader))
      return decide(state, leader);
    countVotes(state);
  }
  // A leader that has counted its quorum itself needs no witnesses, which this member may be unable to reach.
  const isFollowed =
    (established === true && !isQuorumLooking(state)) ||
    isQuorum(quorum, (voter) => election.settled.get(voter)?.leader === leader);
  if (!claimsLeadership || !isFollowed) return;
  election.round = election.settled.get(leader)?.round ?? election.round;
  decide(state, leader);
}

// True if a quorum has recently voted in this round without deciding. A leader's claim to have a quorum is then outdated.
function isQuorumLooking({ election, quorum, self, peerById, now, options }: ZabState): boolean {
  const isRecent = (id: MemberId): boolean => now - (peerById.get(id)?.lastContactAt ?? 0) < options.electionTimeoutMs;
  return isQuorum(quorum, (id) => id === self || (election.received.has(id) && !election.settled.has(id) && isRecent(id)));
}

/** Runs the timers of a looking member. */
export function runElectionTimers(state: ZabState): void {
  const { election, options, now } = state;
  if (now >= election.finalizeDeadline) return decide(state, election.vote.leader);
  if (now >= election.exclusionDeadline) return startElection(state);
  if (now < election.notifyDeadline) return;
  // The disk has recovered, so this member can stand as a candidate again.
  if (election.ownVote.leader === 0 && isCandidate(state)) return startElection(state);
  // Notifications may have been lost, so resend our vote with exponential backoff.
  broadcastVote(state);
  election.notifyWaitMs = Math.min(2 * election.notifyWaitMs, options.notificationCapMs);
  election.notifyDeadline = now + election.notifyWaitMs;
}

/** Ends the election on this member, which then leads or follows `leader`. */
export function decide(state: ZabState, leader: MemberId): void {
  const { election } = state;
  election.redialled = 0;
  if (election.winner !== leader) election.wonAt = state.now;
  election.winner = election.vote.leader === leader ? leader : 0;
  if (election.vote.leader !== leader) election.vote = { ...noVote, leader };
  election.received.clear();
  election.settled.clear();
  election.finalizeDeadline = Number.POSITIVE_INFINITY;
  election.notifyDeadline = Number.POSITIVE_INFINITY;
  if (leader === state.self) becomeLeading(state);
  else becomeFollowing(state, leader);
}
