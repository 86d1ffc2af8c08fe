import { at, invariant, lastOf, payloadBytes, sameEpoch } from '@quorate/interface';
import type { EntryBatch, Index, WriteNumber } from '@quorate/interface';
import { writeEntries } from '@quorate/replicated-log';
import { putVotes } from './log.ts';
import { addRange } from './slot-ranges.ts';
import type { MultiPaxosState } from '../state.ts';

/** Stores votes: in memory now, and on disk with the next write. */
export function storeVotes(state: MultiPaxosState, batch: EntryBatch): void {
  putVotes(state.log, batch);
  recordConfigSlots(state, batch);
  writeEntries(state.unwritten, batch);
}

/**
 * Records that a write, and therefore every earlier one, is durable. The leader's own votes count only now, because a crash could
 * have undone them before. Returns false if the write was already known to be durable.
 */
export function recordPersisted(state: MultiPaxosState, write: WriteNumber): boolean {
  invariant(write <= state.writeNumber, 'only writes that were issued can complete');
  if (write <= state.persisted) return false;
  state.persisted = write;
  state.persistedAt = state.now;
  const { writesInFlight, ownAcked, ballot, phase } = state;
  while (writesInFlight.length > 0 && at(writesInFlight, 0).write <= write) {
    const entries = writesInFlight.shift()?.entries ?? [];
    for (const batch of entries) state.writingBytes -= payloadBytes(batch);
    if (phase !== 'steady') continue;
    for (const batch of entries) {
      if (!sameEpoch(batch.epoch, ballot) || lastOf(batch) <= state.commitIndex) continue;
      addRange(ownAcked, Math.max(batch.first, state.commitIndex + 1), lastOf(batch));
      state.choiceChecked = false;
    }
  }
  return true;
}

/**
 * True if so much waits for the disk that this member takes no new slots. The leader's window alone is no bound, because probes,
 * catch-up and a learner's replies do not wait for the disk. One window is for the leader's Accepts, and one for catch-up.
 */
export function isDiskBehind({ writingBytes, limits }: MultiPaxosState): boolean {
  return writingBytes > 2 * limits.windowBytes;
}

/** Returns the number of the write after which all slots up to `slot` are durable here, or 0 if they already are. */
export function gateOf(state: MultiPaxosState, slot: Index): WriteNumber {
  const { writesInFlight } = state;
  for (let i = writesInFlight.length - 1; i >= 0; i--) {
    const { write, lowest } = at(writesInFlight, i);
    if (lowest <= slot) return write;
  }
  return 0;
}

/** Returns the highest slot up to which all entries are chosen and durable, and may therefore be evicted from memory. */
export function durableUpTo(state: MultiPaxosState): Index {
  let upTo = state.commitIndex;
  for (const { lowest } of state.writesInFlight) if (lowest <= upTo) upTo = lowest - 1;
  return upTo;
}

/** Records the slots in which a configuration was voted on. It takes effect only if it is chosen there. */
export function recordConfigSlots(state: MultiPaxosState, batch: EntryBatch): void {
  if (batch.kind !== 'config') return;
  for (let slot = batch.first; slot <= lastOf(batch); slot++) if (!state.configSlots.includes(slot)) state.configSlots.push(slot);
}
