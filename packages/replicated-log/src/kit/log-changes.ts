import { lastOf, payloadBytes, placeEntries, sliceEntries } from '@quorate/interface';
import type { EntryBatch, Index, MemberId, ProposalRun, SnapshotMeta } from '@quorate/interface';
import { compactLog, epochAt, resetLog } from '../log/entry-log.ts';
import { offsetAfter, tailStart } from '../log/log-cache.ts';
import { advanceCommit, appendEntries, truncateEntries, truncateWrites } from '../log/written-log.ts';
import { reportAppended } from '../outbox.ts';
import { isReady } from './state.ts';
import type { KitState } from './state.ts';
import type { LogSlice } from './protocol.ts';

export function commitUpTo(state: KitState, index: Index): void {
  if (index > state.commitIndex) advanceCommit(state, index, offsetAfter(state.log, index));
}

/** Appends proposals on a leader that has room for them, and rejects them otherwise. */
export function propose(state: KitState, run: ProposalRun): void {
  const { log, out, limits } = state;
  const { firstId: first, count } = run;
  const uncommitted = log.endOffset - state.commitOffset;
  const isFull = uncommitted > 0 && uncommitted + payloadBytes(run) > limits.uncommittedBytes;
  // The replica learns of readiness at the end of a turn, and expects no proposal to be accepted before that.
  const isOpen = isReady(state) && state.lastRole.ready;
  if (!isOpen || isFull) {
    const ofLeader = isOpen ? 'overloaded' : 'not-ready';
    out.rejected.push({ first, count, reason: state.role === 'leader' ? ofLeader : 'not-leader' });
    return;
  }
  const epoch = { round: state.epoch, owner: 0 };
  reportAppended(out, { first, count, index: log.lastIndex + 1, epoch });
  if (count > 0) appendEntries(state, placeEntries(run, log.lastIndex + 1, epoch, 'command'));
}

/** Implements `ProtocolMember.accept`. Returns an error text for a slice that no correct member sends. */
export function acceptSlice(state: KitState, peer: MemberId, slice: LogSlice): Index | undefined | string {
  const { after, epoch, entries, snapshot } = slice;
  if (state.role === 'leader') return 'a slice for a leader, which must call follow() or elect() before accept()';
  if ((entries.at(-1)?.epoch.round ?? epoch) > state.epoch)
    return "a slice of a later epoch than this member's, which must call follow() or elect() before accept()";
  const follows = after < state.log.baseIndex || epochAt(state.log, after) === epoch;
  if (!follows && after <= state.commitIndex) return contradiction;
  if (!follows && snapshot === undefined) return undefined;
  if (!follows && snapshot !== undefined) {
    // A running download is not restarted for a newer snapshot, or a busy sender could keep it from ever finishing.
    if (state.download?.peer !== peer) {
      cancelDownload(state);
      state.download = { peer, meta: snapshot };
      state.out.snapshots.push({ do: 'receive', peer, meta: snapshot });
    }
    return state.commitIndex;
  }
  if (snapshot !== undefined || entries.length > 0) cancelDownload(state);
  if (snapshot !== undefined) commitUpTo(state, after);
  for (const batch of entries) if (!merge(state, batch)) return contradiction;
  const last = entries.at(-1);
  return last === undefined ? after : lastOf(last);
}

const contradiction =
  'a slice that contradicts a committed entry: the protocol has committed too early, or elected a wrong leader';

/** Appends the entries of a batch that the log lacks. Returns false if that would replace a committed entry. */
function merge(state: KitState, batch: EntryBatch): boolean {
  const { log } = state;
  let from = Math.max(batch.first, log.baseIndex + 1);
  while (from <= lastOf(batch) && epochAt(log, from) === batch.epoch.round) from++;
  if (from > lastOf(batch)) return true;
  if (from <= state.commitIndex || (epochAt(log, from - 1) ?? 0) > batch.epoch.round) return false;
  if (from <= log.lastIndex) truncateEntries(state, from);
  appendEntries(state, sliceEntries(batch, from, lastOf(batch)));
  return true;
}

export function cancelDownload(state: KitState): void {
  if (state.download !== undefined) state.out.snapshots.push({ do: 'cancel', ...state.download });
  state.download = undefined;
}

/** Replaces the log with a downloaded snapshot. A download runs only while the log lacks the snapshot's last entry. */
export function installSnapshot(state: KitState, meta: SnapshotMeta): void {
  const { log, unwritten, commitIndex } = state;
  if (meta.index <= commitIndex) return;
  state.replacedEpochs = [...state.replacedEpochs, ...log.epochs.filter(({ first }) => first <= commitIndex)];
  truncateWrites(state, log.baseIndex + 1);
  resetLog(log, meta.index, [{ epoch: meta.epoch.round, first: meta.index }]);
  commitUpTo(state, meta.index);
  state.snapshot = meta;
  unwritten.snapshotMark = meta;
  unwritten.compactBelow = meta.index + 1;
}

/** Records a snapshot that this member took, and compacts the log except for a tail that slightly lagging peers may need. */
export function compactAt(state: KitState, meta: SnapshotMeta): void {
  const { log, unwritten } = state;
  if (meta.index <= (state.snapshot?.index ?? 0)) return;
  state.snapshot = meta;
  unwritten.snapshotMark = meta;
  const first = tailStart(log, meta.index, state.limits.tailBytes);
  if (first - 1 <= log.baseIndex) return;
  compactLog(log, first - 1);
  unwritten.compactBelow = first;
  state.commitOffset = offsetAfter(log, state.commitIndex);
}

/** Returns the epoch of an applied entry, even if a received snapshot has just replaced it. */
export function appliedEpochAt({ log, replacedEpochs }: KitState, index: Index): number {
  return epochAt(log, index) ?? replacedEpochs.findLast(({ first }) => first <= index)?.epoch ?? 0;
}
