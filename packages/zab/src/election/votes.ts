import type { MemberId } from '@quorate/interface';
import { isQuorum, majorities } from '@quorate/quorum';
import type { QuorumSystem } from '@quorate/quorum';
import { isDiskStalled } from '@quorate/replicated-log';
import { setExclusions } from './exclusion.ts';
import { zxidAt } from '../log/log.ts';
import { pendingConfig } from '../state.ts';
import type { ZabState } from '../state.ts';
import type { ElectionState, Vote } from '../substates.ts';
import { compareZxids, noZxid } from '../zxid.ts';

// This member's own vote in Fast Leader Election, and the tally. election.ts exchanges votes with the other members.

/** The vote of a member that does not stand as a candidate. Every real vote beats it. */
export const noVote: Vote = { leader: 0, peerEpoch: 0, zxid: noZxid };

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
    excluded: [],
    exclusionDeadline: Number.POSITIVE_INFINITY,
    winner: 0,
    wonAt: 0,
    isRetry: false,
  };
}

/**
 * Starts a new round, voting for ourselves with our `currentEpoch` and last logged zxid, applied or not (ZOOKEEPER-2845). A
 * member whose disk is stalled does not stand. Its unwritten txns could make its history the longest, so it would win and then
 * fail in discovery, over and over.
 */
export function startElection(state: ZabState, excluded: readonly MemberId[] = []): void {
  const { election, log } = state;
  election.round++;
  election.ownVote = isCandidate(state)
    ? { leader: state.self, peerEpoch: state.currentEpoch, zxid: zxidAt(log, log.lastIndex), pending: pendingConfig(state) }
    : noVote;
  setExclusions(state, excluded);
  election.vote = bestVote(state, [election.ownVote]);
  election.settled.clear();
  startRound(state);
  broadcastVote(state);
  election.notifyWaitMs = state.options.finalizeWaitMs;
  election.notifyDeadline = state.now + election.notifyWaitMs;
  state.counters.elections++;
  if (state.tracing) state.out.trace.push({ event: 'looking', round: election.round });
  countVotes(state);
}

/** True if this member may stand for election: it is a voter, and its disk is not stalled. */
export function isCandidate(state: ZabState): boolean {
  return state.isVoter && !(state.peers.length > 0 && isDiskStalled(state, state.options.electionTimeoutMs));
}

/** Discards the votes of the previous round. */
export function startRound(state: ZabState): void {
  const { election } = state;
  election.received.clear();
  election.finalizeDeadline = Number.POSITIVE_INFINITY;
  election.received.set(state.self, election.vote);
}

/**
 * True if vote `a` beats vote `b`. Votes compare by `currentEpoch`, then by last zxid, then by member id. The first key is the
 * persisted epoch, not the epoch inside the zxid.
 */
export function isBetter(a: Vote, b: Vote): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  const order = compareZxids(a.zxid, b.zxid);
  return order === 0 ? a.leader > b.leader : order > 0;
}

/** Returns the best of the votes whose candidates this round does not exclude, or `noVote` if there is none. */
export function bestVote({ election }: ZabState, votes: readonly Vote[]): Vote {
  let best = noVote;
  for (const vote of votes) if (!election.excluded.includes(vote.leader) && isBetter(vote, best)) best = vote;
  return best;
}

function isSame(a: Vote, b: Vote): boolean {
  return a.leader === b.leader && a.peerEpoch === b.peerEpoch && compareZxids(a.zxid, b.zxid) === 0;
}

/** Schedules a notification with our vote for every member that takes part in the election. */
export function broadcastVote(state: ZabState): void {
  for (const peer of state.peers) if (takesPartInElection(state, peer.id)) peer.votePending = true;
}

/**
 * True if member `id` takes part in the election: it is a voter in the active configuration, or in the pending one of our vote or
 * the received vote. Both ends of a link reach the same answer.
 */
export function takesPartInElection({ active, election }: ZabState, id: MemberId, receivedVote?: Vote): boolean {
  return [active, election.vote.pending, receivedVote?.pending].some((config) => config?.voters.includes(id) === true);
}

/**
 * Returns the quorum system that elects a candidate: a majority of the active voters and, if the candidate's log has a pending
 * configuration, also a majority of that one.
 */
export function quorumFor({ active }: ZabState, { pending }: Vote): QuorumSystem {
  return majorities(active.voters, pending?.voters);
}

/** Adopts a vote and announces it. A different vote cancels the wait that would end the election. */
export function changeVote(state: ZabState, vote: Vote): void {
  const { election } = state;
  if (!isSame(vote, election.vote)) {
    election.finalizeDeadline = Number.POSITIVE_INFINITY;
    if (state.tracing) state.out.trace.push({ event: 'voteChanged', leader: vote.leader, round: election.round });
  }
  election.vote = vote;
  election.received.set(state.self, vote);
  broadcastVote(state);
}

/**
 * Schedules the end of the election once a quorum agrees with our vote. It waits `finalizeWaitMs` for a better vote, unless all
 * connected voters already agree.
 */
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
    // A failed attempt closes links, so in a retry a voter without one may be about to return.
    const isUnanimous =
      !election.isRetry &&
      isLinked &&
      !awaitsDial &&
      state.peers.every((peer) => !takesPartInElection(state, peer.id) || peer.link === 0 || agrees(peer.id));
    election.finalizeDeadline = Math.min(election.finalizeDeadline, state.now + (isUnanimous ? 0 : options.finalizeWaitMs));
  }
}
