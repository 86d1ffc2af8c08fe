import { invariant } from '@quorate/interface';
import type { Version } from './version.ts';
import { bytesFieldBytes } from './wire.ts';

const none: Version[] = [];

// `push` makes room for 16 more items, which most keys never need. So a shorter array is copied instead.
const longHistory = 16;

/** All versions of one key that are not compacted, oldest first. */
export class KeyHistory {
  /** The key lies in the oldest version's record: `keyBytes` bytes of `keySource` at `keyStart`. A view would cost 100 bytes per key. */
  keySource: Uint8Array;
  keyStart = 0;
  readonly keyBytes: number;
  private newest: Version | undefined;
  /** Most keys have one or two versions, and need no array of their own. */
  private older: Version | Version[] = none;

  /** The history refers to `key` until the first version is added, which must happen before these bytes change. */
  constructor(key: Uint8Array) {
    this.keySource = key;
    this.keyBytes = key.length;
  }

  get key(): Uint8Array {
    const { keySource, keyStart, keyBytes } = this;
    return keyBytes === keySource.length ? keySource : keySource.subarray(keyStart, keyStart + keyBytes);
  }

  get length(): number {
    if (this.newest === undefined) return 0;
    return Array.isArray(this.older) ? this.older.length + 1 : 2;
  }

  /** The version at a position; 0 is the oldest. */
  at(place: number): Version {
    const { older, length } = this;
    invariant(place >= 0 && place < length, 'a version is looked up where there is one');
    return (place === length - 1 ? this.newest : Array.isArray(older) ? older[place] : older) as Version;
  }

  /** The versions from a position on. */
  from(place: number): Version[] {
    return this.newest === undefined ? [] : none.concat(this.older, this.newest).slice(place);
  }

  /** The newest version, or undefined where the key does not exist now. */
  current(): Version | undefined {
    const { newest } = this;
    return newest !== undefined && newest.version > 0 ? newest : undefined;
  }

  /** The version that was current at `revision`, or undefined where the key did not exist then. */
  asOf(revision: number): Version | undefined {
    const { newest } = this;
    if (newest !== undefined && newest.modRevision <= revision) return newest.version > 0 ? newest : undefined;
    const place = this.placeAsOf(revision);
    if (place < 0) return undefined;
    const found = this.at(place);
    return found.version > 0 ? found : undefined;
  }

  append(version: Version): void {
    const { newest, older } = this;
    invariant(newest === undefined || newest.modRevision <= version.modRevision, 'versions of a key rise');
    this.newest = version;
    if (newest === undefined) this.moved(version);
    else if (older === none) this.older = newest;
    else if (!Array.isArray(older)) this.older = [older, newest];
    else if (older.length < longHistory) this.older = older.concat([newest]);
    else older.push(newest);
  }

  /** Must be called when the record of one of its versions has moved. */
  moved(version: Version): void {
    if (this.newest === undefined || version !== this.at(0)) return;
    this.keySource = version.chunk.bytes;
    this.keyStart = version.start + bytesFieldBytes(this.keyBytes) - this.keyBytes;
  }

  /** The version that `version` replaced, if the key existed then. */
  before(version: Version): Version | undefined {
    let place = this.placeAsOf(version.modRevision);
    while (place >= 0 && this.at(place) !== version) place--;
    const replaced = place > 0 ? this.at(place - 1) : undefined;
    return replaced !== undefined && replaced.version > 0 ? replaced : undefined;
  }

  /** The number of the oldest versions that no read at `revision` or later can return: versions that were replaced, and deletions
   * that no watcher can ask for. */
  obsolete(revision: number, firstWatchable: number = revision + 1): number {
    let place = this.placeAsOf(revision);
    if (place < 0) return 0;
    // One txn can change a key twice, and watchers get both changes.
    while (place > 0 && this.at(place - 1).modRevision >= firstWatchable) place--;
    const { version, modRevision } = this.at(place);
    return version === 0 && modRevision < firstWatchable ? place + 1 : place;
  }

  /** Removes and returns the oldest `count` versions. */
  drop(count: number): readonly Version[] {
    const { older, newest, length } = this;
    const dropped: Version[] = [];
    for (let place = 0; place < count; place++) dropped.push(this.at(place));
    const left = length - count;
    this.older = left < 2 ? none : left > 2 && Array.isArray(older) ? older.slice(count) : this.at(count);
    this.newest = left > 0 ? newest : undefined;
    if (left > 0) this.moved(this.at(0));
    return dropped;
  }

  // The position of the last version whose revision is not above `revision`; -1 where there is none.
  private placeAsOf(revision: number): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.at(middle).modRevision <= revision) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
