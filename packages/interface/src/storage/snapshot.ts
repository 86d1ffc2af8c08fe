import type { Config } from '../core/config.ts';
import type { Failure } from '../errors.ts';
import type { Epoch, Index } from '../identifiers.ts';

/**
 * Identifies a snapshot and the log prefix that it replaces. It must stay small, because protocol messages and journal batches
 * contain it.
 */
export interface SnapshotMeta {
  /** An id that is unique in the cluster and safe as a file name: it has only letters, digits and dashes. */
  readonly id: string;
  /** The index of the last entry that the snapshot covers. */
  readonly index: Index;
  /** The epoch of that entry. */
  readonly epoch: Epoch;
  /** The number of commands applied up to `index`. */
  readonly ordinal: number;
  /** Every configuration that may apply to entries after `index`, oldest first. */
  readonly configs: readonly Config[];
  /** Protocol-specific data that the store does not interpret. ZAB keeps the first index of each epoch here. */
  readonly core: Uint8Array;
  /** The name of the state machine that wrote the snapshot. */
  readonly stateMachine: string;
  /** The state machine version whose format the snapshot has. */
  readonly version: number;
  /** The size of the snapshot. It is 0 until the snapshot is finished. */
  readonly bytes: number;
}

/**
 * Stores snapshots by id. Recovery uses a snapshot only after a journal batch has marked it (see `JournalBatch.snapshotMark`).
 */
export interface SnapshotStore {
  /** Lists the finished snapshots, highest index first. */
  list(done: (metas: readonly SnapshotMeta[] | Failure) => void): void;
  /**
   * Opens a snapshot for writing. If `resume` is true, it continues an interrupted write with the same id, even one from before a
   * restart. Several snapshots may be written at the same time.
   */
  writer(meta: SnapshotMeta, resume: boolean, done: (writer: SnapshotWriter | Failure) => void): void;
  /**
   * Reads at most `maxBytes` from `offset`. The result is empty at the end of the snapshot. If the store has just computed the
   * CRC-32 of exactly these bytes, it may pass that as `checksum`, so that the caller need not compute it again.
   */
  read(id: string, offset: number, maxBytes: number, done: (chunk: Uint8Array | Failure, checksum?: number) => void): void;
  /**
   * Deletes every finished snapshot whose id is not listed. Unfinished ones that have no writer may be deleted once another
   * snapshot is finished.
   */
  removeAllBut(ids: readonly string[]): void;
  /** Passes true if another program has deleted this snapshot. A member that stops asks, and then takes a new one. It may call back at once. */
  checkDeleted?(id: string, done: (isDeleted: boolean) => void): void;
}

/** Writes one snapshot. Wait for each call to complete before making the next. */
export interface SnapshotWriter {
  /** The number of bytes stored so far, which is where the next write continues. */
  readonly offset: number;
  /** Appends a chunk. The caller may reuse its memory once `done` is called. */
  write(chunk: Uint8Array, done: (failure?: Failure) => void): void;
  /**
   * Verifies that `checksum` is the CRC-32 of all bytes, and makes the snapshot durable by syncing its file and directory. The
   * result is the snapshot's metadata, with `bytes` set to its size.
   */
  finish(checksum: number, done: (result: SnapshotMeta | Failure) => void): void;
  /** Stops writing, and keeps the bytes written so far so that a later writer can resume. */
  abort(): void;
}
