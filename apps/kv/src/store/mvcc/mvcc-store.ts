import type { AlarmMember } from '@quorate/codec-protobuf/etcd';
import { invariant } from '@quorate/interface';
import { counterAfterRecovery, TimeMarks } from '@quorate/replica/internal';
import { AuthTable } from '../auth/auth-table.ts';
import { LeaseTable } from '../leases/lease-table.ts';
import type { StoreLimits } from '../limits.ts';
import { defaultStepSize, type StepSize } from '../step-size.ts';
import { ChangeLog } from './change-log.ts';
import type { KnownCount } from './count-keys.ts';
import { KeyHistories } from './key-histories.ts';
import { KeyTree } from './key-tree.ts';
import { RevisionJump } from './revision-jump.ts';
import type { KeyId, VersionId } from './row-layout.ts';
import { noRow } from './rows.ts';
import type { Version } from './version.ts';

const noBytes = new Uint8Array(0);
// The number of changes that each command sweeps while a compaction is in progress. Each takes about 0.1 µs, so a large
// compaction never stalls a command.
const sweepPerCommand = 64;
// The number of changes that one background step sweeps between commands.
const sweepWhenIdle = 512;

// The memory of each item on 64-bit V8, including its share of trees, tables and lists. footprint.test.ts compares the estimate
// with real usage.
const itemBytes = { key: 76, version: 60, lease: 720, leasedKey: 40, chunk: 600 } as const;
// The V8 heap that a key needs: its own entry, plus one `Version` object.
const heapKeyBytes = 32 + 88;
// An empty store reports this size rather than 0, because etcdctl divides by the size.
const emptyStoreBytes = 4096;

function attributeBytes(attributes: MemberAttributes | undefined): number {
  return attributes === undefined
    ? 0
    : [attributes.name, ...attributes.clientUrls].reduce((sum, text) => sum + 2 * text.length + 24, 120);
}

/** The keys in [start, end). An undefined `end` means no upper bound. */
export interface KeyRange {
  readonly start: Uint8Array;
  readonly end: Uint8Array | undefined;
}

/** Pins a revision, so that a compaction does not free the versions that a reader still needs. */
export interface Hold {
  readonly revision: number;
  readonly maxBytes: number;
  /** The store's `replacedBytes` when the hold was taken. */
  readonly replacedBytes: number;
  /** True once a compaction has revoked the hold, because it pinned more than `maxBytes`. */
  isLost: boolean;
}

/** The attributes of a member that are published through the log. */
export interface MemberAttributes {
  readonly name: string;
  readonly clientUrls: readonly string[];
}

/**
 * The multi-version key space: every key with all its versions since the last compaction. A command calls `begin`, then `put` and
 * `delete` any number of times, then `commit`. All its changes share one revision, and a command without changes does not
 * increase the revision.
 */
export class MvccStore {
  /** The work per step of a long command or query. */
  readonly pace: StepSize;
  readonly histories: KeyHistories = new KeyHistories();
  readonly tree: KeyTree = new KeyTree(this.histories);
  readonly changes: ChangeLog = new ChangeLog(this.histories);
  /** The published attributes of members. They are outside the key space and have no revisions. */
  readonly members: Map<number, MemberAttributes> = new Map();
  readonly leases: LeaseTable = new LeaseTable();
  /** For periodic compaction. Members may have different marks, so hashes leave them out. */
  readonly revisionTimes: TimeMarks = new TimeMarks();
  readonly auth: AuthTable = new AuthTable();
  alarms: readonly AlarmMember[] = [];
  /** The state machine version under which the last command was applied. It determines the snapshot format. */
  version = 1;
  /**
   * The oldest revision from which a watch can start. As in etcd it is the compaction revision, or the next one if state machine
   * version 1 compacted.
   */
  firstWatchable = 0;
  scheduledJump: RevisionJump = RevisionJump.none;
  /** The limits of the running command. Before version 4 it has none. */
  limits: StoreLimits | undefined;
  /** A cache for listings, the newest entry first. It is not part of the state. */
  knownCounts: readonly KnownCount[] = [];
  /** The sweep's position among the changes at the compaction revision, which stay in the log for watchers. */
  private examined = 0;
  /** The revision of the last committed write. It is 1 in an empty store. */
  private committed = 1;
  /** The revision of the last compaction; reads below it fail. As in etcd, it starts at -1, so compacting at 0 succeeds once. */
  private compactedAt = -1;
  /** The number of changes that the running command has made. They are the newest entries of `changes`. */
  pending = 0;
  private pendingBytes = 0;
  /**
   * The tombstones at the compaction revision, which are kept for watchers until the next compaction. They do not count against
   * the limits. Otherwise a store whose keys were all deleted at once would stay full, and could not create the new revision that
   * the next compaction needs.
   */
  private keptDeletions = { bytes: 0, keys: 0 };
  private leasedKeys = 0;
  private memberBytes = 0;
  /** The total bytes of all versions that were replaced or deleted since the start. */
  private replacedBytes = 0;
  private readonly holds = new Set<Hold>();

  constructor(pace: StepSize = defaultStepSize) {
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

  /**
   * The size of all committed records. It can differ between members, because each frees compacted versions in the background.
   */
  get bytes(): number {
    return this.histories.arena.liveBytes - this.pendingBytes;
  }

  /**
   * The estimated memory of the store, excluding gaps between records and free rows. It is reported as the database size, and
   * counts against the quota.
   */
  get footprintBytes(): number {
    const { arena, versionCount } = this.histories;
    const { key, version } = itemBytes;
    const recordBytes = arena.liveBytes + version * versionCount - this.keptDeletions.bytes;
    return emptyStoreBytes + recordBytes + key * this.countedKeys + this.tableBytes;
  }

  /**
   * The estimated V8 heap that the store needs, including the events of a command that changes every key. Rows and records are
   * outside the heap.
   */
  get heapBytes(): number {
    return heapKeyBytes * this.countedKeys + itemBytes.chunk * this.histories.arena.chunkCount + this.tableBytes;
  }

  private get countedKeys(): number {
    return this.tree.size - this.keptDeletions.keys;
  }

  private get tableBytes(): number {
    return itemBytes.lease * this.leases.size + itemBytes.leasedKey * this.leasedKeys + this.auth.bytes + this.memberBytes;
  }

  setMember(id: number, attributes: MemberAttributes): void {
    this.memberBytes += attributeBytes(attributes) - attributeBytes(this.members.get(id));
    this.members.set(id, attributes);
  }

  /** Returns the newest version of a key, or undefined if the key does not currently exist. */
  current(key: Uint8Array): Version | undefined {
    return this.histories.current(this.tree.find(key));
  }

  /** Returns the version of a key at `revision`, or undefined if the key did not exist then. */
  asOf(key: Uint8Array, revision: number): Version | undefined {
    return this.histories.asOf(this.tree.find(key), revision);
  }

  hasAlarm(type: AlarmMember['alarm']): boolean {
    return this.alarms.length > 0 && this.alarms.some(({ alarm }) => alarm === type);
  }

  begin(): void {
    invariant(this.pending === 0, 'only one command runs at a time');
  }

  /** Ends the command and makes its changes visible. */
  commit(): void {
    const { pending } = this;
    if (pending > 0) this.committed++;
    this.pending = 0;
    this.pendingBytes = 0;
    // Sweep two more changes for each one that this command made, because each is examined up to twice and the sweep must keep up
    // with txns. The cap leaves the rest of a very large command to later sweeps.
    if (this.compactedAt >= 0) this.sweep(sweepPerCommand + 2 * Math.min(pending, this.pace.keys));
  }

  /** Sets the value of a key. The value is copied. */
  put(key: Uint8Array, value: Uint8Array, lease = 0n): void {
    const { histories, tree } = this;
    const probe = tree.probe(key);
    const known = tree.findProbed(probe);
    const id = known === noRow ? histories.create(probe.hash) : known;
    const old = histories.current(id);
    if (old === undefined && known !== noRow && histories.revisionOf(histories.newestOf(id)) === this.compactedAt)
      this.keptDeletions.keys = Math.max(0, this.keptDeletions.keys - 1);
    const modRevision = this.committed + 1;
    const createRevision = old === undefined ? modRevision : old.createRevision;
    const version = old === undefined ? 1 : old.version + 1;
    const added = histories.append(id, { key, value, modRevision, sub: this.pending, createRevision, version, lease });
    if (this.leasedKeys > 0 || lease !== 0n) this.moveLease(id, old?.lease ?? 0n, lease);
    if (known === noRow) tree.insert(id, key);
    else if (old === undefined) tree.adjustLive(key, 1);
    else this.replacedBytes += old.recordBytes;
    this.admit(added);
  }

  /** Deletes a key, which must exist. */
  delete(id: KeyId): void {
    const current = this.histories.current(id);
    invariant(current !== undefined, 'a key exists before it is deleted');
    this.replacedBytes += current.recordBytes;
    const key = current.keyView;
    const tombstone = this.histories.append(id, {
      key,
      value: noBytes,
      modRevision: this.committed + 1,
      sub: this.pending,
      createRevision: 0,
      version: 0,
      lease: 0n,
    });
    this.moveLease(id, current.lease, 0n);
    this.tree.adjustLive(key, -1);
    this.admit(tombstone);
  }

  /** Makes reads below `revision` fail from now on. The memory is freed later, in small steps. */
  compact(revision: number): void {
    invariant(
      revision > this.compactedAt && revision <= this.committed,
      'a compaction is above the last one and not above the current revision',
    );
    this.compactedAt = revision;
    this.keptDeletions = { bytes: 0, keys: 0 };
    this.firstWatchable = this.version > 1 ? revision : revision + 1;
    for (const hold of this.holds) {
      if (hold.revision >= revision || this.replacedBytes - hold.replacedBytes <= hold.maxBytes) continue;
      hold.isLost = true;
      this.holds.delete(hold);
    }
  }

  /**
   * Makes the scheduled jump, and compacts the history before it. Watchers may have seen writes that are lost, so their hold is revoked,
   * which makes them list again.
   */
  jump(wallMs: number): void {
    this.scheduledJump = RevisionJump.none;
    this.committed = counterAfterRecovery(this.committed, wallMs);
    this.compact(this.committed);
    for (const hold of this.holds) {
      if (hold.maxBytes === Infinity) continue;
      hold.isLost = true;
      this.holds.delete(hold);
    }
  }

  /**
   * Pins the versions that are readable at `revision` until `release`, even across a compaction. A compaction revokes the hold if
   * more than `maxBytes` have been overwritten since it was taken.
   */
  hold(revision: number, maxBytes: number): Hold {
    const hold = { revision, maxBytes: maxBytes, replacedBytes: this.replacedBytes, isLost: false };
    this.holds.add(hold);
    return hold;
  }

  release(hold: Hold): void {
    this.holds.delete(hold);
  }

  /** Does one background step of freeing compacted versions. Returns false if nothing more can be freed now. */
  tidy(): boolean {
    return this.sweep(sweepWhenIdle);
  }

  /** Completes a restore. `changes` holds all restored versions from `firstWatchable` onwards, in revision order. */
  finishRestore(marks: { readonly revision: number; readonly compacted: number }, changes: Int32Array): void {
    this.committed = marks.revision;
    this.compactedAt = marks.compacted;
    this.changes.fill(changes);
  }

  /** Moves a key from one lease to another. The id 0 means no lease. */
  moveLease(id: KeyId, from: bigint, to: bigint): void {
    if (from === to) return;
    this.leases.move(id, from, to);
    this.leasedKeys += Number(to !== 0n) - Number(from !== 0n);
  }

  private admit(version: VersionId): void {
    this.changes.push(version);
    this.pending++;
    this.pendingBytes += this.histories.recordBytesOf(version);
  }

  // Drops up to `limit` compacted changes. If memory allows, the arena is defragmented only after the sweep, because many records
  // that it would move are about to be dropped.
  private sweep(limit: number): boolean {
    const { arena } = this.histories;
    let revision = this.compactedAt;
    for (const hold of this.holds) revision = Math.min(revision, hold.revision);
    const firstWatchable = Math.min(this.firstWatchable, revision + 1);
    let isSwept = false;
    for (let left = limit; left > 0 && !isSwept && !arena.isWasteful; left--) isSwept = !this.sweepOne(revision, firstWatchable);
    if (isSwept || arena.isWasteful) arena.tidy();
    return !isSwept || !arena.isTidy;
  }

  // Sweeps one change, and returns false if none is left. Every obsolete version is either a tombstone or was superseded by a
  // change up to the compaction revision, so walking the change log finds them all.
  private sweepOne(revision: number, firstWatchable: number): boolean {
    const { changes, histories } = this;
    let change = changes.idAt(changes.start);
    const isWatchable = change === noRow || histories.revisionOf(change) >= firstWatchable;
    if (isWatchable) {
      // The changes at the compaction revision stay for watchers, but the versions that they superseded can be dropped.
      this.examined = Math.max(this.examined, changes.start);
      change = changes.idAt(this.examined);
      if (change === noRow || histories.revisionOf(change) > revision) return false;
      this.examined++;
    } else changes.shift();
    const key = histories.keyOf(change);
    for (let oldest = histories.oldestOf(key); oldest !== change; oldest = histories.oldestOf(key)) {
      if (histories.revisionOf(oldest) >= firstWatchable) break;
      histories.dropOldest(key);
    }
    if (!histories.isDeletion(change)) return true;
    if (isWatchable) {
      if (histories.revisionOf(change) !== this.compactedAt) return true;
      this.keptDeletions.bytes += histories.recordBytesOf(change) + itemBytes.version;
      this.keptDeletions.keys += Number(histories.newestOf(key) === change);
      return true;
    }
    if (histories.newestOf(key) === change) this.tree.remove(key);
    histories.dropOldest(key);
    return true;
  }
}
