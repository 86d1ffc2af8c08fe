import { at, invariant, lastOf, sliceEntries } from '@quorate/interface';
import type { EntryBatch, Index, JournalBatch, WriteNumber } from '@quorate/interface';
import { appendBatch, compactLog, truncateLog } from './entry-log.ts';
import type { EntryLog } from './entry-log.ts';
import { offsetAfter } from './log-cache.ts';
import { compactConfigs } from './logged-configs.ts';
import type { LoggedConfig } from './logged-configs.ts';
import { takeBatch, writeEntries } from './next-batch.ts';
import type { NextBatch } from './next-batch.ts';
import type { TurnState } from '../turn.ts';

/**
 * A log without holes, together with which part of it is durable and which is still to be written. The states of Raft and ZAB
 * extend it.
 */
export interface WrittenLog<M> extends TurnState<M> {
  readonly log: EntryLog;
  /** The payload offset of the commit index, comparable with `log.endOffset`. */
  commitOffset: number;
  /** The highest index that is durable on this member's disk. Only a truncation lowers it. */
  durableIndex: Index;
  /**
   * For each write in flight, the last index that it makes durable. A truncation lowers these indexes, so that completing an old
   * write never marks replacement entries as durable.
   */
  readonly writesInFlight: { readonly write: WriteNumber; last: Index; readonly since: number }[];
  readonly unwritten: NextBatch;
  /**
   * The number of the write that contains the current hard state. If `hardStateChanged` is true, the next write will contain a
   * newer one.
   */
  hardStateWrite: WriteNumber;
  hardStateChanged: boolean;
}

/** Appends a batch to the in-memory log and to the next journal write. */
export function appendEntries<M>(state: WrittenLog<M>, batch: EntryBatch): void {
  appendBatch(state.log, batch);
  writeEntries(state.unwritten, batch);
}

/**
 * Truncates the log from `from` on: in memory now, and on disk with the next write. Writes in flight then count only for the
 * remaining entries, so their completion is never mistaken for that of the replacement entries.
 */
export function truncateEntries<M>(state: WrittenLog<M>, from: Index): void {
  invariant(from > state.commitIndex, 'committed entries are never truncated');
  truncateLog(state.log, from);
  truncateWrites(state, from);
}

/** Applies a truncation to the next write, the writes in flight and the durable index, but not to the in-memory log. */
export function truncateWrites<M>(state: WrittenLog<M>, from: Index): void {
  const { unwritten } = state;
  unwritten.truncateFrom = Math.min(unwritten.truncateFrom ?? from, from);
  unwritten.entries = entriesBelow(unwritten.entries, from);
  state.durableIndex = Math.min(state.durableIndex, from - 1);
  for (const inFlight of state.writesInFlight) inFlight.last = Math.min(inFlight.last, from - 1);
}

function entriesBelow(entries: readonly EntryBatch[], from: Index): EntryBatch[] {
  const kept: EntryBatch[] = [];
  for (const batch of entries) {
    if (batch.first >= from) break;
    kept.push(lastOf(batch) < from ? batch : sliceEntries(batch, batch.first, from - 1));
  }
  return kept;
}

/** Drops the entries below `from`, which a snapshot covers: from memory now, and from disk later. */
export function compactEntries<M>(state: WrittenLog<M> & { readonly configs: LoggedConfig[] }, from: Index): void {
  const { log } = state;
  if (from - 1 <= log.baseIndex) return;
  compactLog(log, from - 1);
  compactConfigs(state.configs, from - 1);
  state.unwritten.compactBelow = from;
  state.commitOffset = offsetAfter(log, state.commitIndex);
}

/** Advances the commit index, which never decreases. */
export function advanceCommit<M>(state: WrittenLog<M>, index: Index, offset: number): void {
  invariant(index > state.commitIndex, 'the commit index only increases');
  invariant(index <= state.log.lastIndex, 'the commit index never exceeds the last log index');
  state.commitIndex = index;
  state.commitOffset = offset;
}

/** Takes this turn's journal batch, numbers it, and records what it will make durable. Returns undefined if nothing changed. */
export function takeWrite<M>(state: WrittenLog<M>, hardState: Uint8Array | undefined): JournalBatch | undefined {
  const batch = takeBatch(state.unwritten, hardState, state.commitIndex);
  if (batch === undefined) return undefined;
  const write = ++state.writeNumber;
  state.writesInFlight.push({ write, last: state.log.lastIndex, since: state.now });
  if (hardState === undefined) return batch;
  state.hardStateWrite = write;
  state.hardStateChanged = false;
  return batch;
}

/** Records that a write, and therefore every earlier one, is durable. Returns false if that was already known. */
export function recordPersisted<M>(state: WrittenLog<M>, write: WriteNumber): boolean {
  invariant(write <= state.writeNumber, 'only writes that were issued can complete');
  if (write <= state.persisted) return false;
  state.persisted = write;
  state.persistedAt = state.now;
  const { writesInFlight } = state;
  while (writesInFlight.length > 0 && at(writesInFlight, 0).write <= write)
    state.durableIndex = Math.max(state.durableIndex, writesInFlight.shift()?.last ?? 0);
  return true;
}

/** True if the current hard state is durable. A member may count itself towards a quorum only then. */
export function isHardStateDurable<M>(state: WrittenLog<M>): boolean {
  return !state.hardStateChanged && state.persisted >= state.hardStateWrite;
}

/**
 * Returns the number of the write that makes `index` durable, or 0 if it already is. Applying waits for this write, so that a
 * member applies only entries that are on its own disk.
 */
export function gateOf<M>(state: WrittenLog<M>, index: Index): WriteNumber {
  if (index <= state.durableIndex) return 0;
  const { writesInFlight } = state;
  let i = 0;
  while (i < writesInFlight.length && at(writesInFlight, i).last < index) i++;
  invariant(i < writesInFlight.length, 'a committed entry is durable or being written');
  return at(writesInFlight, i).write;
}
