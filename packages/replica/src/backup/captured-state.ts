import type { ConsensusError, Index } from '@quorate/interface';

/**
 * A point-in-time snapshot of the state machine, which can be read while commands are applied. Always close it, even after
 * reading it to the end.
 */
export interface CapturedState {
  readonly index: Index;
  readonly ordinal: number;
  readonly clusterMs: number;
  /** The version of the snapshot's format. */
  readonly version: number;
  readonly versionInForce: number;
  /** The tenure at `index`, for `InitialState.tenure`. Present if the state is a checkpoint, which may be older than the status. */
  readonly tenure?: number | undefined;
  /**
   * The ids of the commands up to `index`, for `InitialState.commandIds`. They are chunks of one
   * sequence of bytes. Absent if no command had an id.
   */
  readonly commandIds?: readonly Uint8Array[] | undefined;
  /**
   * Returns the next chunk of the snapshot, which is valid until the next call, or undefined at the end. Throws `E_ABORTED` after
   * `close`, `E_NOT_READY` if a peer's snapshot has replaced the state, and `E_STATE_MACHINE` if the state machine fails.
   */
  next(maxBytes: number): Uint8Array | undefined;
  close(): void;
}

/** Called with either an error or the state. */
export type CaptureDone = (error: ConsensusError | undefined, state: CapturedState | undefined) => void;
