import { lastOf, payloadBytes } from '@quorate/interface';
import type { Index, JournalBatch, MemberId, IncarnationProgress, SnapshotMeta } from '@quorate/interface';
import type { BatchLocation, EncodedBatch } from '../format/batch-encoder.ts';
import { batchBytes, headerBytes } from '../format/batch-format.ts';
import type { BatchHeader } from '../format/batch-format.ts';
import { visitRecords } from '../format/batch-records.ts';
import type { RecordVisitor, StateRecord } from '../format/batch-records.ts';
import { createLogIndex } from './log-index.ts';
import type { LogIndex } from './log-index.ts';
import { decodeMeta, encodeMeta } from '../format/snapshot-meta.ts';

/** What recovery and the segment log know about the durable batches, whatever these contain. */
export interface ChainState {
  /** The sequence number and hash of the newest batch; both 0 before the first. */
  sequence: number;
  chain: number;
  /** Segments of lower generations are no longer needed. It never decreases. */
  firstGeneration: number;
  readonly met: Map<MemberId, IncarnationProgress>;
  /** Returns the highest log index, for error messages. A shared journal has none. */
  lastIndex(): Index | undefined;
  /** Applies a batch that recovery has read. Returns the `lastIndex` of its end mark, or undefined if its content is malformed. */
  replay(batch: FoundBatch): Index | undefined;
}

/** A batch on disk whose checksums match. */
export interface FoundBatch {
  readonly header: BatchHeader;
  /** The batch from its header on. The bytes are valid only during the call. */
  readonly bytes: Uint8Array;
}

/**
 * The state of one log that results from all durable batches, without payloads. Recovery builds it, and each later batch updates it once it
 * is durable.
 */
export interface LogState {
  hardState: Uint8Array | undefined;
  snapshot: SnapshotMeta | undefined;
  /** The encoded metadata of `snapshot`. */
  mark: Uint8Array | undefined;
  /** The commit index, which never decreases. */
  commit: Index;
  /** The bytes written since the newest snapshot was recorded. */
  grownBytes: number;
  /** The latest recorded incarnation and progress of each peer. All logs of a shared journal have the same map. */
  readonly met: Map<MemberId, IncarnationProgress>;
  readonly index: LogIndex;
}

/** The state of a plain member's journal, which holds one log. */
export interface JournalState extends ChainState, LogState {}

/** The state of a log that was never written. */
export function createLogState(met: LogState['met'], index: LogIndex): LogState {
  return { hardState: undefined, snapshot: undefined, mark: undefined, commit: 0, grownBytes: 0, met, index };
}

/** The state of a journal that was never written. */
export function createJournalState(): JournalState {
  const state: JournalState = {
    ...createLogState(new Map(), createLogIndex()),
    sequence: 0,
    chain: 0,
    firstGeneration: 1,
    lastIndex: () => state.index.last,
    replay({ header, bytes }) {
      const { generation, offset, metaBytes, bodyBytes } = header;
      if (metaBytes > bodyBytes) return undefined;
      const metaEnd = headerBytes + metaBytes;
      const location = { generation, offset: offset + headerBytes, payloadAt: offset + metaEnd, bytes: batchBytes(header) };
      const visitor = recordsInto(state, state, location);
      return visitRecords(bytes.subarray(headerBytes, metaEnd), bodyBytes - metaBytes, visitor) ? visitor.lastIndex : undefined;
    },
  };
  return state;
}

/**
 * Returns a visitor that applies the records of a batch read from disk. `generation` is its segment; `offset` and `payloadAt` are
 * the offsets of its records and payloads in that segment.
 */
export function recordsInto(
  chain: ChainState,
  state: LogState,
  location: { readonly generation: number; readonly offset: number; readonly payloadAt: number; readonly bytes: number },
): RecordVisitor & { lastIndex: Index } {
  const { generation, offset, payloadAt, bytes } = location;
  return {
    lastIndex: 0,
    state({ commit, below, firstGeneration, grownBytes }: StateRecord): void {
      state.commit = Math.max(state.commit, commit);
      chain.firstGeneration = Math.max(chain.firstGeneration, firstGeneration);
      state.grownBytes = grownBytes + bytes;
      state.index.compact(below);
    },
    hardState(content): void {
      state.hardState = content;
    },
    mark(json, restated): boolean {
      const meta = decodeMeta(json);
      if (meta !== undefined) setMark(state, meta, json.slice());
      if (!restated) state.grownBytes = bytes;
      return meta !== undefined;
    },
    truncate(from): void {
      state.index.truncate(from);
    },
    entries({ first, count, round, owner, kind, at, payload, payloadBytes: length }): void {
      if (count === 0) return;
      const to = first + count - 1;
      this.lastIndex = Math.max(this.lastIndex, to);
      state.index.put({
        from: first,
        to,
        first,
        count,
        round,
        owner,
        kind,
        generation,
        head: offset + at,
        payload: payloadAt + payload,
        payloadBytes: length,
      });
    },
    met(progress): void {
      state.met.set(progress.member, progress);
    },
  };
}

/**
 * Applies batches that have become durable at `offset` of segment `generation`. `encoded` locates their runs of entries, and
 * `encoded.bytes` is added to the log's growth.
 */
export function applyDurable(
  state: LogState,
  batches: readonly JournalBatch[],
  encoded: Pick<EncodedBatch, 'bytes' | 'heads' | 'payloads'>,
  { generation, offset }: BatchLocation,
): void {
  state.grownBytes += encoded.bytes;
  let run = 0;
  for (const batch of batches) {
    if (batch.snapshotMark !== undefined) {
      setMark(state, batch.snapshotMark, encodeMeta(batch.snapshotMark));
      state.grownBytes = encoded.bytes;
    }
    if (batch.truncateFrom !== undefined) state.index.truncate(batch.truncateFrom);
    // Later segments repeat the hard state, and the caller may reuse its bytes from now on.
    if (batch.hardState !== undefined) state.hardState = new Uint8Array(batch.hardState);
    if (batch.met !== undefined) for (const progress of batch.met) state.met.set(progress.member, progress);
    for (const entries of batch.entries) {
      const { first, count, kind, epoch } = entries;
      const head = offset + (encoded.heads[run] as number);
      const payload = offset + (encoded.payloads[run] as number);
      run++;
      if (count === 0) continue;
      const { round, owner } = epoch;
      const length = payloadBytes(entries);
      state.index.put({
        from: first,
        to: lastOf(entries),
        first,
        count,
        round,
        owner,
        kind,
        generation,
        head,
        payload,
        payloadBytes: length,
      });
    }
    if (batch.commit > state.commit) state.commit = batch.commit;
  }
  state.index.compact(belowOf(state, batches));
}

/** Returns the lowest log index that remains stored once `batches` are applied. */
export function belowOf(state: LogState, batches: readonly JournalBatch[]): Index {
  let below = state.index.below;
  for (const batch of batches) if (batch.compactBelow !== undefined && batch.compactBelow > below) below = batch.compactBelow;
  return below;
}

/** Returns the commit index once `batches` are applied. */
export function commitOf(state: LogState, batches: readonly JournalBatch[]): Index {
  let commit = state.commit;
  for (const batch of batches) {
    if (batch.commit > commit) commit = batch.commit;
    if (batch.snapshotMark !== undefined && batch.snapshotMark.index > commit) commit = batch.snapshotMark.index;
  }
  return commit;
}

function setMark(state: LogState, meta: SnapshotMeta, json: Uint8Array): void {
  state.snapshot = meta;
  state.mark = json;
  state.commit = Math.max(state.commit, meta.index);
}
