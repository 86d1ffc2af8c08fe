import type { Failure } from '@quorate/interface';

/**
 * Reads a database. Keys are strings with one character for each byte (latin1), ordered bytewise, and at most 1 100 long. Both methods
 * throw if a read fails, and must never return damaged data or pass over it. The caller owns the values, which may be empty.
 */
export interface DatabaseView {
  get(key: string): Uint8Array | undefined;
  /**
   * Yields the entries from `start` up to, but not including, `end`, and with `isReverse` the same entries from the highest down. `start`
   * is below `end`. It reads lazily. The caller finishes or leaves its loop within one turn of the event loop.
   */
  range(start: string, end: string, isReverse: boolean): Iterable<readonly [key: string, value: Uint8Array]>;
}

/** Changes that are stored together or not at all. They may be staged over many turns, and no read sees them before `commit`. */
export interface DatabaseBatch {
  /** The value is valid only during the call. A later change of a key replaces an earlier one. */
  put(key: string, value: Uint8Array): void;
  delete(key: string): void;
  /** Stores the changes in the background. `done` runs in a later turn, once reads see them and they would survive a power loss. */
  commit(done: (failure?: Failure) => void): void;
}

/** The ordered keys and values in which a node keeps the records of all its partitions. */
export interface RecordDatabase extends DatabaseView {
  /** Returns a view of the database as it is at this call. It may stay open for hours, and many may be open. */
  pin(): DatabaseView & { close(): void };
  /** Begins a batch. There is one at a time: the next begins after the last one's `done`, unless a call of that one has thrown. */
  batch(): DatabaseBatch;
  /** Describes an exception of any other method. The code `E_DATA_DAMAGED` stands for corruption, on which self-repair acts. */
  failureOf(error: unknown): Failure;
  /** The size of the database's files. */
  diskBytes(): number;
  /** Closes the database, with the pins that are left and a batch that was not committed. No commit is in flight. */
  close(done: (failure?: Failure) => void): void;
}
