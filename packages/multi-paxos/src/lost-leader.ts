// A prepare deposes any leader, so a member that has lost its leader first asks whether a phase-1 quorum has lost it too. Each such
// member tells the others, which is its question and its answer in one message. Nothing here matters for safety.
import { sameEpoch } from '@quorate/interface';
import type { Index, MemberId } from '@quorate/interface';
import { isQuorum } from '@quorate/quorum';
import { send } from '@quorate/replicated-log';
import type { Ballot } from './ballot.ts';
import type { Learned } from './messages.ts';
import type { MultiPaxosState } from './state.ts';

/** A voter's word that it has lost the leader of `ballot`. */
export interface Loss {
  readonly ballot: Ballot;
  readonly chosenUpTo: Index;
  /** When the word came. It counts for one election timeout, because the message that takes it back may be lost. */
  readonly at: number;
}

/** A failure detector thinks that our leader is gone: we prepare early. Ballots keep this safe. */
export function onSuspect(state: MultiPaxosState, peer: MemberId): void {
  if (state.phase !== 'idle' || peer !== state.leader) return;
  const early = state.now + state.random() * state.options.electionTimeoutMs;
  if (state.isVoter) state.electionDeadline = Math.min(state.electionDeadline, early);
}

/** This member has lost its leader. */
export function onLeaderLost(state: MultiPaxosState, leader: MemberId): void {
  if (state.phase !== 'idle' || !state.isVoter || leader !== state.leader || lossOf(state, state.self) !== undefined) return;
  const message = { kind: 'learned', chosenUpTo: state.commitIndex, lost: state.seen } as const;
  tellVoters(state, message);
  noteLoss(state, state.self, message);
}

/** A new link: its other end has not heard of this member's loss, or has forgotten it with the old link. */
export function tellLossAgain(state: MultiPaxosState): void {
  const own = lossOf(state, state.self);
  if (own !== undefined) tellVoters(state, { kind: 'learned', chosenUpTo: own.chosenUpTo, lost: own.ballot });
}

/** A leader is heard. If it is the one that was lost, the others must no longer count this member against it. */
export function takeLossBack(state: MultiPaxosState): void {
  if (state.losses.size === 0) return;
  if (lossOf(state, state.self) !== undefined) tellVoters(state, { kind: 'learned', chosenUpTo: state.commitIndex });
  state.losses.delete(state.self);
}

/** Records what a voter says about its leader, also before this member has noticed anything itself. */
export function noteLoss(state: MultiPaxosState, from: MemberId, { lost, chosenUpTo }: Learned): void {
  if (lost === undefined) state.losses.delete(from);
  else state.losses.set(from, { ballot: lost, chosenUpTo, at: state.now });
  const own = lossOf(state, state.self);
  if (own === undefined || state.phase !== 'idle' || !isQuorum(state.q1, (id) => lossOf(state, id) !== undefined)) return;
  // Any member could lead; the one with the least to learn is ready first. The others follow in case that one reaches no quorum.
  const isFirst = state.peers.every(({ id }) => {
    const theirs = lossOf(state, id)?.chosenUpTo ?? -1;
    return theirs === own.chosenUpTo ? id < state.self : theirs < own.chosenUpTo;
  });
  state.electionDeadline = state.now + (isFirst ? 0 : state.options.heartbeatMs * (1 + state.random()));
}

/** A voter's word that it has lost the present leader, while that word counts. */
export function lossOf(state: MultiPaxosState, id: MemberId): Loss | undefined {
  const loss = state.losses.get(id);
  if (loss === undefined || !sameEpoch(loss.ballot, state.seen)) return undefined;
  return state.now - loss.at < state.options.electionTimeoutMs ? loss : undefined;
}

// Not the leader: an older version takes `learned` for the progress of a learner.
function tellVoters(state: MultiPaxosState, message: Learned): void {
  for (const { id, isVoter } of state.peers) if (isVoter && id !== state.leader) send(state, id, 'control', message, false);
}
