import type { Failure } from '../errors.ts';
import type { MemberId } from '../identifiers.ts';
import type { Journal } from './journal.ts';
import type { SnapshotMeta, SnapshotStore } from './snapshot.ts';
import type { Storage } from './storage.ts';

/**
 * The durable storage of a node, whose replicas of many groups share one journal and its syncs. As a {@link Storage} it is that of the
 * node's replica of the directory group. The methods below may be used once that replica's `journal.open` has completed.
 *
 * The batches of all replicas become durable in the order in which they were appended, together with creations and drops.
 * `journal.sequence` and `journal.met` describe the whole node: the first counts the writes of all replicas, and the second includes the
 * `met` records of any replica's batch. A failed write or sync is reported to `onFailure` of every open journal.
 *
 * `close` writes what is queued without calling `onFlushNeeded`. Whatever is flushed afterwards fails with `E_CLOSED`. `open` refuses a plain
 * member's data with `E_DATA_KIND`.
 */
export interface SharedStorage extends Storage {
  /** Lists the replicas that were durably created and not dropped, without the directory's. */
  replicas(): readonly StoredReplica[];
  /** The highest `ordinal` that was passed to `createReplica` or `dropReplica`, in this run or durably in an earlier one. 0 if none. */
  readonly ordinal: number;
  /**
   * Durably adds an empty replica under a member id that this storage has never had. `ordinal` is that of the directory state which asks
   * for it.
   */
  createReplica(replica: StoredReplica, ordinal: number, done: (failure?: Failure) => void): void;
  /** Durably removes a replica, and then frees its entries and snapshots. Its journal must not be open. */
  dropReplica(member: MemberId, ordinal: number, done: (failure?: Failure) => void): void;
  /**
   * Returns the journal and the snapshots of a replica that `replicas` lists. The journal numbers its own writes from 1, and has no `sequence` or `met`. After its
   * `close` has completed, call this method again to reopen the replica.
   */
  storageOf(member: MemberId): ReplicaStorage;
  /**
   * Returns the snapshot that a replica's journal marks, without opening that journal. Without this optional method, a stale engine fails
   * single replicas instead of the start of the node.
   */
  snapshotOf?(member: MemberId): SnapshotMeta | undefined;
  /**
   * Called instead of writing when anything asks for a flush: a journal's `flush` or `close`, a creation or a drop. It calls `flush` at once
   * unless it is replaced. A node replaces it, so that all replicas of a turn share one write and one sync.
   */
  onFlushNeeded: () => void;
  /** Writes and syncs the queued batches of all replicas, as {@link Journal.flush} does for one. */
  flush(): void;
}

/** A replica in a {@link SharedStorage}. */
export interface StoredReplica {
  /** The replica's member id, which is unique among all groups of the cluster. */
  readonly member: MemberId;
  /** What the node needs to start the replica. The storage does not interpret it. */
  readonly description: Uint8Array;
}

/** One replica's part of a {@link SharedStorage}. */
export interface ReplicaStorage {
  readonly journal: Journal;
  readonly snapshots: SnapshotStore;
}

/** What a shared storage advises in place of `lostDataAdvice`, if it has lost the data of the whole node. */
export const lostNodeAdvice: string =
  'Start the node with a copy of its data directory that was made since it last ran. Without one, remove the node from the cluster, and add it again with an empty data directory.';

/** What it advises if it has lost the data of one replica. */
export const lostReplicaAdvice: string =
  'Check the disk. If the replica cannot continue, replace it from the other replicas of its group, or restore the group.';
