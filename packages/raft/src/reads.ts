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
  tellRead,
  tendLease,
} from '@quorate/replicated-log';
import type { WaitingRead } from '@quorate/replicated-log';
import type { ReadIndex } from './messages.ts';
import type { RaftState } from './state.ts';

// Thesis §6.4, "ReadIndex". Reads wait until the leader has committed an entry of its own term: before, it does not know which entries are
// committed, and would answer with an old value.

/** True on a leader whose own no-op is applied here: everything an earlier leader may have committed is too. */
export function isSettled(state: RaftState): boolean {
  return state.role === 'leader' && state.appliedIndex >= state.termStart;
}

/** A client of this member needs a read point. */
export function onRead(state: RaftState, context: number): void {
  const { reads } = state;
  if (state.role === 'leader') reads.waiting.push({ member: 0, incarnation: 0, context });
  else if (state.leader !== 0 && state.links.has(state.leader)) reads.toForward.push(context);
  else tellRead(state, context, undefined);
}

/** A follower wants a read point. Its term is ours. */
export function onReadIndex(state: RaftState, from: MemberId, { incarnation, context }: ReadIndex): void {
  const read = { member: from, incarnation, context };
  if (state.role !== 'leader' || !queueForwarded(state.reads, read)) answer(state, read, undefined);
}

/** At the end of a turn of a settled leader: one round for every read that arrived before it. True where heartbeats must leave now. */
export function startReadRound(state: RaftState): boolean {
  const leaseMoved = state.options.lease !== undefined && readByLease(state);
  return (isSettled(state) && beginReadRound(state.reads, state.commitIndex)) || leaseMoved;
}

// A leader that is about to leave office gives its lease back, so that the next one need not wait.
function readByLease(state: RaftState): boolean {
  const moved = tendLease(state, isSettled(state) && state.transferTarget === 0, state.heartbeatDeadline);
  for (const read of takeLeased(state, (counts) => isQuorum(state.quorum, counts))) answer(state, read, state.commitIndex, true);
  return moved;
}

/** Answers the rounds that a quorum has confirmed: each member of it was in our term after the round had begun. */
export function confirmReads(state: RaftState): void {
  const { reads, self, peerById } = state;
  if (reads.rounds.length === 0) return;
  const confirmed = quorumIndex(state.quorum, (id) => (id === self ? reads.round : (peerById.get(id)?.readAck ?? 0)));
  for (const round of takeConfirmed(reads, confirmed)) for (const read of round.reads) answer(state, read, round.index);
}

/** At the end of a turn of a follower: forwards the turn's reads as one request, and asks again for those that got no answer. */
export function forwardReads(state: RaftState): void {
  const { reads, incarnation } = state;
  if (!hasForwards(reads)) return;
  if (state.leader === 0) return failForwards(state);
  for (const context of takeRequests(reads, state.now, state.options))
    send(state, state.leader, 'control', { kind: 'read-index', term: state.currentTerm, incarnation, context }, false);
}

/** This member no longer leads: no round will be confirmed. */
export function failReads(state: RaftState): void {
  dropLease(state);
  for (const read of takeUnconfirmed(state.reads)) answer(state, read, undefined);
}

// Undefined: the read has to be asked again.
function answer(state: RaftState, read: WaitingRead, index: Index | undefined, leased = false): void {
  const { member, incarnation, context } = read;
  if (member === 0) return tellRead(state, context, index, leased);
  const reply = { term: state.currentTerm, incarnation, context, confirmed: index !== undefined, index: index ?? 0 };
  send(state, member, 'control', { kind: 'read-index-response', ...reply, ...(leased && { leased }) }, false);
}
