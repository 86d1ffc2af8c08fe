import type { AlarmMember } from '@quorate/codec-protobuf/etcd';
import { invariant } from '@quorate/interface';
import { AuthTable } from './auth/auth-table.ts';
import { ChangeLog } from './change-log.ts';
import { KeyHistory } from './key-history.ts';
import { KeyTree } from './key-tree.ts';
import { LeaseTable } from './leases/lease-table.ts';
import { defaultPace, type Pace } from './pace.ts';
import { RecordArena } from './record-arena.ts';
import { Version } from './version.ts';

const noBytes = new Uint8Array(0);
// The number of changes that each command examines while a compaction is carried out: about 0.1 µs each, so that no command waits for a
// large compaction.
const sweepPerCommand = 64;
// The number of changes examined between commands, when no client waits.
const sweepAtRest = 512;

// What the objects for each of these take on a 64-bit V8, with their places in trees, tables and lists. A test compares them with the heap.
const objectBytes = { key: 96, version: 112, lease: 720, leasedKey: 40 } as const;
// etcdctl divides by the size of a store.
const emptyStoreBytes = 4096;

/** A range of keys. `end` is exclusive; undefined: no end. */
export interface KeyRange {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}

/** Keeps a revision readable during a compaction. */
export interface Hold {
  readonly revision: number;
  readonly mostBytes: number;
  /** The store's `replacedBytes` when the hold was taken. */
  readonly replacedBytes: number;
  /** True once the hold no longer protects its revision. */
  isLost: boolean;
}

/** The attributes of a member that are published through the log. */
export interface MemberAttributes {
  readonly name: string;
  readonly clientUrls: readonly string[];
}

/**
 * Keys with all their versions since the last compaction. A command is one `begin`, any number of `put` and `deleteRange`, and one
 * `commit`. All its changes share one revision; a command without changes takes none.
 */
export class MvccStore {
  readonly pace: Pace;
  readonly tree: KeyTree = new KeyTree();
  readonly changes: ChangeLog = new ChangeLog();
  /** The memory for the records of all versions in the tree. */
  readonly arena: RecordArena = new RecordArena();
  /** Attributes of members, which are not part of the keyspace and take no revision. */
  readonly members: Map<number, MemberAttributes> = new Map();
  readonly leases: LeaseTable = new LeaseTable();
  readonly auth: AuthTable = new AuthTable();
  alarms: readonly AlarmMember[] = [];
  /** The version of the state machine under which the last command was applied. Snapshots have its format. */
  version = 1;
  /** The oldest revision whose changes are all known: that of the last compaction, as in etcd. A compaction of version 1 keeps one less. */
  firstWatchable = 0;
  /** The position of the next change to examine among those that a compaction keeps for watchers. */
  private examined = 0;
  /** The revision of the last committed command: 1 before the first, and rising by 1. */
  private committed = 1;
  /**
   * The revision of the last compaction; reads below it are refused. −1 before the first one, as in etcd, where compacting at 0 succeeds
   * once.
   */
  private compactedAt = -1;
  /** The number of changes of the running command, which are the newest in `changes`. */
  pending = 0;
  private pendingBytes = 0;
  private recordBytes = 0;
  private versions = 0;
  private leasedKeys = 0;
  /** The total bytes of all versions that were replaced or deleted since the start. */
  private replacedBytes = 0;
  private readonly holds = new Set<Hold>();

  constructor(pace: Pace = defaultPace) {
    this.pace = pace;
  }

  get revision(): number {
    return this.committed;
  }

  get compacted(): number {
    return this.compactedAt;
  }

  /** The newest revision that the running command sees: its own once it has changed something. Other readers see `revision`. */
  get visible(): number {
    return this.pending > 0 ? this.committed + 1 : this.committed;
  }

  /** The size of all committed records. It differs between members, because each frees the space of a compaction at its own pace. */
  get bytes(): number {
    return this.recordBytes - this.pendingBytes;
  }

  /** The memory of the store, without the holes between records. Operators see it, and it counts against the quota. */
  get footprintBytes(): number {
    return emptyStoreBytes + this.recordBytes + this.heapBytes;
  }

  /** The part of the footprint that counts against V8's heap limit: all but the records. */
  get heapBytes(): number {
    const { key, version, lease, leasedKey } = objectBytes;
    return key * this.tree.size + version * this.versions + lease * this.leases.size + leasedKey * this.leasedKeys;
  }

  hasAlarm(type: AlarmMember['alarm']): boolean {
    return this.alarms.length > 0 && this.alarms.some(({ alarm }) => alarm === type);
  }

  begin(): void {
    invariant(this.pending === 0, 'one command at a time');
  }

  /** Ends the command and makes its changes visible. */
  commit(): void {
    if (this.pending > 0) this.committed++;
    this.pending = 0;
    this.pendingBytes = 0;
    if (this.compactedAt >= 0) this.sweep(sweepPerCommand);
  }

  /** Sets the value of a key. The value is copied. */
  put(key: Uint8Array, value: Uint8Array, lease = 0n): Version {
    const probe = this.tree.probe(key);
    const known = this.tree.findProbed(probe);
    const history = known ?? new KeyHistory(key.length, probe.hash);
    const old = history.current();
    const modRevision = this.committed + 1;
    const createRevision = old === undefined ? modRevision : old.createRevision;
    const version = old === undefined ? 1 : old.version + 1;
    const added = new Version(this.arena, history, {
      key,
      value,
      modRevision,
      sub: this.pending,
      createRevision,
      version,
      lease,
    });
    history.append(added);
    if (this.leasedKeys > 0 || lease !== 0n) this.moveLease(history, old?.lease ?? 0n, lease);
    if (known === undefined) this.tree.insert(history, key);
    else if (old === undefined) this.tree.adjustLive(key, 1);
    else this.replacedBytes += old.recordBytes;
    this.pending++;
    this.admit(added);
    return added;
  }

  /** Deletes a key, which must exist. */
  delete(history: KeyHistory): void {
    const current = history.current();
    invariant(current !== undefined, 'only what exists is deleted');
    this.replacedBytes += current.recordBytes;
    const key = current.keyView;
    const fields = {
      key,
      value: noBytes,
      modRevision: this.committed + 1,
      sub: this.pending,
      createRevision: 0,
      version: 0,
      lease: 0n,
    };
    const tombstone = new Version(this.arena, history, fields);
    history.append(tombstone);
    this.moveLease(history, current.lease, 0n);
    this.tree.adjustLive(key, -1);
    this.pending++;
    this.admit(tombstone);
  }

  /** Refuses reads below `revision` from now on. The space is freed in small steps. */
  compact(revision: number): void {
    invariant(revision > this.compactedAt && revision <= this.committed, 'compactions rise, up to the newest revision');
    this.compactedAt = revision;
    this.firstWatchable = this.version > 1 ? revision : revision + 1;
    for (const hold of this.holds) {
      if (hold.revision >= revision || this.replacedBytes - hold.replacedBytes <= hold.mostBytes) continue;
      hold.isLost = true;
      this.holds.delete(hold);
    }
  }

  /**
   * Keeps the versions that are readable at `revision` until `release`, even after a compaction. The hold is lost to a compaction once more
   * than `mostBytes` were replaced since it was taken.
   */
  hold(revision: number, mostBytes: number): Hold {
    const hold = { revision, mostBytes, replacedBytes: this.replacedBytes, isLost: false };
    this.holds.add(hold);
    return hold;
  }

  release(hold: Hold): void {
    this.holds.delete(hold);
  }

  /** Frees some of the space of compacted versions. Returns false where nothing is left to free now. */
  tidy(): boolean {
    return this.sweep(sweepAtRest);
  }

  /** Adds a version from a snapshot. Versions must come in the order of keys and revisions. `finishRestore` fills the change log. */
  restoreVersion(version: Version): void {
    version.owner.append(version);
    this.recordBytes += version.recordBytes;
    this.versions++;
  }

  /** Adds a key once all its versions have been restored. `lease`: that of its current version. */
  restoredKey(history: KeyHistory, lease: bigint): void {
    this.tree.append(history, history.key);
    this.moveLease(history, 0n, lease);
  }

  /** Ends a restore. `changes`: all restored versions from `firstWatchable` on, in the order of the log. */
  finishRestore(marks: { readonly revision: number; readonly compacted: number }, changes: Version[]): void {
    this.committed = marks.revision;
    this.compactedAt = marks.compacted;
    this.changes.fill(changes);
  }

  private moveLease(history: KeyHistory, from: bigint, to: bigint): void {
    if (from === to) return;
    this.leases.move(history, from, to);
    this.leasedKeys += Number(to !== 0n) - Number(from !== 0n);
  }

  private admit(version: Version): void {
    this.changes.push(version);
    this.pendingBytes += version.recordBytes;
    this.recordBytes += version.recordBytes;
    this.versions++;
  }

  private nextToSweep(revision: number, firstWatchable: number): Version | undefined {
    const { changes } = this;
    const first = changes.first();
    if (first !== undefined && first.modRevision < firstWatchable) {
      changes.shift();
      return first;
    }
    // The changes at the compacted revision stay, but what they replaced can go.
    this.examined = Math.max(this.examined, changes.start);
    const kept = changes.at(this.examined);
    if (kept === undefined || kept.modRevision > revision) return undefined;
    this.examined++;
    return kept;
  }

  // Every version that a compaction makes obsolete was replaced by a change before it. So examining the keys of those changes finds all
  // obsolete versions.
  private sweep(limit: number): boolean {
    let revision = this.compactedAt;
    for (const hold of this.holds) revision = Math.min(revision, hold.revision);
    const firstWatchable = Math.min(this.firstWatchable, revision + 1);
    this.arena.tidy();
    // The sweep pauses while there are more half-empty chunks than a command can tidy.
    for (let left = limit; left > 0 && this.arena.sparseChunks === 0; left--) {
      const change = this.nextToSweep(revision, firstWatchable);
      if (change === undefined) return false;
      const history = change.owner;
      const obsolete = history.obsolete(revision, firstWatchable);
      if (obsolete === 0) continue;
      for (const version of history.drop(obsolete)) {
        this.recordBytes -= version.recordBytes;
        this.versions--;
        this.arena.drop(version);
      }
      if (history.length === 0) this.tree.remove(history);
    }
    return true;
  }
}
