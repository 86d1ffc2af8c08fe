import type { CoreLimits, Index, Storage } from '@quorate/interface';
import { noteCommit } from '../snapshots/token-bucket.ts';
import type { JournalUse } from './journal-budget.ts';
import { Holding } from './quota.ts';
import type { ResourcePool } from './shared-resources.ts';

/** The memory that a command in flight needs besides its bytes, so that empty commands are not free. */
export const commandOverheadBytes = 128;
/**
 * A replica empties its cache and frees its buffers this long after it was used, even if it is still busy. A small cached entry
 * retains the whole buffer in which it arrived, with the traffic of other groups, so the cache needs a bound in time as well.
 */
const trimAfterMs = 1000;

/** The components of the member whose memory `ReplicaShare` counts and frees. */
interface ShareParts {
  readonly apply: { readonly applied: Index; readonly isBehind: boolean; trim(): void };
  readonly proposals: { readonly waiters: Readonly<Record<'bytes' | 'pending' | 'next', number>>; trim(): void };
  readonly reads: { readonly pending: number };
}

/** What `ReplicaShare` needs of its member. */
interface SharingMember {
  readonly options: { readonly limits: { readonly core: CoreLimits }; readonly storage: Storage };
  readonly leading: boolean;
  requestDrain(): void;
  request(): void;
}

/** One replica's part of what the replicas of a node share. A member that has a process to itself has none. */
export class ReplicaShare {
  readonly pool: ResourcePool;
  readonly commands: Holding;
  readonly reads: Holding;
  readonly journal: JournalUse;
  /** The limits that the core is given. It reads them at each use, so the sizes of its cache and tail can follow the node's load. */
  readonly coreLimits: { -readonly [Name in keyof CoreLimits]: CoreLimits[Name] };
  /** The time of the next trim. Infinity if the replica was not used since the last one. */
  private deadlineMs = Number.POSITIVE_INFINITY;
  private readonly member: SharingMember;
  /** The batches that this replica has appended as the leader and not applied yet, and their totals. */
  private readonly appended: { readonly last: Index; readonly bytes: number; readonly isOwn: boolean }[] = [];
  private ownBytes = 0;
  private forwardedBytes = 0;
  private unwrittenBytes = 0;
  private seenApplied: Index = 0;
  private seenSequence = 1;
  private isTrimming = false;

  constructor(member: SharingMember, pool: ResourcePool) {
    this.member = member;
    this.pool = pool;
    this.commands = new Holding(pool.commands);
    this.reads = new Holding(pool.reads);
    this.journal = { bytes: 0, tailBytes: 0, isOrdered: false, request: () => member.request() };
    this.coreLimits = { ...member.options.limits.core, tailBytes: 0 };
  }

  /** Counts a batch that the core has appended. It stays in memory until it is committed, even if its callers have given up. */
  noteAppended(last: Index, bytes: number, isOwn: boolean): void {
    this.appended.push({ last, bytes, isOwn });
    if (isOwn) this.ownBytes += bytes;
    else this.forwardedBytes += bytes;
  }

  /** Sets this replica's part of the pool's `unwrittenBytes`. Returns false if they exceed their limit by more than a window. */
  holdUnwritten(bytes: number): boolean {
    const { pool } = this;
    pool.unwrittenBytes += bytes - this.unwrittenBytes;
    this.unwrittenBytes = bytes;
    return pool.unwrittenBytes <= pool.maxUnwrittenBytes + this.coreLimits.windowBytes;
  }

  /** Sets the size of the core's cache for this turn. Called before the core is drained. */
  beginTurn({ apply }: ShareParts): void {
    const { member, pool, coreLimits } = this;
    const { memoryBytes, appliedBytes = memoryBytes } = member.options.limits.core;
    const share = pool.cachedBytes / Math.max(pool.caching, 1);
    coreLimits.appliedBytes = Math.min(appliedBytes, share);
    // Entries that apply is about to take must not be evicted, unless it cannot keep up with them.
    coreLimits.memoryBytes = apply.isBehind ? Math.min(memoryBytes, share) : memoryBytes;
  }

  /** Returns true if a trim is due, for which the core must be drained again. A quiescent group does not wait for the time. */
  beginTrim(now: number, isQuiescent: boolean): boolean {
    this.isTrimming = now >= this.deadlineMs || (isQuiescent && Number.isFinite(this.deadlineMs));
    if (!this.isTrimming) return false;
    this.coreLimits.appliedBytes = 0;
    this.member.requestDrain();
    return true;
  }

  /** Gives back what the turn has freed. */
  endTurn(now: number, { apply, proposals, reads }: ShareParts): void {
    const { pool, appended } = this;
    const { waiters } = proposals;
    // A later leader may replace the entries, so that this replica would never apply up to their indexes.
    const upTo = this.member.leading ? apply.applied : Number.POSITIVE_INFINITY;
    for (let first = appended[0]; first !== undefined && first.last <= upTo; first = appended[0]) {
      appended.shift();
      if (first.isOwn) this.ownBytes -= first.bytes;
      else this.forwardedBytes -= first.bytes;
    }
    this.commands.set(Math.max(waiters.bytes + waiters.pending * commandOverheadBytes, this.ownBytes) + this.forwardedBytes);
    this.reads.set(reads.pending);
    const isUsed = apply.applied !== this.seenApplied || waiters.next !== this.seenSequence;
    if (apply.applied !== this.seenApplied) noteCommit(pool.learners, now);
    this.seenApplied = apply.applied;
    this.seenSequence = waiters.next;
    if (this.isTrimming) {
      apply.trim();
      proposals.trim();
      this.setDeadline(Number.POSITIVE_INFINITY);
    }
    if ((isUsed || waiters.pending > 0) && this.deadlineMs === Number.POSITIVE_INFINITY) this.setDeadline(now + trimAfterMs);
  }

  /** Sets how many entries the core keeps before the snapshot that it is about to be told of. */
  grantTail(): void {
    const { storage, limits } = this.member.options;
    this.coreLimits.tailBytes = this.pool.journal.grantTail(this.journal, storage.journal.grownBytes(), limits.core.tailBytes);
  }

  nextDeadlineMs(): number {
    return this.deadlineMs;
  }

  /** Gives everything back, because the replica has stopped or failed. */
  stop(): void {
    const { pool, member } = this;
    this.commands.set(0);
    this.reads.set(0);
    this.holdUnwritten(0);
    this.setDeadline(Number.POSITIVE_INFINITY);
    pool.journal.leave(this.journal);
    pool.taking.release(member);
    pool.receiving.release(member);
    pool.upgrading.release(member);
  }

  private setDeadline(deadlineMs: number): void {
    this.pool.caching += Number(Number.isFinite(deadlineMs)) - Number(Number.isFinite(this.deadlineMs));
    this.deadlineMs = deadlineMs;
  }
}
