import { at, lastOf, payloadBytes, sameEpoch } from '@quorate/interface';
import type { EntryBatch, IncarnationProgress, JournalBatch, MemberId } from '@quorate/interface';
import type { BatchLocation } from '../format/batch-encoder.ts';
import { headerBytes, markBytes, padded } from '../format/batch-format.ts';
import { blobBytes, entriesBytes, stateBytes } from '../format/batch-records.ts';
import { ordinalBytes, sectionHeadBytes } from '../format/shared-batch.ts';
import type { EncodedSharedBatch, Section, SharedEncoder } from '../format/shared-batch.ts';
import { applyDurable, belowOf, commitOf } from '../journal/journal-state.ts';
import type { ReplicaState, SharedState } from './shared-state.ts';

/** An upper bound of the fixed parts of a section: head, state record and padding. */
export const sectionBytes: number = sectionHeadBytes + stateBytes + 8;

/** Returns the size of a replica's description, hard state and mark in a section. */
export function baseBytes({ log: { hardState, mark } }: ReplicaState, description: Uint8Array): number {
  return (
    padded(description.length) + (hardState === undefined ? 0 : blobBytes(hardState)) + (mark === undefined ? 0 : blobBytes(mark))
  );
}

interface Part {
  /** The relocated entries, as lists of adjacent runs that become one record each. */
  readonly copies: EntryBatch[][];
  readonly batches: JournalBatch[];
  description: Uint8Array | undefined;
  isDropped: boolean;
  /** The replica's `grownBytes` after this section. Copies are no growth. */
  grownBytes: number;
}

/** Collects the content of one physical batch by replica, encodes it, and applies it to the state once it is durable. */
export class BatchDraft {
  /** An upper bound of the batch's size, without what the first batch of a segment repeats. */
  bytes: number = headerBytes + ordinalBytes + markBytes;
  ordinal: number;
  /** True if the batch compacts a log or drops a replica, so that segments may have become obsolete. */
  freesSpace = false;
  readonly #state: SharedState;
  readonly #firstGeneration: number;
  readonly #parts = new Map<ReplicaState, Part>();
  /** The latest `met` records. They go into the directory's section, because sections do not keep the order between replicas. */
  readonly #met = new Map<MemberId, IncarnationProgress>();
  readonly #sections: Section[] = [];

  constructor(state: SharedState, firstGeneration: number) {
    this.#state = state;
    this.#firstGeneration = firstGeneration;
    this.ordinal = state.ordinal;
    // Every batch has the directory's section, so that it records the first generation even if it holds nothing else.
    this.#partOf(state.directory);
  }

  /** Adds a journal batch, whose `sizeOf` is `bytes`. */
  append(replica: ReplicaState, batch: JournalBatch, bytes: number): void {
    const part = this.#partOf(replica);
    if (batch.snapshotMark !== undefined) part.grownBytes = 0;
    part.grownBytes += bytes + (part.batches.length === 0 ? sectionBytes : 0);
    part.batches.push(batch.met === undefined ? batch : { ...batch, met: [] });
    if (batch.met !== undefined) for (const progress of batch.met) this.#met.set(progress.member, progress);
    this.bytes += bytes;
    if ((batch.compactBelow ?? 0) > replica.log.index.below) this.freesSpace = true;
  }

  /** Creates a replica, or repeats its description, hard state and mark. */
  describe(replica: ReplicaState, description: Uint8Array): void {
    this.#partOf(replica).description = description;
    this.bytes += baseBytes(replica, description);
  }

  drop(replica: ReplicaState): void {
    this.#partOf(replica).isDropped = true;
    this.freesSpace = true;
  }

  /** Adds a copy of entries that are in the replica's durable log now. */
  copy(replica: ReplicaState, run: EntryBatch): void {
    const { copies } = this.#partOf(replica);
    const adjacent = copies.at(-1) ?? [];
    const before = adjacent.at(-1);
    if (
      before !== undefined &&
      lastOf(before) + 1 === run.first &&
      before.kind === run.kind &&
      sameEpoch(before.epoch, run.epoch)
    )
      adjacent.push(run);
    else copies.push([run]);
    this.bytes += entriesBytes(run.count) + payloadBytes(run);
  }

  encode(encoder: SharedEncoder, location: BatchLocation): EncodedSharedBatch {
    const { directory, met } = this.#state;
    const firstGeneration = this.#firstGeneration;
    if (this.#met.size > 0) this.#partOf(directory).batches.push({ entries: [], commit: 0, met: [...this.#met.values()] });
    for (const [replica, part] of this.#parts) {
      const { member, log } = replica;
      const { description, isDropped, grownBytes } = part;
      // Copies come first: they show the durable log, which the new batches of the same section may truncate or overwrite.
      const batches =
        part.copies.length === 0 ? part.batches : [{ entries: part.copies.map(joinRuns), commit: 0 }, ...part.batches];
      const startsSegment = replica === directory && location.offset === headerBytes;
      const isRestated = startsSegment || description !== undefined;
      const restate = isRestated
        ? { hardState: log.hardState, mark: log.mark, met: startsSegment ? [...met.values()] : [] }
        : undefined;
      const state = { commit: commitOf(log, batches), below: belowOf(log, batches), firstGeneration, grownBytes };
      this.#sections.push({ member, description, isDropped, batches, state, restate });
    }
    return encoder(this.ordinal, this.#sections, location);
  }

  apply(encoded: EncodedSharedBatch, location: BatchLocation): void {
    const state = this.#state;
    state.ordinal = this.ordinal;
    state.firstGeneration = this.#firstGeneration;
    let i = 0;
    for (const replica of this.#parts.keys()) {
      const section = at(this.#sections, i);
      const { heads, payloads } = at(encoded.sections, i++);
      applyDurable(replica.log, section.batches, { heads, payloads, bytes: 0 }, location);
      replica.log.grownBytes = section.state.grownBytes;
      state.endSection(replica, section, location.generation);
    }
  }

  #partOf(replica: ReplicaState): Part {
    let part = this.#parts.get(replica);
    if (part === undefined) {
      part = { copies: [], batches: [], description: undefined, isDropped: false, grownBytes: replica.log.grownBytes };
      this.#parts.set(replica, part);
      this.bytes += sectionBytes;
    }
    return part;
  }
}

/** Joins adjacent runs of one epoch and kind, so that an old log needs few rows in the index and few reads. */
function joinRuns(runs: readonly EntryBatch[]): EntryBatch {
  const { first, epoch, kind } = at(runs, 0);
  const count = lastOf(at(runs, runs.length - 1)) - first + 1;
  const ends = new Uint32Array(count);
  const checksums = new Uint32Array(count);
  let bytes = 0;
  for (const run of runs) {
    for (let i = 0; i < run.count; i++) ends[run.first - first + i] = bytes + at(run.ends, i);
    checksums.set(run.checksums, run.first - first);
    bytes += payloadBytes(run);
  }
  return { first, count, epoch, kind, ends, checksums, body: runs.flatMap((run) => run.body) };
}
