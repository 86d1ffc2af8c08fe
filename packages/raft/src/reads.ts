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
import type { ReadIndex } from './messages.ts';
import type { RaftState } from './state.ts';

// Linearizable reads with ReadIndex (thesis §6.4). Reads wait until the leader has applied an entry of its own term. Before that
// it does not know which entries are committed, and could return a stale value.

/** True if this member leads and has applied its own no-op, and therefore everything that earlier leaders committed. */
export function isSettled(state: RaftState): boolean {
  return state.role === 'leader' && state.appliedIndex >= state.termStart;
}

/** Handles a local request for a read point. A leader queues it, a follower forwards it, and without a leader it fails. */
export function onRead(state: RaftState, context: number): void {
  const { reads } = state;
  if (state.role === 'leader') reads.waiting.push({ member: 0, incarnation: 0, context });
  else if (state.leader !== 0 && state.links.has(state.leader)) reads.toForward.push(context);
  else reportRead(state, context, undefined);
}

/** Handles a follower's request for a read point. The caller has checked that it is of the current term. */
export function onReadIndex(state: RaftState, from: MemberId, { incarnation, context }: ReadIndex): void {
  const read = { member: from, incarnation, context };
  if (needsNoRound(state, from)) answer(state, read, state.commitIndex);
  else if (state.role !== 'leader' || !queueForwarded(state.reads, read)) answer(state, read, undefined);
}

/**
 * A request shows what the response to a heartbeat would: that its sender was still in our term after the read began. So if the two of us
 * are a quorum, as among three voters, the read is confirmed already. A follower that gets no commit notices needs the round's heartbeat to
 * learn the commit index, and a lease has its own short cut.
 */
function needsNoRound(state: RaftState, from: MemberId): boolean {
  const { options, self } = state;
  if (!isSettled(state) || options.commitNotice !== 'eager' || options.lease !== undefined) return false;
  return isQuorum(state.quorum, (id) => id === self || id === from);
}

/**
 * Serves waiting reads from the lease if possible, and otherwise starts one read round for all of them once the leader is
 * settled. Returns true if heartbeats must be sent now.
 */
export function startReadRound(state: RaftState): boolean {
  const leaseMoved = state.options.lease !== undefined && readByLease(state);
  return (isSettled(state) && beginReadRound(state.reads, state.commitIndex)) || leaseMoved;
}

// A leader that is about to step down releases its lease, so that the next leader need not wait for it to expire.
function readByLease(state: RaftState): boolean {
  const moved = maintainLease(state, isSettled(state) && state.transferTarget === 0, state.heartbeatDeadline);
  for (const read of takeLeased(state, (counts) => isQuorum(state.quorum, counts))) answer(state, read, state.commitIndex, true);
  return moved;
}

/**
 * Answers the read rounds that a quorum has confirmed. Each member of that quorum was still in our term after the round began.
 */
export function confirmReads(state: RaftState): void {
  const { reads, self, peerById } = state;
  if (reads.rounds.length === 0) return;
  const confirmed = quorumIndex(state.quorum, (id) => (id === self ? reads.round : (peerById.get(id)?.readAck ?? 0)));
  for (const round of takeConfirmed(reads, confirmed)) for (const read of round.reads) answer(state, read, round.index);
}

/** Forwards this turn's reads to the leader as one request, and retries requests that got no response. */
export function forwardReads(state: RaftState): void {
  const { reads, incarnation } = state;
  if (!hasForwards(reads)) return;
  if (state.leader === 0) return failForwards(state);
  for (const context of takeRequests(reads, state.now, state.options))
    send(state, state.leader, 'control', { kind: 'read-index', term: state.currentTerm, incarnation, context }, false);
}

/** Fails all pending reads and drops the lease. Called when this member stops leading. */
export function failReads(state: RaftState): void {
  dropLease(state);
  for (const read of takeUnconfirmed(state.reads)) answer(state, read, undefined);
}

// Answers a local or forwarded read. An undefined `index` tells the requester to retry.
function answer(state: RaftState, read: WaitingRead, index: Index | undefined, leased = false): void {
  const { member, incarnation, context } = read;
  if (member === 0) return reportRead(state, context, index, leased);
  const reply = { term: state.currentTerm, incarnation, context, confirmed: index !== undefined, index: index ?? 0 };
  send(state, member, 'control', { kind: 'read-index-response', ...reply, ...(leased && { leased }) }, false);
}
