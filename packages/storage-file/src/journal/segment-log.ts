import { at, failure, invariant, isFailure } from '@quorate/interface';
import type { Failure, IndexRange } from '@quorate/interface';
import type { BatchLocation, EncodedBatch } from '../format/batch-encoder.ts';
import { headerBytes } from '../format/batch-format.ts';
import { skipBytes, stuckWrite } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { scanJournal } from '../recovery/journal-recovery.ts';
import type { FoundJournal, ScannedJournal } from '../recovery/journal-recovery.ts';
import { inOrder } from '../io/loop.ts';
import { reserveCleanMarker, writeCleanMarker } from './clean-marker.ts';
import { readEntriesOf } from './journal-reader.ts';
import type { ReadDone } from './journal-reader.ts';
import type { ChainState } from './journal-state.ts';
import type { LogIndex } from './log-index.ts';
import { createSegmentAllocator } from './segment-allocator.ts';
import type { SegmentAllocator } from './segment-allocator.ts';
import type { JournalContext, Segment } from './segment.ts';

/** Journal batches are merged into one physical batch up to this size. A larger journal batch is written on its own. */
export const mergedBytes = 1_048_576;

/** An encoded physical batch, valid until the next one is encoded. */
export type PhysicalBatch = Pick<EncodedBatch, 'chunks' | 'bytes' | 'hash'>;

/** Supplies the content of a {@link SegmentLog}. Each physical batch goes through `take`, `encode`, `apply` and `acknowledge`. */
export interface BatchSource<State extends ChainState, Encoded extends PhysicalBatch> {
  readonly createState: () => State;
  hasQueued(): boolean;
  /** Selects the content of the next batch, and returns an upper bound of its size if it is not the first of a segment. */
  take(): number;
  encode(location: BatchLocation): Encoded;
  /** Updates the state, including its `firstGeneration`, now that the batch is durable. */
  apply(encoded: Encoded, location: BatchLocation): void;
  /** Reports the batch as durable. It may flush or close the log. */
  acknowledge(): void;
  /** Called when a batch begins to wait for missing files, which may never return. */
  postponed?(): void;
  /** Called once if a write or sync fails. Nothing is written afterwards. */
  fail(failed: Failure): void;
}

// The phase `writing` lasts from selecting the batches until their sync returns, including any wait for a new segment.
type Phase = 'new' | 'opening' | 'read-only' | 'idle' | 'writing' | 'failed' | 'closed';

/** A chain of physical batches in segment files. It recovers them, writes and syncs one at a time, and recycles obsolete segments. */
export class SegmentLog<State extends ChainState, Encoded extends PhysicalBatch> {
  readonly #context: JournalContext;
  readonly #source: BatchSource<State, Encoded>;
  /** True while the batch that is being written waits for missing files. */
  isPostponed = false;
  #phase: Phase = 'new';
  #state: State;
  /** The segments that hold batches, oldest first. The last one is being written to. The list is empty before the first batch. */
  #segments: Segment[] = [];
  #allocator: SegmentAllocator | undefined;

  #pumping = false;
  #again = false;
  #wanted = false;
  #whenIdle: (() => void) | undefined;
  /** The number of reads in flight. Files stay open until it is zero. */
  #reading = 0;
  /** The failure of a write or sync. */
  #failure: Failure | undefined;

  // The batch that is being written.
  #inFlight: { readonly encoded: Encoded; readonly location: BatchLocation } | undefined;
  #chunks: readonly Uint8Array[] = [];
  #writeOffset = 0;
  #syncBegan = 0;

  readonly #counts = { syncs: 0, bytes: 0, lastSyncMs: 0, maxSyncMs: 0, segmentWaits: 0, tornBatches: 0, rewrites: 0 };

  constructor(context: JournalContext, source: BatchSource<State, Encoded>) {
    this.#context = context;
    this.#source = source;
    this.#state = source.createState();
    if (context.presence !== undefined) context.presence.segments = () => (this.#phase === 'closed' ? [] : this.#segments);
  }

  get phase(): Phase {
    return this.#phase;
  }

  get state(): State {
    return this.#state;
  }

  get segments(): readonly Segment[] {
    return this.#segments;
  }

  /**
   * Recovers the state, and then runs `describe`, which may read. The log accepts writes once that has succeeded, or once the inventory
   * allows them.
   */
  open<Result>(describe: (done: (result: Result | Failure) => void) => void, done: (result: Result | Failure) => void): void {
    invariant(this.#phase === 'new', 'the journal was opened twice');
    const { inventory } = this.#context;
    this.#phase = 'opening';
    const finish = (result: Result | Failure): void => {
      this.#phase = isFailure(result) ? 'failed' : this.#allocator === undefined ? 'read-only' : 'idle';
      done(result);
      this.#notifyIdle();
    };
    scanJournal(this.#context, this.#source.createState, (scanned) => {
      if (isFailure(scanned)) return finish(scanned);
      // Recovery returns one of the states that `createState` made.
      this.#state = scanned.state as State;
      this.#segments = [...scanned.segments];
      const repair = (next: Done): void => this.#repair(scanned, next);
      const proceed: Done = (failed) => (failed === undefined ? describe(finish) : finish(failed));
      if (inventory === undefined) repair(proceed);
      else inventory.checkJournal(scanned, repair, proceed);
    });
  }

  flush(): void {
    if (this.#phase === 'idle') this.#pump();
    else this.#wanted = true;
  }

  /** Reads the entries of one log through its index. */
  read(index: LogIndex, range: IndexRange, maxBytes: number, done: ReadDone): void {
    const source = { index, segment: (generation: number): Segment => this.#segmentOf(generation) };
    this.#reading++;
    readEntriesOf(this.#context, source, { range, maxBytes }, (result) => {
      this.#reading--;
      done(result, true);
      if (this.#reading === 0) this.#notifyIdle();
    });
  }

  /** Reads bytes of a segment without verifying them. */
  readBytes(generation: number, offset: number, bytes: number, done: (data: Uint8Array | Failure) => void): void {
    const segment = this.#segmentOf(generation);
    segment.readers++;
    this.#reading++;
    this.#context.disk.read(segment.file, offset, bytes, (data) => {
      segment.readers--;
      this.#reading--;
      done(data);
      if (this.#reading === 0) this.#notifyIdle();
    });
  }

  stats(): Readonly<Record<string, number | string>> {
    const { disk, directory } = this.#context;
    const queued = disk.isQueued?.(directory) === true && { waitsForPool: 1 };
    return { ...this.#counts, syncMode: disk.syncMode, segments: this.#segments.length, ...queued };
  }

  /** Writes what is queued, and closes all files. */
  close(done: (failed?: Failure) => void): void {
    if (this.#phase === 'closed') return done();
    // Wait for all I/O in flight: a repair must not continue after the directory's lock is released.
    const busy = this.#phase === 'opening' || this.#phase === 'writing' || this.#reading > 0;
    if (busy || (this.#phase === 'idle' && this.#source.hasQueued())) {
      this.#whenIdle = () => this.close(done);
      if (this.#source.hasQueued()) this.flush();
      return;
    }
    const clean = this.#phase === 'idle';
    this.#phase = 'closed';
    const finish = (failed?: Failure): void => {
      for (const segment of this.#segments) this.#context.disk.close(segment.file);
      done(failed ?? this.#failure);
    };
    const marked = (): void => (clean ? writeCleanMarker(this.#context, this.#state, finish) : finish());
    if (this.#allocator === undefined) marked();
    else this.#allocator.close(marked);
  }

  // ── recovery ───────────────────────────────────────────────────────────────────────────────────────────

  #repair(scanned: ScannedJournal, done: Done): void {
    invariant(this.#reading === 0, 'a repair replaces segments, so no read may be in flight');
    this.#segments = [];
    scanned.repair((found) => {
      if (isFailure(found)) return done(found);
      this.#adopt(found);
      inOrder([(next) => this.#firstSegment(next), (next) => reserveCleanMarker(this.#context, next)], (failed) => {
        if (failed === undefined && this.#phase === 'read-only') this.#phase = 'idle';
        if (failed === undefined) this.#context.disk.prioritize?.(this.#context.directory);
        done(failed);
      });
    });
  }

  #adopt(found: FoundJournal): void {
    this.#segments = [...found.segments];
    this.#bypassCache(true);
    this.#counts.tornBatches = found.tornBatches;
    this.#counts.rewrites = found.rewritten ? 1 : 0;
    const newest = found.prepared.at(-1) ?? found.segments.at(-1);
    const nextGeneration = (newest?.generation ?? 0) + 1;
    this.#allocator = createSegmentAllocator(this.#context, { nextGeneration, prepared: found.prepared });
    this.#allocator.recycle(found.dropped);
  }

  /** Prepares the first segment of a new journal, before the member can vote or acknowledge anything. */
  #firstSegment(done: (failed?: Failure) => void): void {
    if (this.#segments.length > 0) done();
    else this.#openAllocator().wait(done);
  }

  // ── writing ────────────────────────────────────────────────────────────────────────────────────────────

  /** Writes batches until none is left. A write that completes synchronously returns to this loop instead of recursing. */
  #pump(): void {
    this.#again = true;
    if (this.#pumping) return;
    this.#pumping = true;
    while (this.#again) {
      this.#again = false;
      this.#begin();
    }
    this.#pumping = false;
  }

  #begin(): void {
    if (this.#phase !== 'idle') return;
    this.#wanted = false;
    if (!this.#source.hasQueued()) return this.#notifyIdle();
    this.#phase = 'writing';
    const bytes = this.#source.take();
    const active = this.#segments.at(-1);
    const fresh = active === undefined || active.used === headerBytes;
    if (active !== undefined && active.damage === undefined && (fresh || active.used + bytes <= active.bytes))
      return this.#write(active);
    this.#rotate();
  }

  #rotate(): void {
    const allocator = this.#openAllocator();
    const next = allocator.take();
    if (next !== undefined) {
      this.#bypassCache(false);
      this.#segments.push(next);
      this.#bypassCache(true);
      return this.#write(next);
    }
    this.#counts.segmentWaits++;
    allocator.wait((failed) => {
      if (this.#phase !== 'writing') return;
      if (failed === undefined) this.#rotate();
      else this.#fail(failed);
    });
  }

  #bypassCache(isWanted: boolean): void {
    const active = this.#segments.at(-1);
    if (active !== undefined) this.#context.disk.bypassCache?.(active.file, isWanted);
  }

  #write(segment: Segment): void {
    const { generation, used } = segment;
    const { sequence, chain } = this.#state;
    const location = { generation, sequence: sequence + 1, chain, offset: used, segmentBytes: segment.bytes };
    const encoded = this.#source.encode(location);
    this.#inFlight = { encoded, location };
    this.#send(encoded, segment);
  }

  #send(encoded: Encoded, segment: Segment): void {
    const { used } = segment;
    this.#chunks = encoded.chunks;
    this.#writeOffset = used;
    // The sync time is measured from here, because a write that bypasses the page cache already waits for the device.
    this.#syncBegan = this.#context.host.monotonicMs();
    this.#context.disk.write(segment.file, used, this.#chunks, this.#written, true);
  }

  readonly #written = (written: number | Failure): void => {
    if (this.#phase !== 'writing') return;
    if (isFailure(written)) return this.#fail(written);
    const { disk } = this.#context;
    const { file } = this.#active();
    this.#chunks = skipBytes(this.#chunks, written);
    if (this.#chunks.length === 0) {
      disk.sync(file, this.#synced);
      return;
    }
    // A short write is not an error. The next write either continues or reports the cause.
    if (written === 0) return this.#fail(stuckWrite(this.#writeOffset));
    this.#writeOffset += written;
    disk.write(file, this.#writeOffset, this.#chunks, this.#written, true);
  };

  readonly #synced = (failed?: Failure, waitedMs = 0): void => {
    if (this.#phase !== 'writing') return;
    if (failed !== undefined) return this.#fail(failed);
    invariant(this.#inFlight !== undefined, 'a sync completed although no batch was being written');
    const { encoded, location } = this.#inFlight;
    this.#inFlight = undefined;
    const segment = this.#active();
    this.#state.sequence++;
    this.#state.chain = encoded.hash;
    segment.used += encoded.bytes;
    this.#source.apply(encoded, location);
    this.#count(encoded, Math.max(0, this.#context.host.monotonicMs() - this.#syncBegan - waitedMs));
    this.#maintainSegments(segment);
    if (this.#counts.syncs === 1 || location.offset === headerBytes) this.#context.inventory?.recordProgress();
    this.#phase = 'idle';
    // Batches that were appended during the sync are written now. If there are none, later ones wait for their own flush.
    const gathered = this.#source.hasQueued();
    this.#source.acknowledge();
    if (gathered || this.#wanted) this.#pump();
    else this.#notifyIdle();
  };

  #count(encoded: Encoded, syncMs: number): void {
    const counts = this.#counts;
    counts.syncs++;
    counts.bytes += encoded.bytes;
    counts.lastSyncMs = syncMs;
    if (syncMs > counts.maxSyncMs) counts.maxSyncMs = syncMs;
    this.#context.onSync?.(syncMs);
  }

  /** Recycles segments once a durable batch records that they are no longer needed, and prepares the next segment in time. */
  #maintainSegments(active: Segment): void {
    const allocator = this.#openAllocator();
    let free = 0;
    while (at(this.#segments, free).generation < this.#state.firstGeneration && at(this.#segments, free).readers === 0) free++;
    if (free > 0) allocator.recycle(this.#segments.splice(0, free));
    if (active.used * 4 > active.bytes) allocator.prepare();
  }

  /** Repeats the step that has found the directory missing: the wait for a segment, or a whole write for which the lease was not renewed. */
  readonly #resume = (): void => {
    this.isPostponed = false;
    if (this.#inFlight === undefined) this.#rotate();
    else this.#send(this.#inFlight.encoded, this.#active());
  };

  #fail(failed: Failure): void {
    this.isPostponed = this.#context.presence?.postpone(failed, this.#resume) === true;
    if (this.isPostponed) return this.#source.postponed?.();
    this.#phase = 'failed';
    const text = `the journal cannot be written: ${failed.text}`;
    this.#failure = failure(failed.code, text, failed.exit);
    this.#source.fail(this.#failure);
    this.#notifyIdle();
  }

  #notifyIdle(): void {
    const waiting = this.#whenIdle;
    this.#whenIdle = undefined;
    waiting?.();
  }

  #active(): Segment {
    return at(this.#segments, this.#segments.length - 1);
  }

  #segmentOf(generation: number): Segment {
    const segment = this.#segments.find((one) => one.generation === generation);
    invariant(segment !== undefined, 'the log index refers to a segment that was removed');
    return segment;
  }

  #openAllocator(): SegmentAllocator {
    invariant(this.#allocator !== undefined, 'the journal is not open');
    return this.#allocator;
  }
}
