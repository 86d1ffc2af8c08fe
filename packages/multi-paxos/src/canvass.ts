import { noEpoch } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import { isQuorum } from '@quorate/quorum';
import { send } from '@quorate/replicated-log';
import type { Ballot } from './ballot.ts';
import { campaign, reachesQuorum, resetElectionTimer } from './election.ts';
import { isInContact } from './heartbeats.ts';
import { lossOf } from './lost-leader.ts';
import type { ReadQueryReply } from './messages.ts';
import type { MultiPaxosState } from './state.ts';
import { tellChosenUpTo } from './teaching.ts';

// A timeout says only that this member hears no leader. So it asks the acceptors before its prepare deposes a leader that they hear, as
// Raft's pre-vote does. Nothing here matters for safety.

/** The question under way, and when this member last heard a leader that has a quorum. Volatile. */
export interface Canvass {
  /** 0: no question is under way. */
  context: number;
  readonly agreeing: Set<MemberId>;
  leaderHeardAt: number;
  /** The ballot whose latest heartbeat told of no quorum: its accepts are no sign of a working leader. */
  cutOff: Ballot;
}

export function createCanvass(): Canvass {
  return { context: 0, cutOff: noEpoch, agreeing: new Set(), leaderHeardAt: Number.NEGATIVE_INFINITY };
}

/** The election timeout has passed. */
export function onElectionTimeout(state: MultiPaxosState): void {
  const { canvass, incarnation, options, self } = state;
  // A learner may be the only member that knows the stop-sign which made the others acceptors.
  if (!state.isVoter) for (const { id, isVoter } of state.peers) if (isVoter) tellChosenUpTo(state, id);
  const maySpareLeader =
    options.damping && state.phase === 'idle' && state.seen.round > 0 && state.isVoter && reachesQuorum(state);
  if (!maySpareLeader || isQuorum(state.q1, (id) => id === self || lossOf(state, id) !== undefined))
    return campaign(state, false);
  resetElectionTimer(state);
  const context = ++state.quorumReads.lastContext;
  canvass.context = context;
  canvass.agreeing.clear();
  for (const { id, isVoter } of state.peers)
    if (isVoter) send(state, id, 'control', { kind: 'read-query', incarnation, context, canvass: true }, false);
}

/** True where this member knows a working leader other than the one that asks. */
export function hearsOtherLeader(state: MultiPaxosState, asker: MemberId): boolean {
  if (state.phase === 'steady') return isInContact(state);
  if (state.leader === 0 || state.leader === asker || lossOf(state, state.self) !== undefined) return false;
  return state.now - state.canvass.leaderHeardAt < state.options.electionTimeoutMs;
}

/** Prepares once a phase-1 quorum hears no leader. */
export function onCanvassReply(state: MultiPaxosState, from: MemberId, { context, hearsLeader }: ReadQueryReply): void {
  const { canvass } = state;
  if (context === 0 || context !== canvass.context || hearsLeader === true || state.phase !== 'idle') return;
  canvass.agreeing.add(from);
  if (isQuorum(state.q1, (id) => id === state.self || canvass.agreeing.has(id))) campaign(state, false);
}
