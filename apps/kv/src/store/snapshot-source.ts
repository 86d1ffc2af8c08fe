import type { SnapshotReader } from '@quorate/interface';
import { KeyCursor } from './key-cursor.ts';
import type { KeyHistory } from './key-history.ts';
import type { MvccStore } from './mvcc-store.ts';
import { Item, snapshotMagic } from './snapshot-format.ts';
import { tableItems } from './snapshot-tables.ts';
import type { TableItem } from './snapshot-tables.ts';
import type { Version } from './version.ts';
import { copyBytes, putVarint } from './wire.ts';

const noBytes = new Uint8Array(0);
// The largest size of an item's kind and numbers: eight varints of safe integers.
const headRoom = 64;

/**
 * Reads the present state, slice by slice, while writes continue. Versions are immutable, newer ones are skipped by their revision, and the
 * store frees no compacted versions until `close`.
 */
export function snapshotSource(store: MvccStore): SnapshotReader {
  const hold = store.hold(-1, Infinity);
  const items = new ItemStream(store);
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
  private readonly store: MvccStore;
  private readonly revision: number;
  private readonly compacted: number;
  private readonly firstWatchable: number;
  private tables: Iterator<TableItem, void> | undefined;
  private readonly cursor: KeyCursor;
  private keys: readonly KeyHistory[] = [];
  private nextKey = 0;
  private history: KeyHistory | undefined;
  private nextVersion = 0;
  private versions = 0;
  private ended = false;
  private buffer: Uint8Array = noBytes;
  private slice: Uint8Array = noBytes;
  private filled = 0;
  // The end of an item that did not fit into the last slice.
  private overhang: Uint8Array = noBytes;

  constructor(store: MvccStore) {
    this.store = store;
    this.revision = store.revision;
    this.compacted = store.compacted;
    this.firstWatchable = store.firstWatchable;
    this.tables = tableItems(store);
    this.cursor = new KeyCursor(store, { start: noBytes, end: undefined });
    this.overhang = this.opening();
  }

  private opening(): Uint8Array {
    this.slice = new Uint8Array(headRoom);
    for (const byte of snapshotMagic) this.number(byte);
    this.number(this.store.version);
    this.number(this.revision);
    this.number(this.compacted + 1);

    return this.slice.subarray(0, this.filled);
  }

  next(maxBytes: number): Uint8Array | undefined {
    if (this.ended && this.overhang.length === 0) return undefined;
    // The buffer is reused, because a snapshot of a large store would otherwise leave garbage of the same size.
    if (this.buffer.length !== maxBytes) this.buffer = new Uint8Array(maxBytes);
    const slice = this.buffer;
    this.slice = slice;
    this.filled = Math.min(maxBytes, this.overhang.length);
    slice.set(this.overhang.subarray(0, this.filled));
    this.overhang = this.overhang.subarray(this.filled);
    while (!this.ended && this.filled < maxBytes) this.produce();
    return this.filled === maxBytes ? slice : slice.subarray(0, this.filled);
  }

  // Writes the next row of a table, the next version, the next key, or the end.
  private produce(): void {
    const row = this.tables?.next().value;
    if (row !== undefined) return this.field(...row);
    this.tables = undefined;
    const version = this.takeVersion();
    if (version !== undefined) {
      this.versions++;
      return this.item(version.recordBytes, () => this.version(version));
    }
    const history = this.takeKey();
    if (history === undefined) {
      this.ended = true;
      return this.item(0, () => {
        this.number(Item.end);
        this.number(this.versions);
      });
    }
    this.history = history;
    // Versions that are no longer readable are skipped, whether their space was freed here or not, so that equal states have equal
    // snapshots.
    this.nextVersion = history.obsolete(this.compacted, this.firstWatchable);
    if (this.peekVersion() === undefined) return;
    this.field(Item.key, history.key);
  }

  private field(kind: number, bytes: Uint8Array): void {
    this.item(bytes.length, () => {
      this.number(kind);
      this.bytes(bytes);
    });
  }

  /** Writes an item with `bytes` in addition to its numbers into the slice; of a longer item, the part that fits. */
  private item(bytes: number, write: () => void): void {
    const { slice, filled } = this;
    if (filled + headRoom + bytes <= slice.length) return write();
    this.slice = new Uint8Array(headRoom + bytes);
    this.filled = 0;
    write();
    const whole = this.slice.subarray(0, this.filled);
    const fits = Math.min(whole.length, slice.length - filled);
    slice.set(whole.subarray(0, fits), filled);
    this.slice = slice;
    this.filled = filled + fits;
    this.overhang = whole.subarray(fits);
  }

  private version(version: Version): void {
    const { lease } = version;
    this.number(lease === 0n ? Item.version : Item.leasedVersion);
    if (lease !== 0n) for (const half of [lease >> 32n, lease]) this.number(Number(BigInt.asUintN(32, half)));
    this.number(version.modRevision);
    this.number(version.sub);
    this.number(version.createRevision);
    this.number(version.version);
    this.bytes(version.value);
  }

  private number(value: number): void {
    this.filled = putVarint(this.slice, this.filled, value);
  }

  private bytes(bytes: Uint8Array): void {
    this.number(bytes.length);
    copyBytes(this.slice, this.filled, bytes);
    this.filled += bytes.length;
  }

  private peekVersion(): Version | undefined {
    if (this.history === undefined || this.nextVersion >= this.history.length) return undefined;
    const version = this.history.at(this.nextVersion);
    return version.modRevision <= this.revision ? version : undefined;
  }

  private takeVersion(): Version | undefined {
    const version = this.peekVersion();
    if (version !== undefined) this.nextVersion++;
    return version;
  }

  private takeKey(): KeyHistory | undefined {
    if (this.nextKey >= this.keys.length) {
      this.keys = this.cursor.next(Infinity);
      this.nextKey = 0;
    }
    return this.keys[this.nextKey++];
  }
}
