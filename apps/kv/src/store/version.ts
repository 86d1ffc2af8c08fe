import type { KeyHistory } from './key-history.ts';
import { noChunk, type RecordArena, type RecordChunk } from './record-arena.ts';
import { bigField, bytesFieldBytes, copyBytes, numberFieldBytes, putBytesField, putFieldHead, putNumberField } from './wire.ts';

const noBytes = new Uint8Array(0);

/** One change of one key, for subscribers of the store. The store owns the byte arrays, which must not be changed. */
export interface KvEvent {
  readonly type: 'put' | 'delete';
  readonly key: Uint8Array;
  /** Empty for a delete. */
  readonly value: Uint8Array;
  /** The revision in which the key was created; 0 for a delete. */
  readonly createRevision: number;
  /** The revision of this change. */
  readonly modRevision: number;
  /** The number of changes since the key was created, including this one; 0 for a delete. */
  readonly version: number;
  /** The lease to which the key is attached; 0 or absent: none. */
  readonly lease?: bigint;
  /** The position of this change within its revision. */
  readonly sub: number;
  /** The event that this one replaced. Undefined if the key did not exist, or if that event was compacted. */
  previous(): KvEvent | undefined;
}

/**
 * One version of one key, stored as the encoded bytes of its `mvccpb.KeyValue`, so that a range copies them instead of encoding. A deletion
 * is a version with `version` 0 and no bytes.
 */
export class Version implements KvEvent {
  readonly owner: KeyHistory;
  readonly modRevision: number;
  readonly sub: number;
  readonly createRevision: number;
  readonly version: number;
  readonly lease: bigint;
  /** The position of the record: `recordBytes` bytes at `start`. The value field of the encoded KeyValue comes last. */
  chunk: RecordChunk;
  start: number;
  readonly recordBytes: number;
  readonly valueBytes: number;
  /** False once a compaction has made the version obsolete. */
  kept = true;

  /** Writes the record into the arena, and copies `value`. */
  constructor(arena: RecordArena, owner: KeyHistory, place: Place, value: Uint8Array) {
    const { modRevision, sub, createRevision, version } = place;
    this.owner = owner;
    this.modRevision = modRevision;
    this.sub = sub;
    this.createRevision = createRevision;
    this.version = version;
    this.lease = place.lease ?? 0n;
    this.valueBytes = value.length;
    this.recordBytes = version === 0 ? 0 : recordBytesOf(owner.key, place, value);
    this.chunk = this.recordBytes === 0 ? noChunk : arena.roomFor(this.recordBytes);
    this.start = this.chunk.used;
    if (this.recordBytes > 0) writeRecord(this.chunk.bytes, this.start, { key: owner.key, place, value });
    arena.admit(this);
  }

  get type(): 'put' | 'delete' {
    return this.version === 0 ? 'delete' : 'put';
  }

  get key(): Uint8Array {
    return this.owner.key;
  }

  /** The value, as a view of the record. */
  get value(): Uint8Array {
    const end = this.start + this.recordBytes;
    return this.valueBytes === 0 ? noBytes : this.chunk.bytes.subarray(end - this.valueBytes, end);
  }

  /** The size of the record before the value field: the part that a `keys_only` range copies. */
  get keyOnlyBytes(): number {
    return this.valueBytes === 0 ? this.recordBytes : this.recordBytes - bytesFieldBytes(this.valueBytes);
  }

  /**
   * The key at the start of the record, as a view that stays valid after the version is dropped. A deletion has no record, and gets a copy.
   */
  recordKey(): Uint8Array {
    if (this.recordBytes === 0) return this.owner.key.slice();
    const { length } = this.owner.key;
    const start = this.start + bytesFieldBytes(length) - length;
    return this.chunk.bytes.subarray(start, start + length);
  }

  /** Records that the record has moved. */
  moveTo(chunk: RecordChunk, start: number): void {
    this.chunk = chunk;
    this.start = start;
    this.owner.moved(this);
  }

  /** A view of the first `bytes` of the record, which never change. */
  record(bytes: number): Uint8Array {
    return this.chunk.bytes.subarray(this.start, this.start + bytes);
  }

  /** Copies the first `bytes` of the record. */
  copyRecord(target: Uint8Array, offset: number, bytes: number): void {
    copyBytes(target, offset, this.record(bytes));
  }

  previous(): Version | undefined {
    return this.owner.before(this);
  }
}

/** The position of a version among all changes, and its lease. */
export interface Place {
  readonly lease?: bigint;
  readonly modRevision: number;
  readonly sub: number;
  readonly createRevision: number;
  readonly version: number;
}

function recordBytesOf(key: Uint8Array, place: Place, value: Uint8Array): number {
  const numbers = numberFieldBytes(place.createRevision) + numberFieldBytes(place.modRevision) + numberFieldBytes(place.version);
  return (
    bytesFieldBytes(key.length) + numbers + leaseField(place).length + (value.length === 0 ? 0 : bytesFieldBytes(value.length))
  );
}

function writeRecord(
  target: Uint8Array,
  offset: number,
  { key, place, value }: { readonly key: Uint8Array; readonly place: Place; readonly value: Uint8Array },
): void {
  let end = putBytesField(target, offset, 0x0a, key);
  end = putNumberField(target, end, 0x10, place.createRevision);
  end = putNumberField(target, end, 0x18, place.modRevision);
  end = putNumberField(target, end, 0x20, place.version);
  for (const byte of leaseField(place)) target[end++] = byte;
  if (value.length > 0) copyBytes(target, putFieldHead(target, end, 0x2a, value.length), value);
}

const noField: readonly number[] = [];

function leaseField({ lease = 0n }: Place): readonly number[] {
  return lease === 0n ? noField : bigField(0x30, lease);
}
