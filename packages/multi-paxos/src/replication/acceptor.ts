import { at, compareEpochs, lastOf, noops, sameEpoch, sliceEntries } from '@quorate/interface';
import type { EntryBatch, Index, MemberId } from '@quorate/interface';
import { recordGrant, send } from '@quorate/replicated-log';
import { nextRunFrom, runAt } from '../log/ballot-runs.ts';
import { agrees, learnRuns } from './choice.ts';
import { isDiskBehind, storeVotes } from '../log/durability.ts';
import { recordChosenElsewhere } from '../catch-up/gaps.ts';
import { bytesBetween } from '../log/log.ts';
import type { Accept, Accepted, HeartbeatResponse } from '../messages.ts';
import { becomeProbe, becomeStream, releaseInflight, takeLost } from './progress.ts';
import type { Peer } from './progress.ts';
import { proposeOwn } from './proposing.ts';
import { followLeader, observeBallot } from '../election/roles.ts';
import { addRange, clearRanges, endOfRange, endOfSegment, listRanges } from '../log/slot-ranges.ts';
import { clearOfferIfPassed, offerSnapshot } from '../log/snapshot.ts';
import { raisePromise } from '../state.ts';
import type { MultiPaxosState } from '../state.ts';

/**
 * Handles Accept: the acceptor's side of phase 2 (Paxos Made Simple §2.2). Each slot is accepted independently of the slots
 * around it.
 */
export function onAccept(state: MultiPaxosState, from: MemberId, message: Accept, entries: readonly EntryBatch[]): void {
  const { ballot } = message;
  if (compareEpochs(ballot, state.promised) < 0)
    return send(state, from, 'control', { kind: 'nack', ballot, promised: state.promised }, false);
  observeBallot(state, ballot);
  if (compareEpochs(ballot, state.promised) > 0) raisePromise(state, ballot);
  followLeader(state, from, ballot, !sameEpoch(ballot, state.canvass.cutOff));
  for (const batch of entries) if (!acceptBatch(state, from, batch)) return;
  learnRuns(state, from, message.chosen);
}

function acceptBatch(state: MultiPaxosState, from: MemberId, batch: EntryBatch): boolean {
  if (batch.first > state.log.last && batch.first > state.commitIndex) {
    if (isFull(state) || isDiskBehind(state)) return true;
    storeVotes(state, batch);
    scheduleAccepted(state, from, batch, lastOf(batch));
    return true;
  }
  return acceptPieces(state, from, batch);
}

/**
 * True if this acceptor has no memory for further votes. While it waits for earlier chosen values, it must keep all later votes
 * in memory. Above the limit it ignores new slots, as if the Accepts were lost, but still votes in open slots below its last
 * vote, so that the leader can fill holes.
 */
function isFull({ log, commitIndex, catchUp, limits }: MultiPaxosState): boolean {
  return catchUp.known > commitIndex && bytesBetween(log, commitIndex + 1, log.last) > limits.uncommittedBytes;
}

// Accepts a batch that overlaps earlier votes or chosen slots. A slot known to be chosen keeps its record and is acknowledged,
// because every higher ballot must propose the chosen value again (Paxos Made Simple §2.2).
function acceptPieces(state: MultiPaxosState, from: MemberId, batch: EntryBatch): boolean {
  const { log, chosen } = state;
  let slot = batch.first;
  while (slot <= lastOf(batch)) {
    if (slot <= log.base) {
      // A compacted slot cannot be compared with the proposal, so it is never acknowledged. The snapshot offer tells the proposer
      // that the slot is already chosen.
      const peer = state.peerById.get(from);
      if (peer !== undefined) offerSnapshot(state, peer);
      slot = log.base + 1;
      continue;
    }
    if (slot > log.last && isFull(state)) return true;
    const held = runAt(log.runs, slot);
    const known = slot <= state.commitIndex ? state.commitIndex : endOfRange(chosen, slot);
    const end = Math.min(
      lastOf(batch),
      known === 0 ? endOfSegment(chosen, slot) : known,
      held === undefined ? nextRunFrom(log.runs, slot) - 1 : held.to,
    );
    // A ballot proposes only one value per slot, so a repeated Accept changes nothing.
    if (known !== 0 || (held !== undefined && sameEpoch(held.ballot, batch.epoch))) {
      if (!agrees(state, batch, slot, end)) return false;
    } else storeVotes(state, sliceEntries(batch, slot, end));
    scheduleAccepted(state, from, { epoch: batch.epoch, first: slot }, end);
    slot = end + 1;
  }
  return true;
}

function scheduleAccepted(
  state: MultiPaxosState,
  to: MemberId,
  { epoch, first }: Pick<EntryBatch, 'epoch' | 'first'>,
  last: Index,
): void {
  const { pendingAccepted } = state;
  if (pendingAccepted.slots.count > 0 && !sameEpoch(pendingAccepted.ballot, epoch)) sendAccepted(state);
  pendingAccepted.to = to;
  pendingAccepted.ballot = epoch;
  addRange(pendingAccepted.slots, first, last);
}

/**
 * Sends one Accepted for all Accepts of this turn. It is held until the votes are durable, since otherwise a crash could undo a
 * chosen value.
 */
export function sendAccepted(state: MultiPaxosState): void {
  const { to, ballot, slots } = state.pendingAccepted;
  if (slots.count === 0) return;
  send(state, to, 'log', { kind: 'accepted', ballot, runs: listRanges(slots) }, true);
  clearRanges(slots);
}

/**
 * Handles Accepted: the leader's side of phase 2, in which each slot is counted separately. Returns an error text if the response
 * violates the protocol.
 */
export function onAccepted(state: MultiPaxosState, peer: Peer, { ballot, runs }: Accepted): string | undefined {
  if (state.phase !== 'steady' || !sameEpoch(ballot, state.ballot)) return undefined;
  peer.respondedAt = state.now;
  for (const { from, to } of runs) {
    if (to >= state.nextSlot) return 'an Accepted for slots that were never proposed';
    releaseInflight(peer.inflight, from, to);
    if (to <= state.commitIndex) continue;
    addRange(peer.acked, Math.max(from, state.commitIndex + 1), to);
    state.choiceChecked = false;
  }
  peer.progressed = true;
  if (peer.mode === 'probe') becomeStream(peer, Math.max(state.commitIndex + 1, state.firstSlot));
  return undefined;
}

/** Handles a heartbeat response. Once per regular heartbeat it also schedules Accepts that seem lost for retransmission. */
export function onHeartbeatResponse(state: MultiPaxosState, peer: Peer, message: HeartbeatResponse): string | undefined {
  if (state.phase !== 'steady' || !sameEpoch(message.ballot, state.ballot)) return undefined;
  if (message.readRound > state.reads.round) return 'a confirmation of a read round that was never started';
  peer.respondedAt = state.now;
  if (message.readRound > peer.readAck) peer.readAck = message.readRound;
  if (message.grant !== undefined) recordGrant(state, peer.id, { round: message.readRound, ms: message.grant.ms });
  peer.reportedUpTo = message.chosenUpTo;
  clearOfferIfPassed(peer, message.chosenUpTo);
  if (!peer.isVoter) recordLearned(peer, message.chosenUpTo);
  else if (message.lastSlot >= state.nextSlot) closeGap(state, message.lastSlot);
  if (!peer.checkDue || !peer.isVoter) return undefined;
  peer.checkDue = false;
  // An acceptor that learned a value from elsewhere may never acknowledge it, so free the window. If the slot is still open here,
  // this leader catches up on it too.
  releaseInflight(peer.inflight, 0, message.chosenUpTo);
  recordChosenElsewhere(state, message.chosenUpTo, peer.id);
  if (state.now < peer.sendingUntil) return undefined;
  const lostBefore = state.heartbeat.count - state.heartbeat.resendAfter;
  if (peer.mode === 'probe') peer.probePending = true;
  else if (peer.inflight.count > 0 && !peer.progressed) {
    if (at(peer.inflight.beats, peer.inflight.head) < lostBefore) becomeProbe(peer);
  } else takeLost(peer.inflight, lostBefore, peer.resend);
  peer.progressed = false;
  return undefined;
}

/** Records a learner's progress, which frees room in its window. */
export function recordLearned(peer: Peer, chosenUpTo: Index): void {
  if (chosenUpTo < peer.learnedUpTo) return;
  peer.learnedUpTo = chosenUpTo;
  if (peer.next <= chosenUpTo) peer.next = chosenUpTo + 1;
  releaseInflight(peer.inflight, 0, chosenUpTo);
}

const maxNoopsPerGap = 65_536;

/**
 * Fills slots with no-ops up to a peer's vote that lies beyond everything this leader proposed. Otherwise a quorum read that
 * waits for that slot to be chosen would wait for ever while the leader is idle. No promise reported the vote, so the leader is
 * free to propose any value there.
 */
function closeGap(state: MultiPaxosState, lastSlot: Index): void {
  const { nextSlot, commitIndex, ballot } = state;
  if (commitIndex < nextSlot - 1 || state.instance.isStopping) return;
  const count = Math.min(lastSlot - nextSlot + 1, maxNoopsPerGap);
  state.counters.holesFilled += count;
  if (state.tracing) state.out.trace.push({ event: 'holeFilled', slot: nextSlot, count });
  proposeOwn(state, noops(nextSlot, count, ballot));
}
