import type { SnapshotReader } from '@quorate/interface';
import { KeyCursor } from '../mvcc/key-cursor.ts';
import type { KeyHistories } from '../mvcc/key-histories.ts';
import type { MvccStore } from '../mvcc/mvcc-store.ts';
import { VersionField, type KeyId, type VersionId } from '../mvcc/row-layout.ts';
import { noRow } from '../mvcc/rows.ts';
import type { Version } from '../mvcc/version.ts';
import { ItemWriter } from './item-writer.ts';
import { Item, snapshotMagic } from './snapshot-format.ts';
import { tableItems } from './snapshot-tables.ts';
import type { TableItem } from './snapshot-tables.ts';

const noBytes = new Uint8Array(0);
const prefetchKeys = 64;

/**
 * Streams a snapshot of the current state while writes continue. It stays consistent because versions are immutable, newer ones
 * are skipped by their revision, and the store frees no compacted versions until `close`.
 */
export function snapshotSource(store: MvccStore, revisionTimes?: Uint8Array): SnapshotReader {
  const hold = store.hold(-1, Infinity);
  const items = new ItemStream(store, revisionTimes);
  let open = true;
  return {
    version: store.version,
    next: (maxBytes) => (open ? items.next(maxBytes) : undefined),
    close() {
      store.release(hold);
      open = false;
    },
  };
}

class ItemStream {
  /** Kept only so that the compiler does not remove the reads of `prefetch`. */
  prefetched = 0;
  private readonly histories: KeyHistories;
  private readonly revision: number;
  private readonly compacted: number;
  private readonly firstWatchable: number;
  private tables: Iterator<TableItem, void> | undefined;
  private readonly cursor: KeyCursor;
  private readonly writer = new ItemWriter();
  private keys: readonly KeyId[] = [];
  private nextKey = 0;
  private nextVersion: VersionId = noRow;
  private versions = 0;
  private ended = false;

  constructor(store: MvccStore, revisionTimes: Uint8Array | undefined) {
    this.histories = store.histories;
    this.revision = store.revision;
    this.compacted = store.compacted;
    this.firstWatchable = store.firstWatchable;
    this.tables = tableItems(store, revisionTimes);
    this.cursor = new KeyCursor(store, { start: noBytes, end: undefined });
    this.writer.numbers([...snapshotMagic, store.version, store.revision, store.compacted + 1]);
  }

  next(maxBytes: number): Uint8Array | undefined {
    const { writer } = this;
    writer.begin(maxBytes);
    while (!this.ended && writer.waitingBytes < maxBytes) this.produce();
    return this.ended && writer.waitingBytes === 0 ? undefined : writer.take(maxBytes);
  }

  // Writes the next row of a table, the next version, the next key with its first version, or the end.
  private produce(): void {
    const { writer } = this;
    const row = this.tables?.next().value;
    if (row !== undefined) return writer.field(...row);
    this.tables = undefined;
    const version = this.takeVersion();
    if (version !== undefined) return writer.version(version, false);
    const key = this.takeKey();
    if (key === undefined) {
      this.ended = true;
      return writer.numbers([Item.end, this.versions]);
    }
    // Skip compacted versions whether or not this member has freed them yet, so that equal states produce identical snapshots.
    this.nextVersion = this.histories.firstNeeded(key, this.compacted, this.firstWatchable);
    const first = this.takeVersion();
    if (first !== undefined) writer.version(first, true);
  }

  private takeVersion(): Version | undefined {
    const { histories, nextVersion: id } = this;
    if (id === noRow || histories.revisionOf(id) > this.revision) return undefined;
    this.nextVersion = histories.newerThan(id);
    this.versions++;
    return histories.version(id);
  }

  private takeKey(): KeyId | undefined {
    if (this.nextKey >= this.keys.length) {
      this.keys = this.cursor.next(Infinity);
      this.nextKey = 0;
    }
    if (this.nextKey % prefetchKeys === 0) this.prefetch(this.keys.slice(this.nextKey, this.nextKey + prefetchKeys));
    return this.keys[this.nextKey++];
  }

  // Warms the CPU cache. Adjacent keys are far apart in memory, and each costs a chain of cache misses: key row, version row,
  // record. Tight loops over many keys let the CPU overlap those misses, and are the only way to prefetch in JavaScript.
  private prefetch(keys: readonly KeyId[]): void {
    const { histories } = this;
    const newest = keys.map((key) => histories.newestOf(key));
    let sum = 0;
    // Read the first and last column, because a row may span two cache lines.
    for (const id of newest) sum ^= histories.keyOf(id) ^ histories.subOf(id);
    const chunks = newest.map((id) => histories.arena.chunkOf(id).bytes);
    const starts = newest.map((id) => histories.versions.get(id, VersionField.start));
    for (let i = 0; i < chunks.length; i++) sum ^= (chunks[i] as Uint8Array)[starts[i] as number] as number;
    this.prefetched = sum;
  }
}
