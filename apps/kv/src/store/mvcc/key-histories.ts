import { invariant } from '@quorate/interface';
import { varintAt, varintEnd } from '../encoding/protobuf.ts';
import { writeAligned } from './aligned-copy.ts';
import type { KeyProbe } from './key-probe.ts';
import { RecordArena } from './record-arena.ts';
import { recordBytesOf, type RecordFields } from './record.ts';
import {
  KeyField,
  keyFields,
  maxVersion,
  revisionUnit,
  VersionField,
  versionFields,
  type KeyId,
  type VersionId,
} from './row-layout.ts';
import { noRow, Rows } from './rows.ts';
import { Version } from './version.ts';

const noBytes = new Uint8Array(0);

/** The location of a key's bytes within a record chunk. */
export interface KeyLocation {
  keySource: Uint8Array;
  words: DataView;
  keyStart: number;
  keyBytes: number;
}

/**
 * The uncompacted versions of all keys, as one doubly linked list per key. Keys and versions are rows of integer tables rather
 * than objects; a {@link Version} object is created only when a reader asks for one. `noRow` behaves like a key without versions.
 */
export class KeyHistories {
  readonly versions: Rows = new Rows(versionFields);
  readonly arena: RecordArena = new RecordArena(this.versions);
  versionCount = 0;
  private readonly keys = new Rows(keyFields);
  private readonly location: KeyLocation = { keySource: noBytes, words: new DataView(noBytes.buffer), keyStart: 0, keyBytes: 0 };

  /** Creates a key; its bytes are stored with its first version. `hash` comes from a {@link KeyProbe}. */
  create(hash: number): KeyId {
    const { keys } = this;
    const key = keys.take();
    const page = keys.pageOf(key);
    const offset = keys.offsetOf(key);
    page[offset + KeyField.newest] = page[offset + KeyField.oldest] = noRow;
    page[offset + KeyField.count] = 0;
    page[offset + KeyField.hash] = hash;
    return key;
  }

  /** Adds the newest version of a key. Its record holds copies of key and value. */
  append(key: KeyId, fields: RecordFields): VersionId {
    const { keys, versions } = this;
    const { modRevision } = fields;
    const older = this.newestOf(key);
    invariant(this.revisionOf(older) <= modRevision, 'the versions of a key are appended in revision order');
    const count = keys.get(key, KeyField.count);
    const added = versions.take();
    const high = modRevision < revisionUnit ? 0 : Math.floor(modRevision / revisionUnit);
    const page = versions.pageOf(added);
    const offset = versions.offsetOf(added);
    page[offset + VersionField.key] = key;
    page[offset + VersionField.version] = Math.min(fields.version, maxVersion);
    page[offset + VersionField.revisionLow] = modRevision - high * revisionUnit;
    page[offset + VersionField.revisionHigh] = high;
    page[offset + VersionField.sub] = fields.sub;
    page[offset + VersionField.older] = older;
    page[offset + VersionField.newer] = noRow;
    page[offset + VersionField.skip] = this.skipTarget(older, count);
    if (older === noRow) keys.set(key, KeyField.oldest, added);
    else versions.set(older, VersionField.newer, added);
    keys.set(key, KeyField.newest, added);
    keys.set(key, KeyField.count, count + 1);
    const bytes = recordBytesOf(fields);
    writeAligned(this.arena.place(added, bytes), fields, bytes);
    this.versionCount++;
    return added;
  }

  /** Drops the oldest version of a key, and the key itself if that was its last version. */
  dropOldest(key: KeyId): void {
    const { keys, versions } = this;
    const oldest = this.oldestOf(key);
    const newer = this.newerThan(oldest);
    this.arena.drop(oldest);
    versions.set(oldest, VersionField.key, noRow);
    versions.free(oldest);
    this.versionCount--;
    keys.set(key, KeyField.oldest, newer);
    if (newer === noRow) keys.free(key);
    else versions.set(newer, VersionField.older, noRow);
  }

  version(id: VersionId): Version {
    return new Version(this, id);
  }

  /** The version, or undefined for a deletion and for `noRow`. */
  existing(id: VersionId): Version | undefined {
    return id === noRow || this.isDeletion(id) ? undefined : new Version(this, id);
  }

  /** Returns the newest version, or undefined if the key does not currently exist. */
  current(key: KeyId): Version | undefined {
    return this.existing(this.newestOf(key));
  }

  /** Returns the version that was current at `revision`, or undefined if the key did not exist then. */
  asOf(key: KeyId, revision: number): Version | undefined {
    return this.existing(this.lastUpTo(key, revision));
  }

  exists(key: KeyId): boolean {
    return !this.isDeletion(this.newestOf(key));
  }

  /** Finds the bytes of a key, in the record of its newest version. The result is valid until the next call. */
  locate(key: KeyId): KeyLocation {
    const { location } = this;
    const newest = this.newestOf(key);
    const { bytes, words } = this.arena.chunkOf(newest);
    const length = this.versions.get(newest, VersionField.start) + 1;
    location.keySource = bytes;
    location.words = words;
    location.keyStart = varintEnd(bytes, length);
    location.keyBytes = varintAt(bytes, length);
    return location;
  }

  /** The bytes of a key, as a view of a record. */
  keyView(key: KeyId): Uint8Array {
    return this.version(this.newestOf(key)).keyView;
  }

  /** Compares two keys bytewise, without the cost of creating views. */
  readonly compareKeys = (a: KeyId, b: KeyId): number => {
    const { keySource, keyStart, keyBytes } = this.locate(a);
    const other = this.locate(b);
    for (let i = 0; i < keyBytes && i < other.keyBytes; i++) {
      const difference = (keySource[keyStart + i] as number) - (other.keySource[other.keyStart + i] as number);
      if (difference !== 0) return difference;
    }
    return keyBytes - other.keyBytes;
  };

  hasBytes(key: KeyId, probe: KeyProbe): boolean {
    const { words, keyStart, keyBytes } = this.locate(key);
    return probe.equals(words, keyStart, keyBytes);
  }

  isBelow(key: KeyId, probe: KeyProbe): boolean {
    const { words, keyStart, keyBytes } = this.locate(key);
    return probe.isAbove(words, keyStart, keyBytes);
  }

  /**
   * Returns the oldest version of a key that a watcher, or a read at `revision` or later, can still need; `noRow` if there is
   * none. All older versions are superseded or are tombstones.
   */
  firstNeeded(key: KeyId, revision: number, firstWatchable: number = revision + 1): VersionId {
    let first = this.lastUpTo(key, revision);
    if (first === noRow) return this.oldestOf(key);
    // One txn can change a key twice, and watchers get both changes.
    for (let older = this.olderThan(first); older !== noRow; older = this.olderThan(older)) {
      if (this.revisionOf(older) < firstWatchable) break;
      first = older;
    }
    return this.isDeletion(first) && this.revisionOf(first) < firstWatchable ? this.newerThan(first) : first;
  }

  hashOf(key: KeyId): number {
    return this.keys.get(key, KeyField.hash);
  }

  newestOf(key: KeyId): VersionId {
    return this.keys.get(key, KeyField.newest);
  }

  oldestOf(key: KeyId): VersionId {
    return this.keys.get(key, KeyField.oldest);
  }

  /** Returns the key of a version, or `noRow` if the version has been dropped. */
  keyOf(id: VersionId): KeyId {
    return this.versions.get(id, VersionField.key);
  }

  olderThan(id: VersionId): VersionId {
    return this.versions.get(id, VersionField.older);
  }

  newerThan(id: VersionId): VersionId {
    return this.versions.get(id, VersionField.newer);
  }

  revisionOf(id: VersionId): number {
    return this.versions.get(id, VersionField.revisionHigh) * revisionUnit + this.versions.get(id, VersionField.revisionLow);
  }

  subOf(id: VersionId): number {
    return this.versions.get(id, VersionField.sub);
  }

  recordBytesOf(id: VersionId): number {
    return this.versions.get(id, VersionField.bytes);
  }

  isDeletion(id: VersionId): boolean {
    return this.versions.get(id, VersionField.version) === 0;
  }

  /** The last version whose revision is not above `revision`. */
  private lastUpTo(key: KeyId, revision: number): VersionId {
    let id = this.newestOf(key);
    while (id !== noRow && this.revisionOf(id) > revision) {
      const skip = this.versions.get(id, VersionField.skip);
      id = this.isBefore(skip, id) && this.revisionOf(skip) > revision ? skip : this.olderThan(id);
    }
    return id;
  }

  // Chooses the skip pointer of a new version. As in a Fenwick tree, version n of a key points to version n with its lowest set
  // bit cleared. A search therefore takes O(log² n) steps, and finding the target takes one step on average.
  private skipTarget(older: VersionId, count: number): VersionId {
    let target = older;
    for (let bits = count; (bits & 1) === 0 && target !== noRow; bits >>>= 1) {
      if (bits === 0 || this.keyOf(target) !== this.keyOf(older)) return noRow;
      target = this.versions.get(target, VersionField.skip);
    }
    return target;
  }

  // True if a skip pointer is still valid. If its target was dropped, that row is now free, or holds another key's or a later
  // version.
  private isBefore(skip: VersionId, id: VersionId): boolean {
    if (this.keyOf(skip) !== this.keyOf(id)) return false;
    return (this.revisionOf(skip) - this.revisionOf(id) || this.subOf(skip) - this.subOf(id)) < 0;
  }
}
