import type { Failure } from '../errors.ts';
import type { SnapshotReader } from '../state-machine.ts';

/**
 * The storage engine behind a state machine that keeps its state on disk, as `StateMachine.durable`.
 *
 * Only a checkpoint changes what the engine has after a crash. Each one stores a head: bytes of the replica that hold its log position and
 * its client sessions. A restart replays the commands after the last checkpoint, so each command takes effect once.
 *
 * The replica makes one call with a callback at a time, and does not call `StateMachine.restore` during one. Any callback may run before
 * its call returns. Creating the object must open nothing, because some state machines are created only to be inspected.
 */
export interface DurableState {
  /**
   * Opens the engine, whose last checkpoint becomes the state. The result is that checkpoint's head, `empty` if there is no data, and
   * `unknown` if there is data that no checkpoint has stored. It may be called again after `close`. After a failure nothing stays open.
   */
  open(context: DurableContext, done: (head: Uint8Array | 'empty' | 'unknown' | Failure) => void): void;
  /**
   * Returns the amount of changes that wait for the disk, as a share of what the engine wants to hold. From 1 on a checkpoint is due. From
   * 2 on, commands and the bytes of a restore are held back. A restore has no checkpoints, so the engine must write those bytes by itself,
   * and must bring the pressure below 2 even if it comes from changes that the restore will replace.
   * It is called in each turn, so it must be cheap.
   */
  pressure(): number;
  /**
   * Reads ahead, for a few milliseconds at most, what `StateMachine.prepare` and `grows` will read for a command. A leader calls it with
   * the same command in each turn until it returns true, so that slow reads do not delay its heartbeats.
   */
  preload?(command: Uint8Array): boolean;
  /**
   * Stores the state as it is at this call, together with `head`, atomically and durably. Commands are applied meanwhile, and belong to the
   * next checkpoint. A restored state too replaces the stored one only here. A failure stops the member.
   */
  checkpoint(head: Uint8Array, done: (checkpoint: Checkpoint | Failure) => void): void;
  /** Pins the last checkpoint for peers and backups, while later ones are taken. At most one export is open, and none during a restore. */
  export(done: (exported: CheckpointExport | Failure) => void): void;
  /**
   * Returns a number that changes whenever the engine gets on with its writes, such as the bytes that it has written. A member withdraws if
   * commands wait for five election timeouts and twice as long as the last checkpoint took, or if a call takes sixty. With this method,
   * only the time without a change counts. It may be called at any time, even while the engine is closed.
   */
  progress?(): number;
  /**
   * Returns how many more bytes the state may grow by, less what the engine needs for deletions. It is called in each turn, so it must be
   * cheap. While the next checkpoint would not fit, the member refuses to grow. Without this method, it writes until a checkpoint fails.
   */
  freeBytes?(): number;
  /**
   * Verifies the next part of the stored data, and begins anew after the last. It must not block for long. It runs beside all other calls,
   * and need not call back after `close`. A failure with the code `E_DATA_DAMAGED` counts as damage if the next call, which must verify the
   * same part, repeats it. Without this method, damage is noticed only when the data is needed. If a pass may take longer than a
   * process lives, store the position, or begin at a random one.
   */
  scrub?(done: (step: ScrubStep | Failure) => void): void;
  /** Closes the engine, and discards the changes since the last checkpoint. */
  close(done: (failure?: Failure) => void): void;
  /**
   * Durably deletes the data under `key`, if there is any, while the engine is closed. It is called when a replica is removed from its node,
   * or is replaced by self-repair, and again if a crash has interrupted that.
   */
  clear(key: string, done: (failure?: Failure) => void): void;
}

/** What {@link DurableState.open} is given. */
export interface DurableContext {
  /**
   * Names the data of this replica in letters and digits, for a file name or a key prefix. It is `member` for a member. On a node each
   * replica has its own, because a group's name may be used again, and a replacement may run beside the replica that it replaces.
   */
  readonly key: string;
  /** Call this when `pressure` has changed for any reason other than a call of the replica. */
  readonly onPressure: () => void;
  /**
   * Call this when a read or a background write fails, and then throw if a command or a query cannot go on. The member stops with this
   * failure. Self-repair acts on the code `E_DATA_DAMAGED`.
   */
  readonly onFailure: (failure: Failure) => void;
}

/** Describes the snapshot that an export of a checkpoint would yield. */
export interface Checkpoint {
  /** The exact size. Peers are told of it before anything is exported. */
  readonly bytes: number;
  /** The version of the snapshot's format. Default: `StateMachine.version`. */
  readonly version?: number;
}

/** What one call of {@link DurableState.scrub} has verified. */
export interface ScrubStep {
  /** The bytes that it has read. The replica pauses so that the calls read about 4 MiB a second. */
  readonly bytes: number;
  /** True if the pass is complete. */
  readonly isLast: boolean;
}

/** A pinned checkpoint. */
export interface CheckpointExport {
  /**
   * Returns a new reader of the checkpoint, in the format that `StateMachine.restore` takes. Several may be open at once. All readers of
   * one checkpoint must yield the same bytes, even after a restart, so that a download can resume.
   */
  snapshot(): SnapshotReader;
  /** Releases the checkpoint. Its readers have been closed. */
  close(): void;
}
