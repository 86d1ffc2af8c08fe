import { invariant, lastOf, payloadBytes } from '@quorate/interface';
import type { Crc32, EntryBatch, JournalBatch, IncarnationProgress } from '@quorate/interface';
import {
  headerBytes,
  journalVersion,
  markBytes,
  metVersion,
  padded,
  writeHeader,
  writeMark,
  zerosAfter,
} from './batch-format.ts';
import type { JournalOwner } from './batch-format.ts';
import {
  blobBytes,
  entriesBytes,
  metBytes,
  recordTypes,
  stateBytes,
  truncateBytes,
  writeBlob,
  writeEntries,
  writeMet,
  writeState,
  writeTruncate,
} from './batch-records.ts';
import type { StateRecord } from './batch-records.ts';
import { encodeMeta } from './snapshot-meta.ts';

/**
 * The content of one physical batch, the unit that is written and synced. It merges the journal batches of one flush, because
 * they succeed or fail together.
 */
export interface BatchContent {
  readonly batches: readonly JournalBatch[];
  readonly state: StateRecord;
  /** The state that is repeated in the first batch of a segment, so that earlier segments can be removed. */
  readonly restate:
    | {
        readonly hardState: Uint8Array | undefined;
        readonly mark: Uint8Array | undefined;
        readonly met: readonly IncarnationProgress[];
      }
    | undefined;
}

/** The position of a batch in the journal. */
export interface BatchLocation {
  readonly generation: number;
  readonly sequence: number;
  readonly chain: number;
  readonly offset: number;
  /** The size of the segment, which limits the zero padding after the batch. */
  readonly segmentBytes: number;
}

/** An encoded batch, valid until the next call of the encoder. */
export interface EncodedBatch {
  readonly chunks: readonly Uint8Array[];
  /** The size from the header through the end mark, without the zero padding. */
  readonly bytes: number;
  readonly hash: number;
  /** For each run of entries, the offsets of its record and of its payloads within the batch. */
  readonly heads: readonly number[];
  readonly payloads: readonly number[];
}

/** Returns an upper bound of the bytes that a journal batch adds to a physical batch. */
export function sizeOf(batch: JournalBatch): number {
  return recordBytes(batch) + payloadOf(batch);
}

// The loops on the path of every write count indexes, because V8 allocates iterators until it has optimised a function.

function recordBytes(batch: JournalBatch): number {
  let bytes = batch.truncateFrom === undefined ? 0 : truncateBytes;
  if (batch.hardState !== undefined) bytes += blobBytes(batch.hardState);
  if (batch.snapshotMark !== undefined) bytes += blobBytes(encodeMeta(batch.snapshotMark));
  if (batch.met !== undefined) bytes += metBytes * batch.met.length;
  for (let i = 0; i < batch.entries.length; i++) bytes += entriesBytes((batch.entries[i] as EntryBatch).count);
  return bytes;
}

function payloadOf({ entries }: JournalBatch): number {
  let bytes = 0;
  for (let i = 0; i < entries.length; i++) bytes += payloadBytes(entries[i] as EntryBatch);
  return bytes;
}

const firstStagingBytes = 65_536;
/** A batch up to this size is copied into one buffer, because one checksum call and one write cost less than many. */
const copiedBytes = 1_048_576;

/** Returns a function that provides a buffer of at least the given size. It reuses the buffer, unless a large batch has inflated it. */
export function createStaging(): (needed: number) => { readonly staging: Uint8Array; readonly view: DataView } {
  const allocate = (bytes: number): { staging: Uint8Array; view: DataView } => {
    const staging = new Uint8Array(bytes);
    return { staging, view: new DataView(staging.buffer) };
  };
  let held = allocate(firstStagingBytes);
  return (needed) => {
    const { length } = held.staging;
    if (needed > length || length > copiedBytes * 2) held = allocate(Math.max(firstStagingBytes, powerOfTwo(needed)));
    return held;
  };
}

/** Creates an encoder, which reuses its buffer for all batches. */
export function createBatchEncoder(
  owner: JournalOwner,
  crc32: Crc32,
): (content: BatchContent, location: BatchLocation) => EncodedBatch {
  const reserve = createStaging();

  return (content, location) => {
    const metaBytes = measureMeta(content);
    const payload = measurePayload(content.batches);
    const bodyBytes = padded(metaBytes + payload);
    const bytes = headerBytes + bodyBytes + markBytes;
    const zeros = zerosAfter(location.offset + bytes, location.segmentBytes);
    const copied = bytes <= copiedBytes;
    const needed = copied ? bytes + zeros : headerBytes + metaBytes + 8 + markBytes + zeros;
    const { staging, view } = reserve(needed);

    const heads: number[] = [];
    const payloads: number[] = [];
    const lastIndex = writeMeta(view, content, { heads, payloads, recordsAt: headerBytes, payloadAt: headerBytes + metaBytes });
    const body: Uint8Array[] = [];
    let end = headerBytes + metaBytes;
    if (copied) end = copyPayloads(staging, end, content.batches);
    else for (const batch of content.batches) for (const run of batch.entries) for (const chunk of run.body) body.push(chunk);
    const tail = end;
    const mark = tail + (bodyBytes - metaBytes - payload);
    const stop = mark + markBytes + zeros;
    staging.fill(0, tail, stop);

    let bodyCrc = crc32(staging.subarray(headerBytes, copied ? mark : tail), 0);
    for (const chunk of body) bodyCrc = crc32(chunk, bodyCrc);
    if (!copied && mark > tail) bodyCrc = crc32(staging.subarray(tail, mark), bodyCrc);
    const { generation, sequence, chain, offset } = location;
    const { group, salt } = owner;
    const version = hasMet(content) ? metVersion : journalVersion;
    const header = { version, group, salt, generation, sequence, bodyBytes, metaBytes, chain, bodyCrc, structureCrc: 0, offset };
    const hash = writeHeader(staging, header, crc32);
    writeMark(staging, { salt, generation, sequence, lastIndex, hash }, crc32, mark);
    const chunks = copied ? [staging.subarray(0, stop)] : [staging.subarray(0, tail), ...body, staging.subarray(tail, stop)];
    return { chunks, bytes, hash, heads, payloads };
  };
}

function hasMet({ restate, batches }: BatchContent): boolean {
  return (restate !== undefined && restate.met.length > 0) || batches.some(({ met }) => met !== undefined && met.length > 0);
}

/** Returns the size of the records. */
export function measureMeta(content: BatchContent): number {
  let bytes = stateBytes;
  const { restate } = content;
  if (restate?.hardState !== undefined) bytes += blobBytes(restate.hardState);
  if (restate?.mark !== undefined) bytes += blobBytes(restate.mark);
  if (restate !== undefined) bytes += metBytes * restate.met.length;
  for (let i = 0; i < content.batches.length; i++) bytes += recordBytes(content.batches[i] as JournalBatch);
  return bytes;
}

export function measurePayload(batches: readonly JournalBatch[]): number {
  let bytes = 0;
  for (let i = 0; i < batches.length; i++) bytes += payloadOf(batches[i] as JournalBatch);
  return bytes;
}

interface RecordOffsets {
  readonly heads: number[];
  readonly payloads: number[];
  readonly recordsAt: number;
  readonly payloadAt: number;
}

/** Writes the records, and returns the highest log index among their entries. */
export function writeMeta(view: DataView, content: BatchContent, offsets: RecordOffsets): number {
  let at = offsets.recordsAt;
  writeState(view, at, content.state);
  at += stateBytes;
  const { restate, batches } = content;
  at = putBlob(view, at, recordTypes.hardState, 1, restate?.hardState);
  at = putBlob(view, at, recordTypes.mark, 1, restate?.mark);
  at = putMet(view, at, restate?.met);
  let payload = 0;
  let lastIndex = 0;
  for (let b = 0; b < batches.length; b++) {
    const batch = batches[b] as JournalBatch;
    if (batch.snapshotMark !== undefined) at = putBlob(view, at, recordTypes.mark, 0, encodeMeta(batch.snapshotMark));
    if (batch.truncateFrom !== undefined) {
      writeTruncate(view, at, batch.truncateFrom);
      at += truncateBytes;
    }
    at = putBlob(view, at, recordTypes.hardState, 0, batch.hardState);
    at = putMet(view, at, batch.met);
    for (let i = 0; i < batch.entries.length; i++) {
      const run = batch.entries[i] as EntryBatch;
      offsets.heads.push(at);
      offsets.payloads.push(offsets.payloadAt + payload);
      writeEntries(view, at, run, payload);
      at += entriesBytes(run.count);
      payload += payloadBytes(run);
      if (lastOf(run) > lastIndex) lastIndex = lastOf(run);
    }
  }
  invariant(at === offsets.payloadAt, 'the encoded records of a batch differ from their computed size');
  return lastIndex;
}

function putBlob(view: DataView, at: number, type: 2 | 3, detail: number, bytes: Uint8Array | undefined): number {
  if (bytes === undefined) return at;
  writeBlob(view, at, { type, detail, bytes });
  return at + blobBytes(bytes);
}

function putMet(view: DataView, at: number, peers: readonly IncarnationProgress[] | undefined): number {
  if (peers === undefined) return at;
  for (let i = 0; i < peers.length; i++) writeMet(view, at + i * metBytes, peers[i] as IncarnationProgress);
  return at + peers.length * metBytes;
}

/** Copies all payloads to the offset `from`, and returns the offset after them. */
export function copyPayloads(target: Uint8Array, from: number, batches: readonly JournalBatch[]): number {
  let at = from;
  for (let b = 0; b < batches.length; b++) {
    const { entries } = batches[b] as JournalBatch;
    for (let i = 0; i < entries.length; i++) at = copyRun(target, at, entries[i] as EntryBatch);
  }
  return at;
}

function copyRun(target: Uint8Array, from: number, run: EntryBatch): number {
  let at = from;
  for (const chunk of run.body) {
    target.set(chunk, at);
    at += chunk.length;
  }
  invariant(at - from === payloadBytes(run), 'the payloads of a run of entries differ in size from its end offsets');
  return at;
}

/**
 * Returns the smallest power of two that is at least `bytes`. It counts leading zeros, because `Math.log2` differs between
 * engines in its last bits.
 */
function powerOfTwo(bytes: number): number {
  return 2 ** (32 - Math.clz32(bytes - 1));
}
