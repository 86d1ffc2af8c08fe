import { invariant } from '@quorate/interface';
import type { Version } from './version.ts';

// Shared, because a growing array has room for 17 items, while most keys have only one or two versions.
const none: Version[] = [];

// V8 stores arrays up to this size within the object; longer ones need a separate buffer.
const ownKeyBytes = 64;

/** All versions of one key that are not compacted, oldest first. */
export class KeyHistory {
  /** A long key is a view of the oldest version's record, and needs no memory of its own. */
  key: Uint8Array;
  private oldest: Version | undefined;
  private newer: Version[] = none;

  /** The history refers to `key` until the first version is added, which must happen before these bytes change. */
  constructor(key: Uint8Array) {
    this.key = key;
  }

  get length(): number {
    return this.oldest === undefined ? 0 : 1 + this.newer.length;
  }

  /** The version at a position; 0 is the oldest. */
  at(place: number): Version {
    const found = place === 0 ? this.oldest : this.newer[place - 1];
    invariant(found !== undefined, 'a version is looked up where there is one');
    return found;
  }

  /** The versions from a position on. */
  from(place: number): Version[] {
    return this.oldest === undefined ? [] : [this.oldest, ...this.newer].slice(place);
  }

  /** The newest version, or undefined where the key does not exist now. */
  current(): Version | undefined {
    const newest = this.newest();
    return newest !== undefined && newest.version > 0 ? newest : undefined;
  }

  /** The version that was current at `revision`, or undefined where the key did not exist then. */
  asOf(revision: number): Version | undefined {
    const newest = this.newest();
    if (newest !== undefined && newest.modRevision <= revision) return newest.version > 0 ? newest : undefined;
    const place = this.placeAsOf(revision);
    if (place < 0) return undefined;
    const found = this.at(place);
    return found.version > 0 ? found : undefined;
  }

  append(version: Version): void {
    const newest = this.newest();
    invariant(newest === undefined || newest.modRevision <= version.modRevision, 'versions of a key rise');
    if (newest === undefined) {
      this.oldest = version;
      if (this.key.length <= ownKeyBytes) this.key = this.key.slice();
      this.moved(version);
    } else if (this.newer === none) this.newer = [version];
    else this.newer.push(version);
  }

  /** Must be called when the record of one of its versions has moved. */
  moved(version: Version): void {
    if (version === this.oldest && this.key.length > ownKeyBytes) this.key = version.recordKey();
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
    const { oldest, newer } = this;
    if (oldest === undefined || count === 0) return none;
    const dropped = [oldest, ...newer.slice(0, count - 1)];
    this.oldest = newer[count - 1];
    this.newer = newer.length > count ? newer.slice(count) : none;
    if (this.oldest !== undefined) this.moved(this.oldest);
    return dropped;
  }

  private newest(): Version | undefined {
    const { newer } = this;
    // Reading index −1 of an empty array would make this lookup slow for all keys.
    return newer.length === 0 ? this.oldest : newer[newer.length - 1];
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
