import { at, invariant } from '@quorate/interface';
import type { Failure, IndexRange, Journal, JournalBatch, IncarnationProgress, Recovered, WriteNumber } from '@quorate/interface';
import { createBatchEncoder, sizeOf } from '../format/batch-encoder.ts';
import type { BatchContent, BatchLocation, EncodedBatch } from '../format/batch-encoder.ts';
import { headerBytes, markBytes } from '../format/batch-format.ts';
import { checkAppend } from '../format/check-append.ts';
import { uniformBatch } from '../format/uniform-batch.ts';
import type { ScrubTarget } from '../scrub/scrub.ts';
import { segmentTargets, snapshotTargets } from '../scrub/targets.ts';
import { describeLog } from './describe-log.ts';
import type { ReadDone } from './journal-reader.ts';
import { applyDurable, belowOf, commitOf, createJournalState } from './journal-state.ts';
import type { JournalState } from './journal-state.ts';
import { mergedBytes, SegmentLog } from './segment-log.ts';
import type { JournalContext } from './segment.ts';

/** An upper bound of the fixed parts of a physical batch: header, end mark, state record and padding. */
const fixedBytes = headerBytes + markBytes + 48;

/**
 * The journal (write-ahead log) of one consensus group in one directory. The batches of a flush are merged into one write and one
 * sync.
 */
export class FileJournal implements Journal {
  onDurable: (write: WriteNumber) => void = () => undefined;
  onFailure: (failed: Failure) => void = () => undefined;
  onDamage: Journal['onDamage'];
  trustsChecksums: boolean | undefined = false;

  readonly #context: JournalContext;
  readonly #log: SegmentLog<JournalState, EncodedBatch>;
  readonly #encoder: ReturnType<typeof createBatchEncoder>;

  // The appended batches that are not durable yet: those in `#taken` are being written, and those in `#queue` are waiting.
  #queue: JournalBatch[] = [];
  #taken: JournalBatch[] = [];
  #lastWrite: WriteNumber = 0;
  /** The compaction point once all appended batches are durable. */
  #below = 1;
  #durableWrite: WriteNumber = 0;
  #reportedWrite: WriteNumber = 0;
  /** The oldest generation that is needed once the batch being written is durable. */
  #firstGeneration = 1;
  /** True if a compaction may have freed segments since the last check. */
  #compacted = true;
  /** The newest segment in which the scrub has found damage, or 0. */
  #damagedGeneration = 0;

  constructor(context: JournalContext) {
    this.#context = context;
    this.#encoder = createBatchEncoder(context.owner, context.disk.crc32);
    this.#log = new SegmentLog(context, {
      createState: createJournalState,
      hasQueued: () => this.#queue.length > 0 || this.#needsEmptyBatch(),
      take: () => this.#take(),
      encode: (location) => this.#encode(location),
      apply: (encoded, location) => this.#apply(encoded, location),
      acknowledge: () => {
        if (this.#reportedWrite === this.#durableWrite) return;
        this.#reportedWrite = this.#durableWrite;
        this.onDurable(this.#durableWrite);
      },
      fail: (failed) => {
        this.#queue = [];
        this.#taken = [];
        this.onFailure(failed);
      },
    });
  }

  open(done: (result: Recovered | Failure) => void): void {
    this.#log.open<Recovered>((described) => describeLog(this.#log.state, this.read.bind(this), described), done);
  }

  append(given: JournalBatch): WriteNumber {
    const batch = uniformBatch(given);
    const { phase } = this.#log;
    invariant(phase === 'idle' || phase === 'writing' || phase === 'failed', 'append was called on a journal that is not open');
    const crc32 = this.trustsChecksums === true ? undefined : this.#context.disk.crc32;
    this.#below = checkAppend(batch, Math.max(this.#below, this.#log.state.index.below), crc32);
    if (phase !== 'failed') this.#queue.push(batch);
    return ++this.#lastWrite;
  }

  flush(): void {
    this.#log.flush();
  }

  read(range: IndexRange, maxBytes: number, done: ReadDone): void {
    this.#log.read(this.#log.state.index, range, maxBytes, done);
  }

  grownBytes(): number {
    return this.#log.state.grownBytes;
  }

  get sequence(): number {
    return this.#log.state.sequence;
  }

  get met(): readonly IncarnationProgress[] {
    return [...this.#log.state.met.values()];
  }

  stats(): Readonly<Record<string, number | string>> {
    const { grownBytes, index } = this.#log.state;
    return { batches: this.#durableWrite, ...this.#log.stats(), grownBytes, indexRows: index.count };
  }

  close(done: (failed?: Failure) => void): void {
    this.#log.close(done);
  }

  /** Returns the segments, and the snapshot that the log continues from. */
  scrubTargets(snapshotDirectory: string): ScrubTarget[] {
    const { state } = this.#log;
    const segments = segmentTargets(this.#context, this.#log, ({ generation }, damage) => {
      this.#damagedGeneration = Math.max(this.#damagedGeneration, generation);
      this.#compacted = true;
      this.flush();
      if ((state.index.oldestGeneration() ?? Infinity) <= generation) this.onDamage?.(damage);
    });
    const snapshots = snapshotTargets(
      { directory: snapshotDirectory, snapshotSuffix: this.#context.snapshotSuffix },
      () => state.snapshot,
      (damage) => this.onDamage?.(damage),
    );
    return [...snapshots, ...segments];
  }

  /** Only a further batch leaves a damaged segment or frees those of a compaction. An idle member, or one with a full disk, may never write one. */
  #needsEmptyBatch(): boolean {
    const { state, segments } = this.#log;
    if (this.#damagedGeneration < state.firstGeneration) return this.#canFreeSegments() && this.#context.isShort?.(0) === true;
    return segments.at(-1)?.damage !== undefined || this.#canFreeSegments();
  }

  #canFreeSegments(): boolean {
    const { state, segments } = this.#log;
    return this.#compacted && (state.index.oldestGeneration() ?? segments.at(-1)?.generation ?? 0) > state.firstGeneration;
  }

  /** Moves as many queued batches as fit into one physical batch to `#taken`, and returns an upper bound of their size. */
  #take(): number {
    let bytes = fixedBytes;
    let count = 0;
    while (count < this.#queue.length) {
      const size = sizeOf(at(this.#queue, count));
      if (count > 0 && bytes + size > mergedBytes) break;
      bytes += size;
      count++;
    }
    this.#taken = count === this.#queue.length ? this.#queue : this.#queue.slice(0, count);
    this.#queue = count === this.#queue.length ? [] : this.#queue.slice(count);
    return bytes;
  }

  #encode(location: BatchLocation): EncodedBatch {
    const { state } = this.#log;
    const fresh = location.offset === headerBytes;
    this.#firstGeneration = this.#oldestNeeded(location.generation);
    const content: BatchContent = {
      batches: this.#taken,
      state: {
        commit: commitOf(state, this.#taken),
        below: belowOf(state, this.#taken),
        firstGeneration: this.#firstGeneration,
        grownBytes: state.grownBytes,
      },
      restate: fresh ? { hardState: state.hardState, mark: state.mark, met: this.met } : undefined,
    };
    return this.#encoder(content, location);
  }

  #apply(encoded: EncodedBatch, location: BatchLocation): void {
    const { state } = this.#log;
    const { below } = state.index;
    state.firstGeneration = this.#firstGeneration;
    applyDurable(state, this.#taken, encoded, location);
    if (location.offset === headerBytes || state.index.below > below) this.#compacted = true;
    this.#durableWrite += this.#taken.length;
    this.#taken = [];
  }

  /**
   * Returns the oldest generation that recovery needs once the next batch is durable. Whatever is still needed from older
   * segments is repeated in the active segment or in that batch.
   */
  #oldestNeeded(generation: number): number {
    const { index, firstGeneration } = this.#log.state;
    if (!this.#compacted) return firstGeneration;
    this.#compacted = false;
    return Math.max(firstGeneration, Math.min(index.oldestGeneration() ?? generation, generation));
  }
}
