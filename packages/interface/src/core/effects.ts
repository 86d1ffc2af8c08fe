import type { Config } from './config.ts';
import type { EntryBatch } from './entries.ts';
import type { JournalBatch } from '../storage/journal.ts';
import type { SnapshotMeta } from '../storage/snapshot.ts';
import type { Epoch, Index, IndexRange, LinkId, MemberId, WriteNumber } from '../identifiers.ts';

/**
 * The work that a core asks its replica to do, comparable to `Ready` of etcd's Raft library. Each message, and the commit index,
 * has a `gate`: the number of the journal write that must be durable first, or 0 for none. Messages on the same link and lane are
 * sent in the order in which they were emitted.
 *
 * The core owns and reuses the arrays of `Effects`, but not their elements. Once it has returned a `JournalBatch`, its `entries`,
 * a range, a message or a configuration, it never changes or reuses that object.
 */
export interface Effects<M> {
  /**
   * The batch to append to the journal, if any. Batches are numbered implicitly: the first after a start is write 1, the next is
   * write 2, and so on.
   */
  readonly write: JournalBatch | undefined;
  /** The messages to send. */
  readonly sends: readonly Send<M>[];
  /**
   * Links to close, which drops the frames queued on them. `orderly` means that the peer is healthy, so the replica may first
   * wait for its outstanding replies.
   */
  readonly closes: readonly { readonly link: LinkId; readonly reason: string; readonly orderly?: boolean }[];
  /**
   * The commit index. This member has all entries up to `index`, without gaps. The replica applies them only once the write
   * `gate` is durable, so it never applies an entry that is not on its own disk.
   */
  readonly commit: { readonly index: Index; readonly gate: WriteNumber };
  /** The slots that were chosen, in any order. Only Multi-Paxos reports them, and only for information. */
  readonly chosen: readonly IndexRange[];
  /** Entries that the core needs read from the journal. The replica answers each request with one `fetched` input. */
  readonly fetches: readonly {
    readonly fetch: number;
    /**
     * The member that the entries will be sent to. Reads for a learner are throttled, so the result may come later and hold fewer
     * entries.
     */
    readonly peer?: MemberId;
    readonly range: IndexRange;
    readonly maxBytes: number;
  }[];
  /**
   * Proposals that were appended to the log: `count` of them, starting with the id `first`, at `index` and after. They are not
   * committed yet, and may still be lost.
   */
  readonly appended: readonly { readonly first: number; readonly count: number; readonly index: Index; readonly epoch: Epoch }[];
  /** Proposals that were never appended and never will be. */
  readonly rejected: readonly { readonly first: number; readonly count: number; readonly reason: RejectReason }[];
  /** The results of `read` inputs. */
  readonly reads: readonly ReadResult[];
  /** Snapshot downloads to start or cancel. For `receive`, the replica downloads the snapshot from `peer`. */
  readonly snapshots: readonly { readonly do: 'receive' | 'cancel'; readonly peer: MemberId; readonly meta: SnapshotMeta }[];
  /**
   * A configuration that has reached a new stage: it was `proposed` by this leader, is `committed`, or has become `active` for
   * this core's quorums.
   */
  readonly config:
    | { readonly stage: 'proposed' | 'committed' | 'active'; readonly config: Config; readonly index: Index }
    | undefined;
  /** The new role, if it has changed. */
  readonly role: RoleChange | undefined;
  /**
   * A description of a detected safety violation. The replica then stops the member with exit code 70. A core stops its member
   * for no other reason.
   */
  readonly diverged: string | undefined;
  /** The monotonic time, in milliseconds, at which the core needs its next `wake` input. Infinity if it needs none. */
  readonly nextDeadline: number;
  /**
   * True if the member's group is idle and has agreed to send nothing, so that the replica must not take the leader's silence for
   * a failure. Default: false.
   */
  readonly quiescent?: boolean;
  /** Protocol-specific trace events. Empty unless `CoreSetup.tracing` is set. */
  readonly trace: readonly object[];
}

/** The reason why a core rejected a proposal without appending it. */
export type RejectReason = 'not-leader' | 'not-ready' | 'overloaded' | 'transferring';

/**
 * How a core found the index of a linearizable read: through a log entry, a ReadIndex round, a quorum read, a leader lease, or
 * ZAB's sync.
 */
export type ReadMethod = 'log' | 'read-index' | 'quorum' | 'lease' | 'sync';

/** A core's result for one `read` input. The read is linearizable if it is served after this member has applied `index`. */
export interface ReadResult {
  /** The `context` of the `read` input. */
  readonly context: number;
  /** The read index. Undefined if the read failed, and must be requested again with a new context. */
  readonly index: Index | undefined;
  readonly method: ReadMethod;
  /** The monotonic time, in milliseconds, before which the read must be served. Infinity unless it relies on a lease. */
  readonly validUntil: number;
}

/**
 * One of the three queues of a link. `control` carries elections and heartbeats, `log` carries everything that must stay in order
 * with entries, and `bulk` carries snapshots. Order is guaranteed only within a lane.
 */
export type Lane = 'control' | 'log' | 'bulk';

/** One message to send on one or more links. It is dropped on any link that has closed. */
export interface Send<M> {
  /** The links to send on. The message is encoded once for all of them. */
  readonly links: readonly LinkId[];
  readonly lane: Lane;
  /**
   * The write that must be durable before the message is sent, or 0 to send it at once. A waiting message holds back all later
   * ones on the same link and lane.
   */
  readonly gate: WriteNumber;
  readonly message: M;
  /** Entries to attach. They are sent as raw bytes after the encoded message. */
  readonly entries: readonly EntryBatch[];
}

/**
 * A member's role and view of the leader, reported whenever one of the fields changes. Times are monotonic milliseconds, or 0 if
 * they do not apply.
 */
export interface RoleChange {
  readonly role: 'leader' | 'follower' | 'candidate' | 'learner';
  readonly epoch: Epoch;
  /** The current leader, if one is known. */
  readonly leader: MemberId | undefined;
  /**
   * True if the leader accepts proposals. In Raft that is once it is elected, in Multi-Paxos after phase 1, and in ZAB once a
   * quorum has acknowledged the new leader (ACK-LD).
   */
  readonly ready: boolean;
  /**
   * True if this member has applied every entry that an earlier leader may have committed. From then on a leader may serve reads
   * and run leader tasks.
   */
  readonly settled: boolean;
  /** When this member first suspected that it had no working leader. */
  readonly suspectedAt: number;
  /** When the election was won. */
  readonly electedAt: number;
  /** When the leader became ready. */
  readonly readyAt: number;
}
