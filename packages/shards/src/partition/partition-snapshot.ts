import type { SnapshotReader, SnapshotSink } from '@quorate/interface';
import { ByteReader, ByteWriter, copyOf } from '../format/byte-streams.ts';
import {
  readEntry,
  readHandover,
  readId,
  readNumber,
  readResult,
  writeEntry,
  writeHandover,
  writeId,
  writeNumber,
  writeResult,
} from '../format/fields.ts';
import type { StoredEntry, StoredRecord } from '../format/fields.ts';
import type { Key } from '../keys.ts';
import { PartitionState } from './partition-state.ts';
import type { HeldTransaction, Write } from './partition-state.ts';
import { isOnDisk } from './records.ts';
import type { Reservation } from './reservations.ts';

// A snapshot is a sequence of blocks, each with its length in front (u32, little-endian) and its kind as the first field: the head, one block
// for each transaction, blocks of records in the order of their keys, and the end. The head begins with the version of this format.

const kinds = ['head', 'transaction', 'records', 'end'] as const;
/** Format 2 ends the head with the generation. It is written only once that is above 0, so older releases can read all other snapshots. */
const formats = [1, 2] as const;
const blockBytes = 64 * 1024;

const shared = new ByteWriter();
const begin = (kind: (typeof kinds)[number]): ByteWriter => shared.number(kinds.indexOf(kind));

/** Returns a reader of the state as it is now. If its records are on disk, it must be read at once. */
export function readSnapshot(state: PartitionState): SnapshotReader {
  const { records } = state;
  return readerOf(blocksOf(leadingBlocks(state), isOnDisk(records) ? records.entries() : records.clone().entries()));
}

/** Returns a reader of a snapshot with a block for each record. Its size is a sum over the records, and so is known without a scan. */
export function readLoneRecords(leading: readonly Uint8Array[], records: Iterable<StoredEntry>): SnapshotReader {
  function* blocks(): Generator<Uint8Array, undefined> {
    yield* leading;
    for (const entry of records) yield writeEntry(begin('records').number(1), entry).finish();
    yield begin('end').finish();
  }
  return readerOf(blocks());
}

/** Returns what a record adds to the size of {@link readLoneRecords}. */
export function loneRecordBytes(key: Key, { version, bytes }: StoredRecord): number {
  return 6 + numberBytes(key.length + 1) + key.length + numberBytes(version) + numberBytes(bytes.length + 1) + bytes.length;
}

/** Returns the size of {@link readLoneRecords}, given the sum over its records. */
export function loneRecordsBytes(leading: readonly Uint8Array[], recordBytes: number): number {
  return leading.reduce((sum, { length }) => sum + 4 + length, recordBytes + 5);
}

function numberBytes(value: number): number {
  return value < 0x80 ? 1 : 1 + numberBytes(Math.floor(value / 0x80));
}

/** Returns the blocks that precede the records, for the state as it is now. */
export function leadingBlocks(state: PartitionState): Iterable<Uint8Array> {
  return headAndTransactions(headOf(state), [...state.transactions.values()]);
}

/** Gives a new state what {@link leadingBlocks} has returned. */
export function restoreBlocks(leading: readonly Uint8Array[], state: PartitionState): void {
  for (const block of leading) readBlock(new ByteReader(block), state);
}

function readerOf(blocks: Iterator<Uint8Array, undefined>): SnapshotReader {
  let rest: Uint8Array = new Uint8Array(0);
  return {
    next(maxBytes) {
      if (rest.length === 0) {
        const block = blocks.next().value;
        if (block === undefined) return undefined;
        rest = new Uint8Array(4 + block.length);
        new DataView(rest.buffer).setUint32(0, block.length, true);
        rest.set(block, 4);
      }
      const chunk = rest.subarray(0, maxBytes);
      rest = rest.subarray(chunk.length);
      return chunk;
    },
    close() {},
  };
}

function* headAndTransactions(head: Uint8Array, held: readonly HeldTransaction[]): Generator<Uint8Array> {
  yield head;
  for (const { id, participants, results, writes } of held) {
    writeId(begin('transaction'), id).list(participants, writeNumber).list(results, writeResult);
    yield shared
      .flag(writes !== undefined)
      .list(writes ?? [], writeWrite)
      .finish();
  }
}

function* blocksOf(leading: Iterable<Uint8Array>, records: Iterable<StoredEntry>): Generator<Uint8Array, undefined> {
  yield* leading;
  let [entries, bytes]: [StoredEntry[], number] = [[], 0];
  for (const entry of records) {
    entries.push(entry);
    bytes += entry[0].length + entry[1].bytes.length + 8;
    if (bytes < blockBytes) continue;
    yield begin('records').list(entries, writeEntry).finish();
    [entries, bytes] = [[], 0];
  }
  yield begin('records').list(entries, writeEntry).finish();
  yield begin('end').finish();
}

function headOf(state: PartitionState): Uint8Array {
  const format = state.generation === 0 ? 1 : 2;
  const out = begin('head').number(formats.indexOf(format));
  out.key(state.start).key(state.end).flag(state.isShut);
  out.list(state.closing === undefined ? [] : [state.closing], writeHandover).list(state.handedOver, writeHandover);
  out.list([...state.reservations.all.values()], writeReservation);
  out.number(state.ordinal).number(state.lastVersion).number(state.lastDeletion);
  out.list([...state.fences.values()], writeId).list([...state.forgotten.values()], writeId);
  if (format === 2) out.number(state.generation);
  return out.finish();
}

function readHead(from: ByteReader, state: PartitionState): void {
  const format = from.oneOf(formats);
  [state.start, state.end, state.isShut] = [from.key(), from.key(), from.flag()];
  [[state.closing], state.handedOver] = [from.list(readHandover), from.list(readHandover)];
  for (const reservation of from.list(readReservation)) state.reservations.add(reservation);
  [state.ordinal, state.lastVersion, state.lastDeletion] = [from.number(), from.number(), from.number()];
  for (const marks of [state.fences, state.forgotten]) for (const id of from.list(readId)) marks.set(id.router, id);
  if (format === 2) state.generation = from.number();
}

function writeReservation(out: ByteWriter, { id, keys, isLocking, renewed }: Reservation): ByteWriter {
  return writeId(out, id)
    .list(keys, (_, key) => out.key(key))
    .flag(isLocking)
    .number(renewed);
}

function readReservation(from: ByteReader): Reservation {
  return { id: readId(from), keys: from.list(() => from.key()), isLocking: from.flag(), renewed: from.number() };
}

function writeWrite(out: ByteWriter, { key, record }: Write): ByteWriter {
  return out
    .key(key)
    .flag(record === null)
    .bytes(record ?? undefined);
}

function readWrite(from: ByteReader): Write {
  const [key, isDeleted, record] = [from.key(), from.flag(), copyOf(from.bytes())];
  return { key, record: isDeleted ? null : record };
}

/** Adds a block to the state. Returns true if it was the last. */
function readBlock(from: ByteReader, state: PartitionState): boolean {
  const kind = from.oneOf(kinds);
  if (kind === 'head') readHead(from, state);
  else if (kind === 'records')
    for (const [key, { version, bytes }] of from.list(readEntry)) state.put(key, { version, bytes: new Uint8Array(bytes) });
  else if (kind === 'transaction') {
    const fields = { id: readId(from), participants: from.list(readNumber), results: from.list(readResult) };
    const [isPrepared, writes] = [from.flag(), from.list(readWrite)];
    state.hold({ ...fields, writes: isPrepared ? writes : undefined });
  }
  return kind === 'end';
}

/** Returns a sink that passes the state in a snapshot to `done`. It throws if the snapshot is malformed, incomplete or of a newer format. */
export function restoreSnapshot(
  done: (state: PartitionState) => void,
  state: PartitionState = new PartitionState(),
): SnapshotSink {
  const length = new Uint8Array(4);
  let [target, filled, isComplete] = [length, 0, false];
  return {
    write(chunk) {
      for (let offset = 0; offset < chunk.length;) {
        const part = chunk.subarray(offset, offset + target.length - filled);
        target.set(part, filled);
        offset += part.length;
        filled += part.length;
        if (filled < target.length) return;
        if (target !== length) isComplete = readBlock(new ByteReader(target), state);
        target = target === length ? new Uint8Array(new DataView(length.buffer).getUint32(0, true)) : length;
        filled = 0;
      }
    },
    finish() {
      if (!isComplete || filled > 0) throw new Error('the snapshot of a partition is incomplete');
      done(state);
    },
  };
}
