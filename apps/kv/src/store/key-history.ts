import { invariant } from '@quorate/interface';
import type { KeyProbe } from './key-probe.ts';
import type { StoredKey } from './key-row.ts';
import type { Version } from './version.ts';

const none: Version[] = [];

// `push` makes room for 16 more items, which most keys never need. So a shorter array is copied into one of twice its size instead.
const longHistory = 16;

/**
 * All versions of one key that are not compacted, oldest first. The key itself is read from the record of the newest version, which puts
 * and gets need anyway. So a history has no key before its first version.
 */
export class KeyHistory implements StoredKey {
  readonly keyBytes: number;
  /** The key's hash, from a {@link KeyProbe}. */
  readonly hash: number;
  length = 0;
  /** It stays when all versions are dropped, for the sake of the key. */
  private newest: Version | undefined;
  /** Most keys have one or two versions, and need no array of their own. An array may have spare places at its end. */
  private older: Version | Version[] = none;

  constructor(keyBytes: number, hash: number) {
    this.keyBytes = keyBytes;
    this.hash = hash;
  }

  get key(): Uint8Array {
    return (this.newest as Version).keyView;
  }

  get keySource(): Uint8Array {
    return (this.newest as Version).chunk.bytes;
  }

  get keyStart(): number {
    return (this.newest as Version).keyStart;
  }

  hasKey(probe: KeyProbe): boolean {
    const { chunk, keyStart } = this.newest as Version;
    return probe.equals(chunk.words, keyStart, this.keyBytes);
  }

  isBelow(probe: KeyProbe): boolean {
    const { chunk, keyStart } = this.newest as Version;
    return probe.isAbove(chunk.words, keyStart, this.keyBytes);
  }

  /** The version at a position; 0 is the oldest. */
  at(place: number): Version {
    const { older, length } = this;
    invariant(place >= 0 && place < length, 'a version is looked up where there is one');
    return (place === length - 1 ? this.newest : Array.isArray(older) ? older[place] : older) as Version;
  }

  /** The versions from a position on. */
  from(place: number): Version[] {
    const versions: Version[] = [];
    for (let i = place; i < this.length; i++) versions.push(this.at(i));
    return versions;
  }

  /** The newest version, or undefined where the key does not exist now. */
  current(): Version | undefined {
    const newest = this.newest as Version;
    return this.length > 0 && newest.version > 0 ? newest : undefined;
  }

  /** The version that was current at `revision`, or undefined where the key did not exist then. */
  asOf(revision: number): Version | undefined {
    const newest = this.newest as Version;
    if (this.length > 0 && newest.modRevision <= revision) return newest.version > 0 ? newest : undefined;
    const place = this.placeAsOf(revision);
    if (place < 0) return undefined;
    const found = this.at(place);
    return found.version > 0 ? found : undefined;
  }

  append(version: Version): void {
    const { newest, older, length } = this;
    this.newest = version;
    this.length = length + 1;
    if (newest === undefined || length === 0) return;
    invariant(newest.modRevision <= version.modRevision, 'versions of a key rise');
    if (length === 1) this.older = newest;
    else if (!Array.isArray(older)) this.older = [older, newest];
    else if (length <= older.length || length > longHistory) older[length - 1] = newest;
    else this.older = doubled(older, newest);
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
    const { older, length } = this;
    const dropped: Version[] = [];
    for (let place = 0; place < count; place++) dropped.push(this.at(place));
    const left = length - count;
    this.older = left < 2 ? none : left > 2 && Array.isArray(older) ? older.slice(count, length - 1) : this.at(count);
    this.length = left;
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

// The spare places stay empty, so that they keep no dropped version alive.
function doubled(versions: readonly Version[], next: Version): Version[] {
  // oxlint-disable-next-line unicorn/no-new-array -- The argument is the length; other ways to an array of a given size are slower.
  const room = new Array<Version>(2 * versions.length);
  for (let i = 0; i < versions.length; i++) room[i] = versions[i] as Version;
  room[versions.length] = next;
  return room;
}
