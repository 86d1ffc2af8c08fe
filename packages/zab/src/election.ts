import { isChanged } from '@quorate/interface';
import type { Config, MemberId } from '@quorate/interface';
import { isQuorum, isVoter, majorities } from '@quorate/quorum';
import type { QuorumSystem } from '@quorate/quorum';
import { diskHangs, send } from '@quorate/replicated-log';
import { becomeFollowing } from './follower.ts';
import { becomeLeading } from './leader.ts';
import { zxidAt } from './log.ts';
import { pendingConfig } from './membership.ts';
import { serverStates } from './messages.ts';
import type { Notification, ServerState } from './messages.ts';
import type { Peer } from './progress.ts';
import type { ZabState } from './state.ts';
import { compareZxids, noZxid } from './zxid.ts';
import type { Zxid } from './zxid.ts';

/** A vote for a leader, with the epoch and the last zxid of that member. */
export interface Vote {
  readonly leader: MemberId;
  readonly peerEpoch: number;
  readonly zxid: Zxid;
  /** The change that is pending in that history. Its voters elect too, because discovery needs a quorum of them. */
  readonly pending?: Config | undefined;
}

/** Fast leader election. All volatile: a vote promises nothing, and may change within a round. Safety comes from discovery. */
export interface ElectionState {
  /** logicalClock: the round. Rises with each one that is entered. */
  round: number;
  vote: Vote;
  /** For ourselves, as the round began. */
  ownVote: Vote;
  /** Votes of this round, by voter. */
  readonly received: Map<MemberId, Vote>;
  /** Votes of those who are done electing, of whatever round, by voter (outOfElection). */
  readonly settled: Map<MemberId, { readonly leader: MemberId; readonly round: number; readonly state: number }>;
  /** When our vote is told again, and the time until then. */
  notifyDeadline: number;
  notifyWaitMs: number;
  /** The leader whose link has ended, while a new dial may still find it in office; 0: none. */
  redialled: MemberId;
  /** When a quorum of equal votes decides unless a better one comes; Infinity: there is no such quorum. */
  finalizeDeadline: number;
}

const noVote: Vote = { leader: 0, peerEpoch: 0, zxid: noZxid };

export function createElectionState(): ElectionState {
  return {
    round: 0,
    vote: noVote,
    ownVote: noVote,
    received: new Map(),
    settled: new Map(),
    notifyDeadline: Number.POSITIVE_INFINITY,
    notifyWaitMs: 0,
    redialled: 0,
    finalizeDeadline: Number.POSITIVE_INFINITY,
  };
}

/**
 * A new round, with a vote for ourselves: our last logged zxid, applied or not (ZOOKEEPER-2845), and our `currentEpoch`. While our disk hangs we
 * stand for nothing: what it owes makes our history the longest, and we would be elected, and fail in discovery, again and again.
 */
export function startElection(state: ZabState): void {
  const { election, log } = state;
  election.round++;
  election.ownVote = isCandidate(state)
    ? { leader: state.self, peerEpoch: state.currentEpoch, zxid: zxidAt(log, log.lastIndex), pending: pendingConfig(state) }
    : noVote;
  election.vote = election.ownVote;
  election.settled.clear();
  startRound(state);
  tellVote(state);
  election.notifyWaitMs = state.options.finalizeWaitMs;
  election.notifyDeadline = state.now + election.notifyWaitMs;
  state.counters.elections++;
  if (state.tracing) state.out.trace.push({ event: 'looking', round: election.round });
  countVotes(state);
}

function isCandidate(state: ZabState): boolean {
  return state.isVoter && !(state.peers.length > 0 && diskHangs(state, state.options.electionTimeoutMs));
}

function startRound(state: ZabState): void {
  const { election } = state;
  election.received.clear();
  election.finalizeDeadline = Number.POSITIVE_INFINITY;
  election.received.set(state.self, election.vote);
}

/** Compares votes by `currentEpoch`, then the last zxid, then the member. The first key is the persisted epoch, not the one inside of the zxid. */
export function isBetter(a: Vote, b: Vote): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  const order = compareZxids(a.zxid, b.zxid);
  return order === 0 ? a.leader > b.leader : order > 0;
}

function isSame(a: Vote, b: Vote): boolean {
  return a.leader === b.leader && a.peerEpoch === b.peerEpoch && compareZxids(a.zxid, b.zxid) === 0;
}

function tellVote(state: ZabState): void {
  for (const peer of state.peers) if (elects(state, peer.id)) peer.voteOwed = true;
}

/** True for a member whose word counts for our vote, or for the one that was heard. Both ends of a link come to the same answer. */
function elects({ active, election }: ZabState, id: MemberId, heard?: Vote): boolean {
  return [active, election.vote.pending, heard?.pending].some((config) => config?.voters.includes(id) === true);
}

function quorumFor({ active }: ZabState, { pending }: Vote): QuorumSystem {
  return majorities(active.voters, pending?.voters);
}

function toldConfig({ active, election }: ZabState): Pick<Notification, 'config'> {
  const { pending } = election.vote;
  if (pending !== undefined && pending.id > active.id) return { config: { ...active, next: pending } };
  return isChanged(active) ? { config: active } : {};
}

function changeVote(state: ZabState, vote: Vote): void {
  const { election } = state;
  if (!isSame(vote, election.vote)) {
    election.finalizeDeadline = Number.POSITIVE_INFINITY;
    if (state.tracing) state.out.trace.push({ event: 'voteChanged', leader: vote.leader, round: election.round });
  }
  election.vote = vote;
  election.received.set(state.self, vote);
  tellVote(state);
}

/** At the end of a turn: one notification to each member that is to hear our vote, however often the vote changed. */
export function sendNotifications(state: ZabState): void {
  const { round, vote } = state.election;
  for (const peer of state.peers) {
    if (!peer.voteOwed || peer.link === 0) continue;
    peer.voteOwed = false;
    const { leader, peerEpoch, zxid } = vote;
    const { epoch: zxidEpoch, counter: zxidCounter } = zxid;
    send(
      state,
      peer.id,
      'control',
      { kind: 'notification', leader, zxidEpoch, zxidCounter, peerEpoch, round, state: serverState(state), ...toldConfig(state) },
      false,
    );
  }
}

function serverState(state: ZabState): ServerState {
  if (state.role === 'looking') return serverStates.looking;
  if (state.role === 'leading') return serverStates.leading;
  return state.isVoter ? serverStates.following : serverStates.observing;
}

/** A notification, in whatever state the sender and we are. */
export function onNotification(state: ZabState, peer: Peer, message: Notification): void {
  const { leader, peerEpoch, zxidEpoch, zxidCounter, round } = message;
  const isLooking = message.state === serverStates.looking;
  const vote = { leader, peerEpoch, zxid: { epoch: zxidEpoch, counter: zxidCounter }, pending: message.config?.next };
  // A vote of an earlier configuration counts for nothing. Our answer tells its sender the present one.
  if (isChanged(state.active) && (message.config?.id ?? 0) < state.active.id) {
    peer.voteOwed = true;
    return;
  }
  // A looking member is told our vote and state, so that it can join. Members that do not vote are only told.
  if (state.role !== 'looking' || !elects(state, peer.id, vote)) {
    // Two observers that look have nothing to tell each other, and would answer each other for ever.
    if (isLooking && (state.role !== 'looking' || elects(state, state.self, vote))) peer.voteOwed = true;
    return;
  }
  if (!isVoter(quorumFor(state, vote), leader)) return;
  if (isLooking) onLookingVote(state, peer, vote, round);
  else onSettledVote(state, peer, vote, message);
}

// A higher round makes the votes of ours worthless; within a round the better vote spreads.
function onLookingVote(state: ZabState, peer: Peer, vote: Vote, round: number): void {
  const { election } = state;
  if (round < election.round) {
    // An observer's round is nobody's business: two that answer each other would never come to an end.
    if (!elects(state, state.self, vote)) return;
    peer.voteOwed = true;
    // An observer that this vote needs has no vote of its own with which to tell its round.
    if (!state.isVoter && isBetter(vote, election.vote)) changeVote(state, vote);
    return;
  }
  election.settled.delete(peer.id);
  if (round > election.round) {
    election.round = round;
    startRound(state);
    changeVote(state, isBetter(vote, election.ownVote) ? vote : election.ownVote);
  } else if (isBetter(vote, election.vote)) changeVote(state, vote);
  // The sender may have got our vote while it still followed the lost leader, and then did not count it.
  else if (elects(state, state.self, vote) && isBetter(election.vote, vote)) peer.voteOwed = true;
  election.received.set(peer.id, vote);
  countVotes(state);
}

/** A quorum for one candidate decides, after a wait for a better vote. Once all linked voters agree, no better vote can come. */
export function countVotes(state: ZabState): void {
  const { election, options } = state;
  const { received, vote } = election;
  const agrees = (voter: MemberId): boolean => {
    const given = received.get(voter);
    return given !== undefined && isSame(given, vote);
  };
  if (vote.leader === 0 || !isQuorum(quorumFor(state, vote), agrees)) election.finalizeDeadline = Number.POSITIVE_INFINITY;
  else {
    const isLinked = vote.leader === state.self || state.links.has(vote.leader);
    const awaitsDial = election.redialled !== 0 && !state.links.has(election.redialled);
    const isUnanimous =
      isLinked && !awaitsDial && state.peers.every((peer) => !elects(state, peer.id) || peer.link === 0 || agrees(peer.id));
    election.finalizeDeadline = Math.min(election.finalizeDeadline, state.now + (isUnanimous ? 0 : options.finalizeWaitMs));
  }
}

// Joins a leader that others follow already. Its own vote must say that it leads, whatever rounds the others are in (ZOOKEEPER-3537, 1732).
function onSettledVote(state: ZabState, peer: Peer, vote: Vote, { round, state: serverRole }: Notification): void {
  const { election } = state;
  const quorum = majorities(state.active.voters);
  const { leader } = vote;
  election.settled.set(peer.id, { leader, round, state: serverRole });
  const saysItLeads = election.settled.get(leader)?.state === serverStates.leading && leader !== state.self;
  // Only the link had failed.
  if (saysItLeads && leader === election.redialled) return decide(state, leader);
  if (round === election.round) {
    election.received.set(peer.id, vote);
    // Others of this round follow us already: they saw the quorum first.
    const isMine = leader === state.self;
    if ((isMine || saysItLeads) && isQuorum(quorum, (voter) => election.received.get(voter)?.leader === leader))
      return decide(state, leader);
    countVotes(state);
  }
  if (!saysItLeads || !isQuorum(quorum, (voter) => election.settled.get(voter)?.leader === leader)) return;
  election.round = election.settled.get(leader)?.round ?? election.round;
  decide(state, leader);
}

/** Timers of a member that is looking. */
export function runElectionTimers(state: ZabState): void {
  const { election, options, now } = state;
  if (now >= election.finalizeDeadline) return decide(state, election.vote.leader);
  if (now < election.notifyDeadline) return;
  // The disk goes on: others may need us now.
  if (election.ownVote.leader === 0 && isCandidate(state)) return startElection(state);
  // Messages may have been lost: the vote is told again, at growing intervals.
  tellVote(state);
  election.notifyWaitMs = Math.min(2 * election.notifyWaitMs, options.notificationCapMs);
  election.notifyDeadline = now + election.notifyWaitMs;
}

/** The election is over for this member: it leads, or follows. */
export function decide(state: ZabState, leader: MemberId): void {
  const { election } = state;
  election.redialled = 0;
  if (election.vote.leader !== leader) election.vote = { ...noVote, leader };
  election.received.clear();
  election.settled.clear();
  election.finalizeDeadline = Number.POSITIVE_INFINITY;
  election.notifyDeadline = Number.POSITIVE_INFINITY;
  if (leader === state.self) becomeLeading(state);
  else becomeFollowing(state, leader);
}
