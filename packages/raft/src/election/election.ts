import { invariant, noops } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import { createTally, isQuorum, isVoter } from '@quorate/quorum';
import { appendEntries, isDiskStalled, failForwards, isHardStateDurable, send, afterGrantExpires } from '@quorate/replicated-log';
import { maybeRetrySplitVote, maybeWithdraw } from './lost-leader.ts';
import type { PreVote, PreVoteResponse, RequestVote, RequestVoteResponse, TimeoutNow } from '../messages.ts';
import { resetPeer } from '../replication/progress.ts';
import { failReads } from '../reads.ts';
import { raiseTerm } from '../state.ts';
import type { RaftState } from '../state.ts';
import { isUpToDate } from '../term.ts';

/**
 * Restarts the election timer with a new random timeout in [T, 2T) by default, which makes split votes unlikely (Raft §5.2).
 * Learners never time out.
 */
export function resetElectionTimer(state: RaftState): void {
  const { electionTimeoutMs, electionJitterMs = electionTimeoutMs } = state.options;
  // By default the ratio is exactly 1, so it adds no rounding error that would change the run of a seed.
  const spread = electionJitterMs / electionTimeoutMs;
  state.electionDeadline = state.isVoter
    ? state.now + electionTimeoutMs * (1 + spread * state.random())
    : Number.POSITIVE_INFINITY;
}

/** Becomes a follower in `term`, which must be at least the current term. `leader` is 0 if no leader is known yet. */
export function becomeFollower(state: RaftState, term: number, leader: MemberId): void {
  if (term > state.currentTerm) raiseTerm(state, term, 0);
  const was = state.role;
  if (was === 'leader') stepDown(state);
  state.role = 'follower';
  state.tally = undefined;
  if (state.leader !== leader) {
    failForwards(state);
    state.leader = leader;
  }
  if (leader !== 0 || was === 'leader') {
    state.suspectedAt = 0;
    state.electedAt = 0;
  }
  if (was !== 'follower' && state.tracing) state.out.trace.push({ event: 'follower', term: state.currentTerm, leader });
  // Seeing a higher term does not reset the election timer. Otherwise a candidate with a stale log, which can never win, could
  // keep everyone else from campaigning.
  if (was === 'leader') resetElectionTimer(state);
}

/** Steps down without a successor, and tells the followers, which would otherwise wait for another election timeout. */
export function resign(state: RaftState): void {
  const { currentTerm: term, self: leader } = state;
  // The heartbeat asks for no lease, so it also releases the grants that would delay the next election.
  const message = { kind: 'heartbeat', term, leader, commit: 0, readContext: state.reads.round, resigned: true } as const;
  becomeFollower(state, term, 0);
  for (const { id } of state.peers) send(state, id, 'control', message, false);
}

function stepDown(state: RaftState): void {
  failReads(state);
  state.transferTarget = 0;
  state.leader = 0;
  for (const peer of state.peers) resetPeer(peer, state.log.lastIndex);
}

/**
 * Starts an election, after a timeout or on request. `transfer` is true if the leader requested it with TimeoutNow, in which case
 * the pre-vote is skipped (thesis §3.10).
 */
export function campaign(state: RaftState, transfer: boolean): void {
  if (state.role === 'leader') return;
  if (!state.isVoter) return resetElectionTimer(state);
  if (state.suspectedAt === 0) state.suspectedAt = state.now;
  failForwards(state);
  state.leader = 0;
  state.transferCampaign = transfer;
  if (state.options.preVote && !transfer) becomePreCandidate(state);
  else becomeCandidate(state);
}

// A pre-vote changes only the role. The term is incremented only once a quorum says that it would vote for us (thesis §9.6).
function becomePreCandidate(state: RaftState): void {
  state.role = 'pre-candidate';
  startTally(state);
  if (state.tracing) state.out.trace.push({ event: 'pre-candidate', term: state.currentTerm });
  if (state.tally?.record(state.self, true) === 'won') becomeCandidate(state);
}

function becomeCandidate(state: RaftState): void {
  raiseTerm(state, state.currentTerm + 1, state.self);
  state.role = 'candidate';
  state.counters.elections++;
  startTally(state);
  if (state.tracing) state.out.trace.push({ event: 'candidate', term: state.currentTerm });
  // Our own vote counts only once it is durable (`onOwnVoteDurable`). The vote requests wait for the same write.
}

function startTally(state: RaftState): void {
  state.tally = createTally(state.quorum);
  for (const peer of state.peers) {
    peer.votePending = isVoter(state.quorum, peer.id);
    peer.hasSameLog = false;
  }
  resetElectionTimer(state);
}

/**
 * Sends the pending vote or pre-vote requests at the end of a turn, including to peers that have connected since the election
 * began.
 */
export function sendVoteRequests(state: RaftState): void {
  if (state.role !== 'candidate' && state.role !== 'pre-candidate') return;
  const { currentTerm, self: candidate, log, transferCampaign: transfer } = state;
  const { lastIndex: lastLogIndex, lastEpoch: lastLogTerm } = log;
  const real = state.role === 'candidate';
  for (const peer of state.peers) {
    if (!peer.votePending || peer.link === 0) continue;
    peer.votePending = false;
    // RequestVote is held until the term, our own vote and every entry that it claims are durable. Otherwise the candidate could
    // crash, restart without these entries, and win the same term with votes that were granted because of them.
    if (real)
      send(
        state,
        peer.id,
        'control',
        { kind: 'request-vote', term: currentTerm, candidate, lastLogIndex, lastLogTerm, transfer },
        true,
      );
    else
      send(state, peer.id, 'control', { kind: 'pre-vote', term: currentTerm + 1, candidate, lastLogIndex, lastLogTerm }, false);
  }
}

/**
 * Counts a candidate's own vote after a write has completed. It must not count earlier, because a crash could still undo it (Raft
 * Figure 2).
 */
export function onOwnVoteDurable(state: RaftState): void {
  if (state.role === 'candidate') afterGrantExpires(state, state.self, () => countOwnVote(state));
}

function countOwnVote(state: RaftState): void {
  if (state.role !== 'candidate' || !isHardStateDurable(state)) return;
  invariant(state.votedFor === state.self, 'a candidate votes for itself');
  countVote(state, state.self, true);
}

/**
 * True if this member heard from its leader within the election timeout, and so must ignore candidates (thesis §4.2.3). A leader
 * always ignores them: if it loses its quorum, `checkQuorum` makes it step down.
 */
export function hearsLeader(state: RaftState): boolean {
  if (!state.options.voteStickiness) return false;
  if (state.role === 'leader') return true;
  return state.leader !== 0 && state.now - state.leaderContactAt < state.options.electionTimeoutMs;
}

/** Handles a PreVote request. Granting one changes neither our vote nor our term (thesis §9.6). */
export function onPreVote(state: RaftState, from: MemberId, message: PreVote): void {
  const { log } = state;
  const granted =
    message.term > state.currentTerm && isUpToDate(message.lastLogTerm, message.lastLogIndex, log.lastEpoch, log.lastIndex);
  // A rejection is sent with our own term. Pre-votes do not propagate terms otherwise, so a member with an older term would never
  // learn the current one.
  const term = granted ? message.term : state.currentTerm;
  send(state, from, 'control', { kind: 'pre-vote-response', term, granted }, false);
  if (granted) maybeWithdraw(state, message);
}

/**
 * Counts a pre-vote response. A rejection from an earlier attempt may be counted too, which can delay the election by one timeout
 * but cannot affect safety.
 */
export function onPreVoteResponse(state: RaftState, from: MemberId, message: PreVoteResponse): void {
  if (state.role !== 'pre-candidate' || state.tally === undefined) return;
  if (message.granted && message.term !== state.currentTerm + 1) return;
  const result = state.tally.record(from, message.granted);
  if (result === 'won') becomeCandidate(state);
  else if (result === 'lost') becomeFollower(state, state.currentTerm, 0);
}

/**
 * Handles RequestVote. Learners vote too, because a learner may have been promoted without knowing it yet, and its vote may be
 * needed for a majority.
 */
export function onRequestVote(state: RaftState, from: MemberId, message: RequestVote): void {
  const { log } = state;
  invariant(message.term === state.currentTerm, "the message's term was adopted before it is handled");
  const free = state.votedFor === 0 || state.votedFor === from;
  const granted = free && isUpToDate(message.lastLogTerm, message.lastLogIndex, log.lastEpoch, log.lastIndex);
  if (granted) {
    if (state.votedFor === 0) {
      state.votedFor = from;
      state.hardStateChanged = true;
    }
    // Only granting a vote resets the election timer; rejecting one does not (Raft §5.2).
    if (state.role !== 'leader') resetElectionTimer(state);
    if (state.tracing) state.out.trace.push({ event: 'voted', term: state.currentTerm, candidate: from });
  }
  const answer = { kind: 'request-vote-response', term: state.currentTerm, granted } as const;
  const sameLog = granted && message.lastLogIndex === log.lastIndex && message.lastLogTerm === log.lastEpoch;
  // The vote must be durable before the response is sent (Raft §5.2, Figure 2). A rejection may also depend on unsynced state, so
  // it waits too.
  afterGrantExpires(state, from, () => {
    if (answer.term === state.currentTerm) send(state, from, 'control', sameLog ? { ...answer, sameLog } : answer, true);
  });
}

/** Counts a response to RequestVote. The caller has checked that it is of the current term. */
export function onRequestVoteResponse(state: RaftState, from: MemberId, message: RequestVoteResponse): void {
  if (state.role !== 'candidate') return;
  const peer = state.peerById.get(from);
  if (peer !== undefined) peer.hasSameLog = message.sameLog === true;
  countVote(state, from, message.granted);
}

function countVote(state: RaftState, from: MemberId, granted: boolean): void {
  invariant(state.tally !== undefined, 'a candidate has a tally');
  const result = state.tally.record(from, granted);
  maybeRetrySplitVote(state);
  if (result === 'won') becomeLeader(state);
  else if (result === 'lost') becomeFollower(state, state.currentTerm, 0);
}

// A new leader appends a no-op, because entries of earlier terms commit only together with one of its own term (Raft §5.4.2, §8).
function becomeLeader(state: RaftState): void {
  invariant(state.role === 'candidate' && state.votedFor === state.self, 'only a candidate of this term is elected');
  state.role = 'leader';
  state.leader = state.self;
  state.leaderLost = false;
  state.tally = undefined;
  state.electedAt = state.now;
  state.electionDeadline = Number.POSITIVE_INFINITY;
  state.heartbeatDeadline = state.now + state.options.heartbeatMs;
  state.checkQuorumDeadline = state.now + state.options.electionTimeoutMs;
  state.commitChecked = false;
  for (const peer of state.peers) {
    resetPeer(peer, state.log.lastIndex);
    // Logs with the same last entry are identical (Raft §5.3), so this peer needs no probe. Its `match` still advances only with
    // an acknowledgement.
    if (peer.hasSameLog) peer.mode = 'replicate';
    peer.lastContactAt = state.now;
    peer.respondedAt = state.now;
  }
  state.termStart = state.log.lastIndex + 1;
  appendEntries(state, noops(state.termStart, 1, { round: state.currentTerm, owner: 0 }));
  if (state.tracing) state.out.trace.push({ event: 'leader', term: state.currentTerm });
}

/** Handles TimeoutNow: the leader is transferring leadership to this member (thesis §3.10). */
export function onTimeoutNow(state: RaftState, _from: MemberId, message: TimeoutNow): void {
  invariant(message.term === state.currentTerm, "the message's term was adopted before it is handled");
  if (state.role !== 'leader' && state.isVoter) campaign(state, true);
}

/**
 * Steps down if no quorum has responded within an election timeout (thesis §6.2). A leader whose disk is stalled steps down too:
 * it cannot make progress, but its heartbeats would prevent a new election for ever (hashicorp/raft#503).
 */
export function checkQuorum(state: RaftState): void {
  const { self, peerById, peers, options } = state;
  // Checking twice per election timeout makes an isolated leader step down within 1.5 timeouts.
  state.checkQuorumDeadline = state.now + options.electionTimeoutMs / 2;
  const since = state.now - options.electionTimeoutMs;
  const reached = isQuorum(
    state.quorum,
    (id) => id === self || (peerById.get(id)?.respondedAt ?? Number.NEGATIVE_INFINITY) >= since,
  );
  const isStalled = peers.length > 0 && isDiskStalled(state, options.electionTimeoutMs);
  if (!reached || isStalled) resign(state);
}
