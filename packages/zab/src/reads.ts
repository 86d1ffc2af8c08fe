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
import { isAccepted } from './follower.ts';
import type { Sync } from './messages.ts';
import type { ZabState } from './state.ts';

// The strengthened sync: plain SYNC asks no quorum, and is not linearizable (ZOOKEEPER-1675).

/** True on a leader in broadcast that has applied its initial history: everything an earlier leader may have committed is in it. */
export function isSettled(state: ZabState): boolean {
  return state.role === 'leading' && state.phase === 'broadcast' && state.appliedIndex >= state.initialLast;
}

/** A client of this member needs a read point. */
export function onRead(state: ZabState, context: number): void {
  const { reads } = state;
  if (state.role === 'leading') reads.waiting.push({ member: 0, incarnation: 0, context });
  else if (isAccepted(state)) reads.toForward.push(context);
  else tellRead(state, context, undefined);
}

/** A follower wants a read point. */
export function onSync(state: ZabState, from: MemberId, { incarnation, context }: Sync): void {
  const read = { member: from, incarnation, context };
  if (!queueForwarded(state.reads, read)) answer(state, read, undefined);
}

/** At the end of a turn of a settled leader: one round for every read that arrived before it. True where heartbeats must leave now. */
export function startReadRound(state: ZabState): boolean {
  const leaseMoved = state.options.lease !== undefined && readByLease(state);
  return (isSettled(state) && beginReadRound(state.reads, state.commitIndex)) || leaseMoved;
}

// A leader that is about to leave office gives its lease back, so that the next one need not wait.
function readByLease(state: ZabState): boolean {
  const moved = tendLease(state, isSettled(state) && state.transferTarget === 0, state.heartbeatDeadline);
  for (const read of takeLeased(state, (counts) => isQuorum(state.quorum, counts))) answer(state, read, state.commitIndex, true);
  return moved;
}

/** Answers the rounds that a quorum has confirmed: each member of it was synchronised in our epoch after the round had begun. */
export function confirmReads(state: ZabState): void {
  const { reads, self, peerById } = state;
  if (reads.rounds.length === 0) return;
  const confirmed = quorumIndex(state.quorum, (id) => (id === self ? reads.round : (peerById.get(id)?.readAck ?? 0)));
  for (const round of takeConfirmed(reads, confirmed)) for (const read of round.reads) answer(state, read, round.index);
}

/** At the end of a turn of a follower: forwards the turn's reads as one request, and asks again for those that got no answer. */
export function forwardReads(state: ZabState): void {
  const { reads, incarnation } = state;
  if (!hasForwards(reads)) return;
  if (!isAccepted(state)) return failForwards(state);
  for (const context of takeRequests(reads, state.now, state.options))
    send(state, state.follower.leader, 'control', { kind: 'sync', epoch: state.currentEpoch, incarnation, context }, false);
}

/** This member no longer leads: no round will be confirmed. */
export function failReads(state: ZabState): void {
  dropLease(state);
  for (const read of takeUnconfirmed(state.reads)) answer(state, read, undefined);
}

// Undefined: the read has to be asked again.
function answer(state: ZabState, read: WaitingRead, index: Index | undefined, leased = false): void {
  const { member, incarnation, context } = read;
  if (member === 0) return tellRead(state, context, index, leased);
  // The follower asked over a link that ended. It has given these reads up, and may follow another leader by now.
  if (state.peerById.get(member)?.stage !== 'synced') return;
  const reply = { epoch: state.currentEpoch, incarnation, context, confirmed: index !== undefined, index: index ?? 0 };
  send(state, member, 'control', { kind: 'sync-response', ...reply, ...(leased && { leased }) }, false);
}
