import { compareEpochs, isChanged } from '@quorate/interface';
import type { Config, EntryBatch } from '@quorate/interface';
import { configsOf, mayFollow, send, successorAmong } from '@quorate/replicated-log';
import { instanceOf, openingBallot } from './ballot.ts';
import { campaign } from './election.ts';
import { proposeConfig } from './membership.ts';
import { quorumProblem } from './options.ts';
import { isSettled } from './reads.ts';
import { governing } from './state.ts';
import type { MultiPaxosState } from './state.ts';

// Stoppable Paxos (Lamport, Malkhi and Zhou 2008): a changed configuration is the last value that its instance of Paxos chooses. The next
// instance has the new acceptors, and begins with a phase 1 of its own in the next slot.

/** Proposes the stop-sign. Commands are refused from now until the next instance has a leader. */
export function onReconfigure(state: MultiPaxosState, change: Config, expectedId: number): void {
  const isFree = isSettled(state) && state.transfer.target === 0 && !state.instance.isStopping;
  if (isFree && mayFollow(state, change, expectedId) && quorumProblem(state.options, change.voters.length) === undefined)
    proposeConfig(state, { ...change, id: expectedId + 1 });
  else state.counters.refusedReconfigurations++;
}

/** True for the entry that ends an instance. A leader proposes it alone, in one slot. */
export function isStopSign(batch: EntryBatch): boolean {
  return batch.kind === 'config' && configsOf(batch).some(({ config }) => isChanged(config));
}

/**
 * True for a vote of phase 1 that cannot have been chosen, and must not be: one of an earlier instance, which lies behind that instance's
 * stop-sign, or a stop-sign that a higher ballot has passed, because the values behind it may be chosen.
 */
export function isVoid(state: MultiPaxosState, vote: EntryBatch, votes: readonly EntryBatch[]): boolean {
  if (instanceOf(vote.epoch) < state.instance.number) return true;
  return isStopSign(vote) && votes.some(({ first, epoch }) => first > vote.first && compareEpochs(epoch, vote.epoch) > 0);
}

/** This leader has seen its stop-sign chosen: it leads the next instance too, or names an acceptor of it. */
export function openNextInstance(state: MultiPaxosState): void {
  if (state.isVoter) return campaign(state, true);
  const successor = successorAmong(state.peers, governing(state), ({ heardAt }) => heardAt);
  const ballot = openingBallot(state.instance.number, state.self);
  if (successor !== undefined) send(state, successor, 'control', { kind: 'take-over', ballot }, false);
}
