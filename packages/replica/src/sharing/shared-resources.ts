import type { Host } from '@quorate/interface';
import { Meter } from '../slowness/meter.ts';
import { createBucket } from '../snapshots/token-bucket.ts';
import type { TokenBucket } from '../snapshots/token-bucket.ts';
import { createUserTime, type UserTime } from '../user-code/user-time.ts';
import { JournalBudget } from './journal-budget.ts';
import { createQuota } from './quota.ts';
import type { Quota } from './quota.ts';
import { Slots } from './slots.ts';

/** Limits that hold for many replicas together. `NodeLimits` of `@quorate/groups` describes each, and has their defaults. */
export interface SharedLimits {
  readonly inFlightBytes: number;
  readonly pendingReads: number;
  readonly cachedBytes: number;
  readonly journalBytes: number;
  readonly snapshotsTaken: number;
  readonly snapshotsReceived: number;
  readonly learnerBytesPerSecond: number;
}

/** What the replicas of one node share. Only {@link shareResources} can create it. */
export interface SharedResources {
  /** The bytes of commands in flight. The node also counts those here that it sends to other nodes. */
  readonly commands: Quota;
  /** The number of pending reads, likewise. */
  readonly reads: Quota;
}

/** Creates the value of the option `shared` for all replicas of a node. `@quorate/groups` calls it; programs do not need to. */
export function shareResources(limits: SharedLimits): SharedResources {
  return new ResourcePool(limits);
}

/** The time slice of each kind of users' code, for all replicas of a node together. */
const sharedSliceMs = 10;

/** The implementation of {@link SharedResources}. Each replica uses it through its `ReplicaShare`. */
export class ResourcePool implements SharedResources {
  readonly commands: Quota;
  readonly reads: Quota;
  readonly journal: JournalBudget;
  readonly taking: Slots;
  readonly receiving: Slots;
  /** Held during the trial of an upgrade. */
  readonly upgrading: Slots = new Slots(1);
  readonly learners: TokenBucket;
  readonly cachedBytes: number;
  /** The number of replicas that may have entries in their caches, which share `cachedBytes` equally. */
  caching = 0;
  /** The size of the entries that all followers have waiting for the disk, and its limit. Those of leaders count as `commands`. */
  unwrittenBytes = 0;
  readonly maxUnwrittenBytes: number;
  meter: Meter = new Meter();
  private time: UserTime | undefined;

  constructor(limits: SharedLimits) {
    this.commands = createQuota(limits.inFlightBytes);
    this.reads = createQuota(limits.pendingReads);
    this.journal = new JournalBudget(limits.journalBytes);
    this.taking = new Slots(limits.snapshotsTaken);
    this.receiving = new Slots(limits.snapshotsReceived);
    this.learners = createBucket(limits.learnerBytesPerSecond);
    // In a backlog that all nodes share, a node follows about twice as much as it leads.
    this.maxUnwrittenBytes = 2 * limits.inFlightBytes;
    this.cachedBytes = limits.cachedBytes;
  }

  /** All replicas of a node have the same host. */
  userTime(host: Host): UserTime {
    return (this.time ??= createUserTime(host, sharedSliceMs));
  }
}
