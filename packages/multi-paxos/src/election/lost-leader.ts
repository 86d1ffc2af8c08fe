// Fast failover when the replica reports that the leader is gone. A Prepare deposes any leader, so a member first waits until a
// phase-1 quorum has lost the leader too. Each member announces its own loss to the others, so no separate request and response
// are needed. Nothing in this file affects safety.
import { sameEpoch } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import { isQuorum } from '@quorate/quorum';
import { send } from '@quorate/replicated-log';
import type { Learned } from '../messages.ts';
import type { MultiPaxosState } from '../state.ts';
import type { Loss } from '../substates.ts';

/**
 * Called when the failure detector suspects a peer. If it is our leader, the election timer fires within one timeout. A wrong
 * suspicion cannot affect safety.
 */
export function onSuspect(state: MultiPaxosState, peer: MemberId): void {
  if (state.phase !== 'idle' || peer !== state.leader) return;
  const early = state.now + state.random() * state.options.electionTimeoutMs;
  if (state.isVoter) state.electionDeadline = Math.min(state.electionDeadline, early);
}

/** Called when the replica reports the leader as lost, or the leader says that it cannot make progress. Announces that to the other voters. */
export function onLeaderLost(state: MultiPaxosState, leader: MemberId): void {
  if (state.phase !== 'idle' || !state.isVoter || leader !== state.leader || lossOf(state, state.self) !== undefined) return;
  const message = { kind: 'learned', chosenUpTo: state.commitIndex, lost: state.seen } as const;
  sendToVoters(state, message);
  recordLoss(state, state.self, message);
}

/** Repeats our loss report after a link has come up. The peer either never got it, or discarded it when the old link ended. */
export function resendLoss(state: MultiPaxosState): void {
  const own = lossOf(state, state.self);
  if (own !== undefined) sendToVoters(state, { kind: 'learned', chosenUpTo: own.chosenUpTo, lost: own.ballot });
}

/** Called when a leader is heard from. If we had reported that leader as lost, the report is retracted. */
export function retractLoss(state: MultiPaxosState): void {
  if (state.losses.size === 0) return;
  if (lossOf(state, state.self) !== undefined) sendToVoters(state, { kind: 'learned', chosenUpTo: state.commitIndex });
  state.losses.delete(state.self);
}

/**
 * Records or retracts a voter's loss report, even if this member has not noticed a failure itself. Schedules an election once a
 * phase-1 quorum, including this member, has lost the leader.
 */
export function recordLoss(state: MultiPaxosState, from: MemberId, { lost, chosenUpTo }: Learned): void {
  if (lost === undefined) state.losses.delete(from);
  else state.losses.set(from, { ballot: lost, chosenUpTo, at: state.now });
  const own = lossOf(state, state.self);
  if (own === undefined || state.phase !== 'idle' || !isQuorum(state.q1, (id) => lossOf(state, id) !== undefined)) return;
  // Any voter could lead, but the one with the most chosen slots is ready soonest, so it goes first. The others start a little
  // later, in case it reaches no quorum.
  const isFirst = state.peers.every(({ id }) => {
    const theirs = lossOf(state, id)?.chosenUpTo ?? -1;
    return theirs === own.chosenUpTo ? id < state.self : theirs < own.chosenUpTo;
  });
  state.electionDeadline = state.now + (isFirst ? 0 : state.options.heartbeatMs * (1 + state.random()));
}

/** Returns a voter's report that it has lost the current leader, or undefined if there is none or it has expired. */
export function lossOf(state: MultiPaxosState, id: MemberId): Loss | undefined {
  const loss = state.losses.get(id);
  if (loss === undefined || !sameEpoch(loss.ballot, state.seen)) return undefined;
  return state.now - loss.at < state.options.electionTimeoutMs ? loss : undefined;
}

// Skip the leader, because an older version would mistake `learned` for a learner's progress report.
function sendToVoters(state: MultiPaxosState, message: Learned): void {
  for (const { id, isVoter } of state.peers) if (isVoter && id !== state.leader) send(state, id, 'control', message, false);
}
