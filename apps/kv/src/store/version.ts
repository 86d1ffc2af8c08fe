import { copyAligned, writeAligned } from './aligned-copy.ts';
import type { KeyHistory } from './key-history.ts';
import type { RecordArena, RecordChunk } from './record-arena.ts';
import { findField, recordBytesOf, RecordTag, type RecordFields } from './record.ts';
import { bigVarintAt, varintAt, varintBytes, varintEnd } from './wire.ts';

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
 * is a version with `version` 0. Each field of this class costs 8 bytes per version, so what a range does not need is read from the record.
 */
export class Version implements KvEvent {
  readonly owner: KeyHistory;
  readonly modRevision: number;
  readonly sub: number;
  readonly version: number;
  /** The position of the record: `recordBytes` bytes at `start`. */
  chunk: RecordChunk;
  start: number;
  readonly recordBytes: number;

  /** Writes the record into the arena, and copies key and value. */
  constructor(arena: RecordArena, owner: KeyHistory, fields: RecordFields) {
    this.owner = owner;
    this.modRevision = fields.modRevision;
    this.sub = fields.sub;
    this.version = fields.version;
    this.recordBytes = recordBytesOf(fields);
    this.chunk = arena.roomFor(this.recordBytes);
    this.start = this.chunk.used;
    writeAligned(this.chunk, fields, this.recordBytes);
    arena.admit(this);
  }

  get type(): 'put' | 'delete' {
    return this.version === 0 ? 'delete' : 'put';
  }

  get key(): Uint8Array {
    return this.unshared(this.keyView);
  }

  /** The key, as a view of the record. */
  get keyView(): Uint8Array {
    const { keyStart } = this;
    return this.chunk.view(keyStart, keyStart + this.owner.keyBytes);
  }

  /** The offset of the key in the chunk. */
  get keyStart(): number {
    return this.start + 1 + varintBytes(this.owner.keyBytes);
  }

  get createRevision(): number {
    const offset = this.offsetOf(RecordTag.createRevision);
    return offset === this.end ? 0 : varintAt(this.chunk.bytes, offset + 1);
  }

  get lease(): bigint {
    const offset = this.offsetOf(RecordTag.lease);
    return offset === this.end ? 0n : bigVarintAt(this.chunk.bytes, offset + 1);
  }

  get value(): Uint8Array {
    return this.unshared(this.valueView);
  }

  /** The value, as a view of the record. */
  get valueView(): Uint8Array {
    const offset = this.offsetOf(RecordTag.value);
    return offset === this.end ? noBytes : this.chunk.view(varintEnd(this.chunk.bytes, offset + 1), this.end);
  }

  /** The size of the record before the value field: the part that a `keys_only` range copies. */
  get keyOnlyBytes(): number {
    return this.offsetOf(RecordTag.value) - this.start;
  }

  private get end(): number {
    return this.start + this.recordBytes;
  }

  /** Records that the record has moved. */
  moveTo(chunk: RecordChunk, start: number): void {
    this.chunk = chunk;
    this.start = start;
  }

  /** A view of the first `bytes` of the record, which never change. */
  record(bytes: number): Uint8Array {
    return this.chunk.view(this.start, this.start + bytes);
  }

  /** Copies the first `bytes` of the record. */
  copyRecord(target: Uint8Array, offset: number, bytes: number): void {
    copyAligned(target, offset, this, bytes);
  }

  previous(): Version | undefined {
    return this.owner.before(this);
  }

  // Subscribers get ordinary memory, because functions such as `crypto.subtle.digest` refuse views of shared memory.
  private unshared(view: Uint8Array): Uint8Array {
    return this.chunk.isShared ? view.slice() : view;
  }

  private offsetOf(tag: number): number {
    return findField(this.chunk.bytes, this.start, this.end, tag);
  }
}
