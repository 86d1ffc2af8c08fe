import { compareEpochs, noEpoch, sameEpoch } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import { noEntries, queueSend, releaseGrant, send, withGrant, withLeaseRequest } from '@quorate/replicated-log';
import { higherBallot } from '../ballot.ts';
import { isInContact } from '../election/check-quorum.ts';
import { learnRuns } from './choice.ts';
import { recordChosenElsewhere } from '../catch-up/gaps.ts';
import type { Heartbeat } from '../messages.ts';
import { followLeader, observeBallot } from '../election/roles.ts';
import { clearOfferIfPassed } from '../log/snapshot.ts';
import type { MultiPaxosState } from '../state.ts';

/** Sends a heartbeat to all peers if one is due or a read round has just begun. */
export function sendHeartbeats(state: MultiPaxosState, roundBegan: boolean): void {
  const regular = state.now >= state.heartbeat.deadline;
  if (!regular && !roundBegan) return;
  if (regular) {
    state.heartbeat.deadline = state.now + state.options.heartbeatMs;
    state.heartbeat.count++;
    state.transfer.asked = false;
  }
  const links: number[] = [];
  for (const peer of state.peers) {
    if (peer.link === 0) continue;
    if (regular) peer.checkDue = true;
    links.push(peer.link);
  }
  if (links.length === 0) return;
  const { ballot, firstSlot: chosenFrom, commitIndex: chosenUpTo, reads } = state;
  const message = {
    kind: 'heartbeat',
    ballot,
    chosenFrom,
    chosenUpTo,
    readRound: reads.round,
    inContact: isInContact(state),
  } as const;
  queueSend(state.out, { links, lane: 'control', gate: 0, message: withLeaseRequest(state, message), entries: noEntries });
}

/**
 * Handles a heartbeat, which never raises the promise. It announces chosen slots together with their ballot, because an older
 * local vote may be for another value.
 */
export function onHeartbeat(state: MultiPaxosState, from: MemberId, message: Heartbeat): void {
  const { ballot, chosenFrom, chosenUpTo, readRound, inContact } = message;
  const position = { epoch: ballot, round: readRound };
  // Release the grant even if the heartbeat has an earlier ballot: the next leader's Prepare may have overtaken it.
  if (message.lease !== true) releaseGrant(state, position);
  // This member follows only the highest ballot that it has seen, even if it has not promised that one. Without a Nack, a leader with a
  // lower ballot would go on, and the member would stay without a leader for as long as the owner of the higher one is down.
  const highest = higherBallot(state.promised, state.seen);
  if (compareEpochs(ballot, highest) < 0) return send(state, from, 'control', { kind: 'nack', ballot, promised: highest }, false);
  observeBallot(state, ballot);
  if (sameEpoch(ballot, state.seen)) state.canvass.cutOff = inContact ? noEpoch : ballot;
  followLeader(state, from, ballot, inContact);
  if (chosenFrom <= chosenUpTo) learnRuns(state, from, [{ from: chosenFrom, to: chosenUpTo, ballot }]);
  recordChosenElsewhere(state, chosenUpTo, from);
  const peer = state.peerById.get(from);
  if (peer !== undefined) clearOfferIfPassed(peer, chosenUpTo);
  const { commitIndex, log } = state;
  const answer = { kind: 'heartbeat-response', ballot, readRound, chosenUpTo: commitIndex, lastSlot: log.last } as const;
  send(state, from, 'control', message.lease === true ? withGrant(state, position, answer) : answer, false);
}
