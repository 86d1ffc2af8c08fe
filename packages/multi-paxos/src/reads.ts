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
import type { ReadRequest } from './messages.ts';
import type { MultiPaxosState } from './state.ts';

// Reads wait until the leader has applied all that earlier leaders may have had chosen. It is the first to know a choice, so that no client
// has an answer from beyond its highest contiguous chosen slot.

/** True on a leader that has applied every slot which an earlier leader may have had chosen. */
export function isSettled(state: MultiPaxosState): boolean {
  return state.phase === 'steady' && state.appliedIndex >= state.settledSlot;
}

/** A client of this member needs a read point from the leader. */
export function onLeaderRead(state: MultiPaxosState, context: number): void {
  const { reads } = state;
  if (state.phase === 'steady') reads.waiting.push({ member: 0, incarnation: 0, context });
  else if (state.leader !== 0 && state.links.has(state.leader)) reads.toForward.push(context);
  else tellRead(state, context, undefined);
}

/** A follower wants a read point. */
export function onReadRequest(state: MultiPaxosState, from: MemberId, { incarnation, context }: ReadRequest): void {
  const read = { member: from, incarnation, context };
  if (state.phase !== 'steady' || !queueForwarded(state.reads, read)) answer(state, read, undefined);
}

/** At the end of a turn of a settled leader: one round for every read that arrived before it. True where heartbeats must leave now. */
export function startReadRound(state: MultiPaxosState): boolean {
  const leaseMoved = state.options.lease !== undefined && readByLease(state);
  return (isSettled(state) && beginReadRound(state.reads, state.commitIndex)) || leaseMoved;
}

// A leader that is about to leave office gives its lease back, so that the next one need not wait.
function readByLease(state: MultiPaxosState): boolean {
  const moved = tendLease(
    state,
    isSettled(state) && state.transfer.target === 0 && !state.instance.isStopping,
    state.heartbeat.deadline,
  );
  for (const read of takeLeased(state, (counts) => isQuorum(state.q2, counts))) answer(state, read, state.commitIndex, true);
  return moved;
}

/**
 * Answers the rounds that a phase-2 quorum has confirmed: each member of it had promised nothing above our ballot after the round began. A
 * phase-1 quorum of a higher ballot meets every phase-2 quorum, so none was complete then.
 */
export function confirmReads(state: MultiPaxosState): void {
  const { reads, self, peerById } = state;
  if (reads.rounds.length === 0) return;
  const confirmed = quorumIndex(state.q2, (id) => (id === self ? reads.round : (peerById.get(id)?.readAck ?? 0)));
  for (const round of takeConfirmed(reads, confirmed)) for (const read of round.reads) answer(state, read, round.index);
}

/** At the end of a turn of a follower: forwards the turn's reads as one request, and asks again for those that got no answer. */
export function forwardReads(state: MultiPaxosState): void {
  const { reads, incarnation } = state;
  if (!hasForwards(reads)) return;
  if (state.leader === 0) return failForwards(state);
  for (const context of takeRequests(reads, state.now, state.options))
    send(state, state.leader, 'control', { kind: 'read-request', incarnation, context }, false);
}

/** This member no longer leads: no round will be confirmed. */
export function failReads(state: MultiPaxosState): void {
  dropLease(state);
  for (const read of takeUnconfirmed(state.reads)) answer(state, read, undefined);
}

// Undefined: the read has to be asked again.
function answer(state: MultiPaxosState, read: WaitingRead, index: Index | undefined, leased = false): void {
  const { member, incarnation, context } = read;
  if (member === 0) return tellRead(state, context, index, leased);
  const reply = { incarnation, context, confirmed: index !== undefined, index: index ?? 0 };
  send(state, member, 'control', { kind: 'read-reply', ...reply, ...(leased && { leased }) }, false);
}
