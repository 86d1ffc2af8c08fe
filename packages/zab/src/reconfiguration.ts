import { isChanged } from '@quorate/interface';
import type { Config } from '@quorate/interface';
import { mayFollow, successorAmong } from '@quorate/replicated-log';
import { startElection } from './election.ts';
import { zxidAt } from './log.ts';
import { activateConfigs, deriveMembership, proposeConfig } from './membership.ts';
import { isSettled } from './reads.ts';
import { becomeLooking } from './relations.ts';
import type { ZabState } from './state.ts';
import { onTransfer } from './transfer.ts';

// Shraer, Reed, Malkhi and Junqueira, "Dynamic Reconfiguration of Primary/Backup Clusters" (ATC 2012).

/** A change is one txn. Broadcast goes on behind it, with quorums of the old and the new voters, until its commit activates it. */
export function onReconfigure(state: ZabState, change: Config, expectedId: number): void {
  const { epoch, counter } = zxidAt(state.log, state.log.lastIndex);
  if (!isSettled(state) || state.transferTarget !== 0 || !mayFollow(state, change, expectedId))
    state.counters.refusedReconfigurations++;
  else if (epoch === state.currentEpoch && counter >= state.options.counterLimit) state.rollsOver = true;
  else proposeConfig(state, { ...change, id: expectedId + 1 });
}

/** A leader that has activated a configuration in which it has no vote designates the voter that has acknowledged most. */
export function maybeResign(state: ZabState): void {
  if (state.isVoter || state.role !== 'leading' || state.transferTarget !== 0) return;
  const successor = successorAmong(state.peers, state.active, ({ acked }) => acked);
  if (successor === undefined || state.phase !== 'broadcast') becomeLooking(state);
  else onTransfer(state, successor);
}

/**
 * Another member knows a later configuration to be active. This member may be needed in its elections before it can get the txn. That is
 * safe, because a quorum of the new voters holds the txn, and lets no member lead that lacks it.
 */
export function learnActivation(state: ZabState, { id, voters, learners, members }: Config): void {
  const active = { id, voters, learners, members };
  activateConfigs(state);
  if (!isChanged(active) || id <= state.active.id) return;

  // The relations of a leader end while it still knows their peers.
  if (state.role === 'leading') becomeLooking(state);
  deriveMembership(state, active);
  if (state.role === 'looking') startElection(state);
}
