import { at, isFailure, sliceEntries } from '@quorate/interface';
import type { EntryBatch, Failure, Index, IndexRange } from '@quorate/interface';
import { entriesBytes } from '../format/batch-records.ts';
import type { EncodedSharedBatch } from '../format/shared-batch.ts';
import { endOf, matchesChecksums, parseRow } from '../journal/journal-reader.ts';
import type { Row } from '../journal/log-index.ts';
import type { SegmentLog } from '../journal/segment-log.ts';
import type { JournalContext } from '../journal/segment.ts';
import { baseBytes, sectionBytes } from './batch-draft.ts';
import type { BatchDraft } from './batch-draft.ts';
import type { ReplicaState, SharedState } from './shared-state.ts';

/** One round reads about this much, and holds it in memory until it is copied. */
const roundBytes = 16_777_216;
/** A batch carries this many bytes of copies, or as many as it has new bytes, so that relocation keeps up with any load. */
const stepBytes = 262_144;
/** The pause before a batch is written for the sake of relocation alone. */
const pauseMs = 5;
/** The number of records that one round reads a second time. */
const retriesPerRound = 64;

/** A part of a segment, and the result of reading it. */
interface Span {
  readonly generation: number;
  from: number;
  to: number;
  /** True if the span is a single record whose first read has failed or shown damage. */
  readonly isRetry: boolean;
  data?: Uint8Array | Failure;
}

/** Entries to copy, as the index described them when the round began. */
interface Copy {
  readonly replica: ReplicaState;
  readonly row: Row;
  readonly span: Span;
}

/**
 * Keeps idle replicas from pinning old segments. Once more than half of the journal is dead, it appends the live records of the oldest
 * segments again. A pass over all live data frees at least as many dead bytes, so on average a written byte causes at most one copied byte.
 */
export class Relocator {
  /** The oldest generation that the durable state needs. The next batch records it. */
  firstGeneration = 1;
  /** True if a batch should be written even if no replica has queued one. */
  isDue = false;
  readonly counts = { liveBytes: 0, relocatedBytes: 0 };
  /** The highest index of each replica that could not be copied intact. */
  readonly #damagedTo = new WeakMap<ReplicaState, Index>();
  readonly #context: JournalContext;
  readonly #log: SegmentLog<SharedState, EncodedSharedBatch>;
  // What is left of the current round, last first.
  #bases: ReplicaState[] = [];
  #copies: Copy[] = [];
  #retries: Copy[] = [];
  /** The replicas whose damage has been reported. */
  readonly #damaged = new WeakSet<ReplicaState>();
  #reads = 0;
  #needsSurvey = true;
  /** The newest segment in which a read has found damage, or 0. */
  #damagedGeneration = 0;
  /** True after a read has failed twice. No new round begins before the next segment does. */
  #isBlocked = false;
  #isStopped = false;
  #timer: { cancel(): void } | undefined;

  constructor(context: JournalContext, log: SegmentLog<SharedState, EncodedSharedBatch>) {
    this.#context = context;
    this.#log = log;
  }

  /** Adds copies to the next batch. No other batch is in flight, so the index shows exactly the log that this batch continues. */
  addCopies(draft: BatchDraft): void {
    this.isDue = false;
    const before = draft.bytes;
    const limit = before + Math.max(before, Math.min(stepBytes, this.#context.segmentBytes / 4));
    while (draft.bytes < limit && this.#hasReady()) {
      const replica = this.#bases.pop();
      if (replica === undefined) this.#copy(this.#copies.pop() as Copy, draft);
      else if (replica.base !== undefined) draft.describe(replica, replica.base.description);
      this.#needsSurvey = true;
    }
    this.counts.relocatedBytes += draft.bytes - before;
  }

  /** Continues after a batch has become durable. */
  advance({ startedSegment, freedSpace }: { readonly startedSegment: boolean; readonly freedSpace: boolean }): void {
    if (startedSegment) this.#isBlocked = false;
    if (startedSegment || freedSpace) this.#needsSurvey = true;
    if (this.#isStopped) return;
    if (this.#bases.length === 0 && this.#copies.length === 0) {
      if (this.#retries.length > 0) this.#retry();
      if (this.#copies.length === 0 && this.#needsSurvey) this.#survey();
    }
    this.#schedule();
  }

  /** Relocates all segments up to a damaged one, however much of them is live, because the node might not start with it. */
  evacuate(generation: number): void {
    this.#damagedGeneration = Math.max(this.#damagedGeneration, generation);
    this.#needsSurvey = true;
  }

  /** Like `evacuate`, but does not wait for a replica to write, and tries again after reads have failed. */
  evacuateNow(generation: number): void {
    if (this.#isStopped || generation < this.#log.state.firstGeneration) return;
    this.evacuate(generation);
    this.#isBlocked = false;
    this.isDue = true;
    this.#log.flush();
  }

  /** True while a replica's log has entries that could not be copied intact. Only a compaction removes them. */
  hasDamagedEntries(replica: ReplicaState): boolean {
    return (this.#damagedTo.get(replica) ?? 0) >= replica.log.index.below;
  }

  stop(): void {
    this.#isStopped = true;
    this.isDue = false;
    this.#timer?.cancel();
    this.#bases = [];
    this.#copies = [];
    this.#retries = [];
  }

  #hasReady(): boolean {
    return this.#reads === 0 && (this.#bases.length > 0 || this.#copies.length > 0);
  }

  #wantsBatch(): boolean {
    return !this.#isStopped && (this.#hasReady() || this.firstGeneration > this.#log.state.firstGeneration);
  }

  #schedule(): void {
    if (this.#timer !== undefined || !this.#wantsBatch()) return;
    const { host } = this.#context;
    this.#timer = host.at(host.monotonicMs() + pauseMs, () => {
      this.#timer = undefined;
      this.isDue = this.#wantsBatch();
      if (this.isDue) this.#log.flush();
    });
  }

  /** Finds the oldest segment that is needed, and begins a round if the journal is too large for its live data. */
  #survey(): void {
    this.#needsSurvey = false;
    const { segments, state } = this.#log;
    let oldest = at(segments, segments.length - 1).generation;
    let liveBytes = 0;
    for (const replica of state.replicas.values()) {
      replica.usage ??= usageOf(replica);
      oldest = Math.min(oldest, replica.usage.oldestGeneration);
      liveBytes += replica.usage.bytes;
    }
    this.firstGeneration = oldest;
    this.counts.liveBytes = liveBytes;
    const needed = segments.filter(({ generation }) => generation >= oldest);
    // The allowance of two segments keeps a small journal from being copied again and again.
    // On a disk that is short of space, more copying is the lesser evil.
    const factor = this.#context.isShort?.(0) === true ? 1.25 : 2;
    const excess = needed.reduce((sum, { used }) => sum + used, 0) - factor * (liveBytes + this.#context.segmentBytes);
    if ((excess <= 0 && oldest > this.#damagedGeneration) || needed.length === 1 || this.#isBlocked) return;
    // The further relocation lags behind, the more segments a round covers. It never covers the active one.
    let count = 1;
    for (let bytes = at(needed, 0).used; count < needed.length - 1; count++) {
      bytes += at(needed, count).used;
      if (bytes > Math.min(excess, roundBytes)) break;
    }
    this.#begin(at(needed, count - 1).generation);
  }

  /** Begins a round for the segments up to this generation. */
  #begin(upTo: number): void {
    const spans = new Map<number, Span>();
    const copies: Copy[] = [];
    for (const replica of this.#log.state.replicas.values()) {
      if ((replica.usage?.oldestGeneration ?? 0) > upTo) continue;
      if (replica.base !== undefined && replica.base.generation <= upTo) this.#bases.push(replica);
      for (const row of replica.log.index.rowsUpTo(upTo)) {
        const span = spans.get(row.generation) ?? spanOf(row, false);
        spans.set(row.generation, span);
        span.from = Math.min(span.from, row.head);
        copies.push({ replica, row, span });
      }
    }
    // A very large segment takes several rounds.
    const near = copies.filter(({ row, span }) => row.head < span.from + roundBytes);
    for (const { row, span } of near) span.to = Math.max(span.to, endOf(row));
    this.#read(near.toReversed(), [...spans.values()]);
  }

  #retry(): void {
    const live = this.#retries.filter((copy) => this.liveRanges(copy).length > 0);
    this.#retries = live.splice(retriesPerRound);
    const copies = live.map(({ replica, row }) => ({ replica, row, span: { ...spanOf(row, true), to: endOf(row) } }));
    this.#read(
      copies,
      copies.map(({ span }) => span),
    );
  }

  #read(copies: Copy[], spans: readonly Span[]): void {
    this.#copies = copies;
    this.#reads = spans.length;
    for (const span of spans)
      this.#log.readBytes(span.generation, span.from, span.to - span.from, (data) => {
        span.data = data;
        this.#reads--;
        this.#schedule();
      });
  }

  /**
   * Returns the parts of a copy that the index still locates in the same record. All others were truncated, overwritten, compacted or dropped
   * since the round began, and appending them would bring them back. The simulator replaces this method to inject that bug.
   */
  private liveRanges({ replica, row }: Copy): IndexRange[] {
    const { index } = replica.log;
    const ranges: IndexRange[] = [];
    for (let position = index.find(row.from); position < index.count; position++) {
      const now = index.row(position);
      if (now.from > row.to) break;
      if (now.generation === row.generation && now.head === row.head) ranges.push(now);
    }
    return ranges;
  }

  #copy(copy: Copy, draft: BatchDraft): void {
    const ranges = this.liveRanges(copy);
    const record = ranges.length === 0 ? undefined : this.#recordOf(copy, ranges);
    if (record !== undefined) for (const { from, to } of ranges) draft.copy(copy.replica, sliceEntries(record, from, to));
  }

  /**
   * Returns the record to copy, or undefined if it stays where it is for now. Entries that are damaged in two reads are copied in a form that
   * still fails their checksums. Reading them then fails for their replica alone, whereas their old segment would fail the next start.
   */
  #recordOf(copy: Copy, ranges: readonly IndexRange[]): EntryBatch | undefined {
    const { replica, row, span } = copy;
    const { data } = span;
    const isRead = data !== undefined && !isFailure(data) && span.from + data.length >= endOf(row);
    const record = isRead ? parseRow(row, data, span.from) : undefined;
    if (record !== undefined && ranges.every(({ from, to }) => matchesChecksums(this.#context, sliceEntries(record, from, to))))
      return record;
    if (!span.isRetry) {
      this.#retries.push(copy);
      return undefined;
    }
    this.#damagedTo.set(replica, Math.max(this.#damagedTo.get(replica) ?? 0, at(ranges, ranges.length - 1).to));
    const entries = `entries ${row.from} to ${row.to} of ${replica === this.#log.state.directory ? "the directory's replica" : `replica ${replica.member}`}`;
    if (isFailure(data)) {
      // The error may pass, so the only copy of the entries is not given up.
      if (!this.#isBlocked) this.#context.report(`the journal cannot shrink, because ${entries} cannot be read: ${data.text}`);
      this.#isBlocked = true;
      return undefined;
    }
    if (!this.#damaged.has(replica))
      this.#context.report(`some of the ${entries} are damaged; that replica cannot read them any more. Check the disk.`);
    this.#damaged.add(replica);
    return record ?? unreadable(row);
  }
}

/** Estimates generously what copying a replica would write, so that a journal of nothing but copies counts as live. */
function usageOf(replica: ReplicaState): NonNullable<ReplicaState['usage']> {
  const { base, log } = replica;
  const { index } = log;
  index.shrink();
  const entries = index.entryBytes() + index.count * (sectionBytes + entriesBytes(0));
  return {
    bytes: entries + (base === undefined ? 0 : sectionBytes + baseBytes(replica, base.description)),
    oldestGeneration: Math.min(base?.generation ?? Infinity, index.oldestGeneration() ?? Infinity),
  };
}

function spanOf({ generation, head }: Row, isRetry: boolean): Span {
  return { generation, from: head, to: 0, isRetry };
}

/** Stands in for a record whose header is damaged: its payloads are empty, and an empty payload's checksum is not 1. */
function unreadable({ first, count, round, owner, kind }: Row): EntryBatch {
  const checksums = new Uint32Array(count).fill(1);
  return { first, count, epoch: { round, owner }, kind, body: [], ends: new Uint32Array(count), checksums };
}
