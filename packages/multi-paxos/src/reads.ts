import { sameEpoch } from '@quorate/interface';
import type { Index, MemberId } from '@quorate/interface';
import { isQuorum, quorumIndex } from '@quorate/quorum';
import {
  beginReadRound,
  dropLease,
  failForwards,
  hasForwards,
  queueForwarded,
  send,
  takeConfirmed,
  takeLeased,
  takeRequests,
  takeUnconfirmed,
  reportRead,
  maintainLease,
} from '@quorate/replicated-log';
import type { WaitingRead } from '@quorate/replicated-log';
import { higherBallot, type Ballot } from './ballot.ts';
import type { ReadRequest } from './messages.ts';
import { isInContact } from './election/check-quorum.ts';
import type { MultiPaxosState } from './state.ts';

// Linearizable reads through the leader. Reads wait until the leader has applied every slot that an earlier ballot may have
// chosen. From then on the leader is the first to learn of each choice, so no client can have seen a result beyond the leader's
// commit index.

/** True if this member leads and has applied every slot that an earlier ballot may have chosen. */
export function isSettled(state: MultiPaxosState): boolean {
  return state.phase === 'steady' && state.appliedIndex >= state.settledSlot;
}

/** Handles a local request for a read point. A leader queues it, a follower forwards it, and without a leader it fails. */
export function onLeaderRead(state: MultiPaxosState, context: number): void {
  const { reads } = state;
  if (state.phase === 'steady') reads.waiting.push({ member: 0, incarnation: 0, context });
  else if (state.leader !== 0 && state.links.has(state.leader)) reads.toForward.push(context);
  else reportRead(state, context, undefined);
}

/** Handles a follower's request for a read point. */
export function onReadRequest(state: MultiPaxosState, from: MemberId, { incarnation, context, highest }: ReadRequest): void {
  const read = { member: from, incarnation, context };
  if (needsNoRound(state, from, highest)) answer(state, read, state.commitIndex);
  else if (state.phase !== 'steady' || !queueForwarded(state.reads, read)) answer(state, read, undefined);
}

/**
 * A request with our ballot shows what the response to a heartbeat would: that its sender had promised no higher one when the read began. So
 * if the two of us are a phase-2 quorum, as among three acceptors, the read is confirmed already. A follower that gets no commit notices
 * needs the round's heartbeat to learn what is chosen, and a lease has its own short cut.
 */
function needsNoRound(state: MultiPaxosState, from: MemberId, highest: Ballot | undefined): boolean {
  const { options, self } = state;
  if (!isSettled(state) || options.commitNotice !== 'eager' || options.lease !== undefined) return false;
  return highest !== undefined && sameEpoch(highest, state.ballot) && isQuorum(state.q2, (id) => id === self || id === from);
}

/**
 * Serves waiting reads from the lease if possible, and otherwise starts one read round for all of them once the leader is
 * settled. Returns true if heartbeats must be sent now.
 */
export function startReadRound(state: MultiPaxosState): boolean {
  const leaseMoved = state.options.lease !== undefined && readByLease(state);
  return (isSettled(state) && beginReadRound(state.reads, state.commitIndex)) || leaseMoved;
}

// A leader that is about to step down releases its lease, so that the next leader need not wait for it to expire.
function readByLease(state: MultiPaxosState): boolean {
  const moved = maintainLease(
    state,
    isSettled(state) && state.transfer.target === 0 && !state.instance.isStopping && isInContact(state),
    state.heartbeat.deadline,
  );
  for (const read of takeLeased(state, (counts) => isQuorum(state.q2, counts))) answer(state, read, state.commitIndex, true);
  return moved;
}

/**
 * Answers the read rounds that a phase-2 quorum has confirmed. After the round began, no member of that quorum had promised a
 * higher ballot. Every phase-1 quorum intersects it, so no higher ballot had completed phase 1 by then.
 */
export function confirmReads(state: MultiPaxosState): void {
  const { reads, self, peerById } = state;
  if (reads.rounds.length === 0) return;
  const confirmed = quorumIndex(state.q2, (id) => (id === self ? reads.round : (peerById.get(id)?.readAck ?? 0)));
  for (const round of takeConfirmed(reads, confirmed)) for (const read of round.reads) answer(state, read, round.index);
}

/** Forwards this turn's reads to the leader as one request, and retries requests that got no response. */
export function forwardReads(state: MultiPaxosState): void {
  const { reads, incarnation } = state;
  if (!hasForwards(reads)) return;
  if (state.leader === 0) return failForwards(state);
  const highest = higherBallot(state.promised, state.seen);
  for (const context of takeRequests(reads, state.now, state.options))
    send(state, state.leader, 'control', { kind: 'read-request', incarnation, context, highest }, false);
}

/** Fails all pending reads and drops the lease. Called when this member stops leading. */
export function failReads(state: MultiPaxosState): void {
  dropLease(state);
  for (const read of takeUnconfirmed(state.reads)) answer(state, read, undefined);
}

// Answers a local or forwarded read. An undefined `index` tells the requester to retry.
function answer(state: MultiPaxosState, read: WaitingRead, index: Index | undefined, leased = false): void {
  const { member, incarnation, context } = read;
  if (member === 0) return reportRead(state, context, index, leased);
  const reply = { incarnation, context, confirmed: index !== undefined, index: index ?? 0 };
  send(state, member, 'control', { kind: 'read-reply', ...reply, ...(leased && { leased }) }, false);
}
