import { invariant, lastOf, payloadBytes, placeEntries } from '@quorate/interface';
import type { EntryBatch, ProposalRun } from '@quorate/interface';
import { tellAppended } from '@quorate/replicated-log';
import { storeVotes } from './durability.ts';
import type { MultiPaxosState } from './state.ts';
import { isStopSign } from './stop-sign.ts';

/** Takes the next free slots for a run of commands, or refuses it as a whole. The cost does not depend on the number of commands. */
export function onPropose(state: MultiPaxosState, run: ProposalRun): void {
  if (run.count === 0) return;
  const { firstId: first, count } = run;
  const { out, openBytes } = state;
  if (state.phase !== 'steady')
    out.rejected.push({ first, count, reason: state.phase === 'preparing' ? 'not-ready' : 'not-leader' });
  else if (state.transfer.target !== 0 || state.instance.isStopping) out.rejected.push({ first, count, reason: 'transferring' });
  // A run alone may exceed the limit, or it could never be proposed.
  else if (openBytes > 0 && openBytes + payloadBytes(run) > state.limits.uncommittedBytes)
    out.rejected.push({ first, count, reason: 'overloaded' });
  else {
    const batch = placeEntries(run, state.nextSlot, state.ballot, 'command');
    tellAppended(out, { first, count, index: batch.first, epoch: state.ballot });
    proposeOwn(state, batch);
  }
}

/** The leader votes for its own proposal; accepts leave at the end of the turn, from cursors. */
export function proposeOwn(state: MultiPaxosState, batch: EntryBatch): void {
  invariant(!state.instance.isStopping, 'nothing is proposed behind a stop-sign');
  state.instance.isStopping = isStopSign(batch);
  storeVotes(state, batch);
  state.openBytes += payloadBytes(batch);
  if (lastOf(batch) >= state.nextSlot) state.nextSlot = lastOf(batch) + 1;
}
