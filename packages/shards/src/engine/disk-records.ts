import { at } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { ByteWriter } from '../format/byte-streams.ts';
import { writeResult } from '../format/fields.ts';
import type { StoredRecord } from '../format/fields.ts';
import type { Key, KeyRange } from '../keys.ts';
import { recordHeapBytes } from '../limits.ts';
import { loneRecordBytes } from '../partition/partition-snapshot.ts';
import { sizeOf } from '../partition/partition-state.ts';
import type { ScannedEntry } from '../partition/records.ts';
import { sortedMap } from '../partition/sorted-map.ts';
import type { OverlayOwner } from './overlay-budget.ts';
import type { DatabaseBatch } from './record-database.ts';
import { overlaid, RecordView } from './record-view.ts';
import type { Generation, Overlay } from './record-view.ts';

const out = new ByteWriter();

/** The current records of a partition whose node has a database. Changes stay in an overlay until `flush` has stored them. */
export class DiskRecords extends RecordView {
  size = 0;
  /** What the records add to the size of an export. */
  exportBytes = 0;
  /** True while a restore adds records. They are all new, so none is looked up. */
  isFilling = false;
  readonly owner: OverlayOwner;
  /** Records that were read ahead for a large command. Unlike the cache, this keeps them until it is cleared. */
  readonly loaded: Map<Key, StoredRecord | null> = new Map();
  /** A copy of all records from `start` on, which a handover is about to read at once. */
  top: { start: Key; bytes: number; readonly records: Overlay } | undefined;
  private readonly cache = new Map<Key, StoredRecord | null>();
  /** A write looks its record up several times. */
  private lastKey: Key | undefined;
  private lastRecord: StoredRecord | undefined;
  /** The memory of the newest overlay. */
  private changedBytes = 0;
  private failure: Failure | undefined;

  constructor(generation: Generation, wake: () => void) {
    super(generation, [sortedMap()], false);
    this.owner = { bytes: 0, wake };
    generation.store.sweeper.inUse.add(generation.prefix);
  }

  /** True if there are changes, and none are being stored. */
  get canFlush(): boolean {
    return this.changedBytes > 0 && this.overlays.length === 1;
  }

  override get(key: Key): StoredRecord | undefined {
    if (key !== this.lastKey) {
      this.lastRecord = super.get(key);
      this.lastKey = key;
    }
    return this.lastRecord;
  }

  /** Returns true if the key is new. */
  set(key: Key, record: StoredRecord): boolean {
    return this.change(key, record) === undefined;
  }

  /** Returns true if there was a record. */
  delete(key: Key): boolean {
    return this.change(key, null) !== undefined;
  }

  override *scan({ start, end }: KeyRange, isReverse: boolean): Generator<ScannedEntry> {
    const { top } = this;
    const border = top === undefined || top.start > end ? end : top.start;
    const copied = top === undefined ? [] : overlaid(top.records, [], { start: start > border ? start : border, end }, isReverse);
    if (isReverse) yield* copied;
    yield* super.scan({ start, end: border }, isReverse);
    if (!isReverse) yield* copied;
  }

  /** Extends `top` for one time slice. Returns true once it reaches down to `lowest`, or has `maxBytes`. */
  loadTop(lowest: Key, maxBytes: number, end: Key): boolean {
    const top = (this.top ??= { start: end, bytes: 0, records: sortedMap() });
    if (top.start <= lowest || top.bytes >= maxBytes) return true;
    const isOver = this.generation.store.timer();
    for (const [key, record] of super.scan({ start: lowest, end: top.start }, true)) {
      top.start = key;
      top.bytes += sizeOf(key, record?.bytes);
      if (record !== null) top.records.set(key, record);
      if (top.bytes >= maxBytes || isOver()) return top.bytes >= maxBytes;
    }
    top.start = lowest;
    return true;
  }

  /** Returns the records as they are now. */
  clone(): RecordView {
    const overlays = this.overlays.map((overlay) => overlay.clone());
    return new RecordView(this.generation, overlays, true);
  }

  /** Stores the changes so far, together with what `finish` adds. After a failure nothing more is stored, because it would have a gap. */
  flush(finish: (batch: DatabaseBatch) => void, done: (failure?: Failure) => void): void {
    const { store } = this.generation;
    const [overlay, bytes] = [at(this.overlays, 0), this.changedBytes];
    this.overlays.unshift(sortedMap());
    this.changedBytes = 0;
    store.write({
      stage: (batch, staged) => (this.failure === undefined ? this.stage(overlay, batch, staged, finish) : []),
      done: (failure) => {
        this.failure ??= failure;
        if (this.failure === undefined) this.overlays.pop();
        store.budget.add(this.owner, -bytes);
        done(this.failure);
      },
    });
  }

  /** Gives up the changes that are not being stored. `done` runs once the others are. */
  discard(done?: () => void): void {
    const { store, prefix } = this.generation;
    store.budget.add(this.owner, -this.changedBytes);
    this.changedBytes = 0;
    store.budget.wake();
    store.write({
      done: () => {
        store.sweeper.inUse.delete(prefix);
        store.sweeper.isDue = true;
        done?.();
      },
    });
  }

  protected override getStored(key: Key): StoredRecord | undefined {
    if (this.isFilling) return undefined;
    const { cache, loaded, top } = this;
    if (top !== undefined && key >= top.start) return top.records.get(key) ?? undefined;
    const known = loaded.size > 0 && loaded.has(key) ? loaded.get(key) : cache.get(key);
    if (known !== undefined) return known ?? undefined;
    const record = super.getStored(key);
    this.generation.store.budget.addCached(cache, memoryOf(key, record));
    cache.set(key, record ?? null);
    return record;
  }

  private change(key: Key, record: StoredRecord | null): StoredRecord | undefined {
    const { top } = this;
    const old = this.get(key);
    const overlay = at(this.overlays, 0);
    const count = overlay.size;
    overlay.set(key, record);
    const bytes = memoryOf(key, record) - (overlay.size > count ? 0 : memoryOf(key, old));
    this.changedBytes += bytes;
    this.generation.store.budget.add(this.owner, bytes);
    this.size += Number(record !== null) - Number(old !== undefined);
    this.exportBytes +=
      (record === null ? 0 : loneRecordBytes(key, record)) - (old === undefined ? 0 : loneRecordBytes(key, old));
    this.lastRecord = record ?? undefined;
    this.cache.delete(key);
    this.loaded.delete(key);
    if (top !== undefined && key >= top.start) {
      top.bytes += sizeOf(key, record?.bytes) - sizeOf(key, old?.bytes);
      if (record === null) top.records.delete(key);
      else top.records.set(key, record);
    }
    return old;
  }

  private *stage(
    overlay: Overlay,
    batch: DatabaseBatch,
    staged: Map<string, boolean>,
    finish: (batch: DatabaseBatch) => void,
  ): Generator<void> {
    for (const [key, record] of overlay.entries())
      yield this.stored.write(batch, key, record === null ? undefined : writeResult(out, record).finish(), staged);
    finish(batch);
  }
}

function memoryOf(key: Key, record: StoredRecord | null | undefined): number {
  return recordHeapBytes + key.length + (record?.bytes.length ?? 0);
}
