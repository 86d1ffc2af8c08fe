import type { SnapshotSink } from '@quorate/interface';
import { KeyHistory } from './key-history.ts';
import { MvccStore } from './mvcc-store.ts';
import type { Pace } from './pace.ts';
import { Item, snapshotMagic } from './snapshot-format.ts';
import { RestoredChanges } from './restored-changes.ts';
import { restoreTableItem } from './snapshot-tables.ts';
import { Version } from './version.ts';

/** Builds a store from the bytes of a snapshot, and passes it to `done` once it is complete. Throws where the bytes are malformed. */
export function snapshotTarget(pace: Pace, done: (store: MvccStore) => void): SnapshotSink {
  const parser = new ItemParser(new MvccStore(pace));
  return {
    write: (chunk) => parser.write(chunk),
    finish: () => done(parser.finish()),
  };
}

// Thrown where an item continues in the next chunk.
const incomplete = new Error('the item is cut off');

class ItemParser {
  private readonly store: MvccStore;
  private changes = new RestoredChanges(0);
  private marks: { readonly revision: number; readonly compacted: number } | undefined;
  private history: KeyHistory | undefined;
  private versions = 0;
  private ended = false;
  /** The unread rest of the last chunk, and the present one. The buffer is reused, so that a restore leaves little garbage. */
  private buffer = new ArrayBuffer(0);
  private bytes: Uint8Array = new Uint8Array(0);
  private pos = 0;

  constructor(store: MvccStore) {
    this.store = store;
  }

  write(chunk: Uint8Array): void {
    const rest = this.bytes.length - this.pos;
    if (rest + chunk.length > this.buffer.byteLength) this.buffer = new ArrayBuffer(2 * (rest + chunk.length));
    const joined = new Uint8Array(this.buffer, 0, rest + chunk.length);
    joined.set(this.bytes.subarray(this.pos));
    joined.set(chunk, rest);
    this.bytes = joined;
    this.pos = 0;
    let before = 0;
    try {
      for (; this.pos < joined.length; before = this.pos) this.item();
    } catch (error) {
      if (error !== incomplete) throw error;
      this.pos = before;
    }
  }

  finish(): MvccStore {
    if (!this.ended || this.marks === undefined) throw malformed('it is cut off');
    this.endKey();
    this.store.finishRestore(this.marks, this.changes.inOrder());
    return this.store;
  }

  private item(): void {
    if (this.ended) throw malformed('bytes follow its end');
    if (this.marks === undefined) return this.head();
    const kind = this.number();
    switch (kind) {
      case Item.key:
        return this.key(this.marks);
      case Item.version:
      case Item.leasedVersion:
        return this.version(kind, this.history, this.marks);
      case Item.end:
        if (this.number() !== this.versions) throw malformed('versions are missing');
        this.ended = true;
        return undefined;
      default:
        if (kind > Item.leasedVersion) throw malformed('it holds an unknown item');
        if (!restoreTableItem(this.store, [kind, this.field().slice()])) throw malformed('an item in it is malformed');
        return undefined;
    }
  }

  private head(): void {
    for (const byte of snapshotMagic) if (this.number() !== byte) throw malformed('it is not a snapshot of this version');
    this.store.version = this.number();
    if (this.store.version < 1 || this.store.version > 2) throw malformed('it is not a snapshot of this version');
    const revision = this.number();
    const compacted = this.number() - 1;
    if (revision < 1 || compacted > revision) throw malformed('its revisions are impossible');
    this.marks = { revision, compacted };
    this.store.firstWatchable = compacted + 1;
  }

  // A key is read together with its first version, whose record keeps its bytes.
  private key(marks: { readonly revision: number }): void {
    const key = this.field();
    if (key.length === 0) throw malformed('a key in it is empty');
    const probe = this.store.tree.probe(key);
    if (this.history?.isBelow(probe) === false) throw malformed('its keys are out of order');
    if (this.history === undefined) this.changes = new RestoredChanges(this.store.firstWatchable - 1);
    const kind = this.number();
    if (kind !== Item.version && kind !== Item.leasedVersion) throw malformed('a key in it has no version');
    const history = new KeyHistory(key.length, probe.hash);
    this.version(kind, history, marks, key);
    this.endKey();
    this.history = history;
  }

  private endKey(): void {
    if (this.history !== undefined) this.store.restoredKey(this.history);
  }

  private version(kind: number, history: KeyHistory | undefined, marks: { readonly revision: number }, key = history?.key): void {
    const lease = kind === Item.version ? 0n : BigInt.asIntN(64, (BigInt(this.number()) << 32n) | BigInt(this.number()));
    const modRevision = this.number();
    const sub = this.number();
    const createRevision = this.number();
    const count = this.number();
    const value = this.field();
    if (history === undefined || key === undefined || modRevision > marks.revision)
      throw malformed('a version in it is out of place');
    const version = new Version(this.store.arena, history, {
      key,
      value,
      modRevision,
      sub,
      createRevision,
      version: count,
      lease,
    });
    this.store.restoreVersion(version);
    this.versions++;
    if (modRevision >= this.store.firstWatchable && !this.changes.add(version)) throw malformed('a revision in it is impossible');
  }

  private number(): number {
    const { bytes } = this;
    // Nearly all numbers have at most four bytes, and need no arithmetic beyond 32 bits.
    for (let pos = this.pos, small = 0, shift = 0; shift < 28 && pos < bytes.length; shift += 7) {
      const byte = bytes[pos++] as number;
      small |= (byte & 127) << shift;
      if (byte > 127) continue;
      this.pos = pos;
      return small;
    }
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      if (this.pos === this.bytes.length) throw incomplete;
      const byte = this.bytes[this.pos++] as number;
      value += (byte & 127) * scale;
      if (!Number.isSafeInteger(value)) throw malformed('a number in it is too large');
      if (byte < 128) return value;
    }
  }

  // Reads a byte field as a view, which is valid only while the item is being read.
  private field(): Uint8Array {
    const end = this.number() + this.pos;
    if (end > this.bytes.length) throw incomplete;
    const field = new Uint8Array(this.buffer, this.pos, end - this.pos);
    this.pos = end;
    return field;
  }
}

function malformed(what: string): Error {
  return new Error(
    `E_SNAPSHOT_MALFORMED: the snapshot cannot be restored: ${what}. Give the whole of one that this state machine made.`,
  );
}
