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
import type { Sync } from './messages.ts';
import { isAccepted } from './state.ts';
import type { ZabState } from './state.ts';

// Linearizable reads. ZooKeeper's plain SYNC asks no quorum and is not linearizable (ZOOKEEPER-1675), so here the leader first
// confirms its leadership with a round of pings.

/**
 * True if this member leads in the broadcast phase and has applied its initial history, which contains everything that earlier
 * leaders committed.
 */
export function isSettled(state: ZabState): boolean {
  return state.role === 'leading' && state.phase === 'broadcast' && state.appliedIndex >= state.initialLast;
}

/** Handles a local request for a read point. A leader queues it, a follower forwards it, and without a leader it fails. */
export function onRead(state: ZabState, context: number): void {
  const { reads } = state;
  if (state.role === 'leading') reads.waiting.push({ member: 0, incarnation: 0, context });
  else if (isAccepted(state)) reads.toForward.push(context);
  else reportRead(state, context, undefined);
}

/** Handles a follower's request for a read point. */
export function onSync(state: ZabState, from: MemberId, { epoch, incarnation, context }: Sync): void {
  const read = { member: from, incarnation, context };
  if (needsNoRound(state, from, epoch)) answer(state, read, state.commitIndex);
  else if (!queueForwarded(state.reads, read)) answer(state, read, undefined);
}

/**
 * A request shows what a pong would: that its sender was still synchronised in our epoch after the read began. So if the two of us are a
 * quorum, as among three voters, the read is confirmed already. A lease has its own short cut.
 */
function needsNoRound(state: ZabState, from: MemberId, epoch: number): boolean {
  if (!isSettled(state) || state.options.lease !== undefined) return false;
  if (epoch !== state.newEpoch || state.peerById.get(from)?.stage !== 'synced') return false;
  return isQuorum(state.quorum, (id) => id === state.self || id === from);
}

/**
 * Serves waiting reads from the lease if possible, and otherwise starts one read round for all of them once the leader is
 * settled. Returns true if heartbeats must be sent now.
 */
export function startReadRound(state: ZabState): boolean {
  const leaseMoved = state.options.lease !== undefined && readByLease(state);
  return (isSettled(state) && beginReadRound(state.reads, state.commitIndex)) || leaseMoved;
}

// A leader that is about to step down releases its lease, so that the next leader need not wait for it to expire.
function readByLease(state: ZabState): boolean {
  const moved = maintainLease(state, isSettled(state) && state.transferTarget === 0, state.heartbeatDeadline);
  for (const read of takeLeased(state, (counts) => isQuorum(state.quorum, counts))) answer(state, read, state.commitIndex, true);
  return moved;
}

/**
 * Answers the read rounds that a quorum has confirmed. Each member of that quorum was still synchronised in our epoch after the
 * round began.
 */
export function confirmReads(state: ZabState): void {
  const { reads, self, peerById } = state;
  if (reads.rounds.length === 0) return;
  const confirmed = quorumIndex(state.quorum, (id) => (id === self ? reads.round : (peerById.get(id)?.readAck ?? 0)));
  for (const round of takeConfirmed(reads, confirmed)) for (const read of round.reads) answer(state, read, round.index);
}

/** Forwards this turn's reads to the leader as one request, and retries requests that got no response. */
export function forwardReads(state: ZabState): void {
  const { reads, incarnation } = state;
  if (!hasForwards(reads)) return;
  if (!isAccepted(state)) return failForwards(state);
  for (const context of takeRequests(reads, state.now, state.options))
    send(state, state.follower.leader, 'control', { kind: 'sync', epoch: state.currentEpoch, incarnation, context }, false);
}

/** Fails all pending reads and drops the lease. Called when this member stops leading. */
export function failReads(state: ZabState): void {
  dropLease(state);
  for (const read of takeUnconfirmed(state.reads)) answer(state, read, undefined);
}

// Answers a local or forwarded read. An undefined `index` tells the requester to retry.
function answer(state: ZabState, read: WaitingRead, index: Index | undefined, leased = false): void {
  const { member, incarnation, context } = read;
  if (member === 0) return reportRead(state, context, index, leased);
  // A follower may ask before its ACK-LD has arrived. In any other stage its session has ended: it has already failed these reads, and
  // may follow another leader by now.
  const stage = state.peerById.get(member)?.stage;
  if (stage !== 'synced' && stage !== 'new-leader') return;
  const reply = { epoch: state.currentEpoch, incarnation, context, confirmed: index !== undefined, index: index ?? 0 };
  send(state, member, 'control', { kind: 'sync-response', ...reply, ...(leased && { leased }) }, false);
}
