import type { Crc32 } from './encoding/crc32.ts';
import type { Failure } from './errors.ts';

/**
 * A member's only source of time, randomness and scheduling. `@quorate/host` implements it for real time, and the
 * simulator has a deterministic implementation.
 */
export interface Host {
  /** Returns monotonic time in milliseconds, with fractions. It never decreases. */
  monotonicMs(): number;
  /** Returns wall-clock time in milliseconds since 1970. It is for display only, and nothing may depend on it. */
  wallMs(): number;
  /**
   * Returns the CPU time that the process has used, in milliseconds. It tells a leader under a CPU limit from one with long mutations.
   * Default: all time in a mutation counts as its work.
   */
  cpuMs?(): number;
  /** Returns a uniform random number in [0, 1). */
  random(): number;
  /**
   * Runs the callback once, after all I/O events of the current event loop iteration, like `setImmediate`. The callback may call
   * `endOfTurn` again.
   */
  endOfTurn(run: () => void): void;
  /**
   * Sets a timer for the monotonic time `deadlineMs`. The callback never runs before that time, and never synchronously within
   * this call.
   */
  at(deadlineMs: number, run: () => void): { cancel(): void };
  /**
   * Calls `run` at once, outside the caller's asynchronous context, such as that of an `AsyncLocalStorage`. Members and clients start this
   * way, because their sockets outlive the request that opens them. Default: a plain call.
   */
  detach?<Result>(run: () => Result): Result;
  /** The fastest CRC-32 implementation of this host. */
  readonly crc32: Crc32;
}

/**
 * The file operations that the file storage uses. The simulator implements them with torn, lost, corrupted and failing writes, so
 * that it can test the production journal. A callback may run before the call returns. Paths use `/` as the separator.
 */
export interface Disk {
  /**
   * Opens a file and returns its handle. `read` and `write` need an existing file, and `write` also allows reading. `create`
   * makes an empty file that only its owner may read, and fails if the file exists. `isBackground` is a hint that no write of the member
   * depends on this file, even if its folder was passed to `prioritize`.
   */
  open(path: string, mode: 'read' | 'write' | 'create', done: (file: number | Failure) => void, isBackground?: boolean): void;
  /**
   * Writes the chunks at `offset`. It may write fewer bytes than requested without failing, so check the count. `syncFollows` is a hint
   * that `sync` is called next, so that the disk can do both in one job.
   */
  write(
    file: number,
    offset: number,
    chunks: readonly Uint8Array[],
    done: (written: number | Failure) => void,
    syncFollows?: boolean,
  ): void;
  /**
   * Says that a member's writes depend on the files directly in this folder from now on, until the directory that contains it is unlocked.
   * Their calls should not wait for unrelated work. This is only a hint, and changes no result.
   */
  prioritize?(folder: string): void;
  /** Returns true while a call for such a folder waits for a thread that other work occupies, which is no fault of the disk. */
  isQueued?(folder: string): boolean;
  /**
   * Turns direct I/O for the file on or off. This is only a hint, and changes no result. It suits a file that is rarely read and
   * gets one write at a time, which usually ends on a 4096-byte page boundary and is synced soon.
   */
  bypassCache?(file: number, enabled: boolean): void;
  /** Reads `bytes` bytes at `offset`. The result is shorter only at the end of the file. */
  read(file: number, offset: number, bytes: number, done: (data: Uint8Array | Failure) => void): void;
  /**
   * Like `read`, but fills the caller's buffer and returns the filled part. This optional method saves allocations during large
   * reads.
   */
  readInto?(file: number, offset: number, target: Uint8Array, done: (data: Uint8Array | Failure) => void): void;
  /** Like `read`, but from the device instead of the page cache where that is possible. The scrub uses this optional method. */
  readUncached?(file: number, offset: number, bytes: number, done: (data: Uint8Array | Failure) => void): void;
  /**
   * Makes the file's data durable, with the metadata that is needed to read it back (`fdatasync`). After a failure the unsynced
   * content is unknown, even if a later sync succeeds. `waitedMs` tells how long the sync and its writes waited for a thread or a CPU
   * instead of the disk, if that is known.
   */
  sync(file: number, done: (failure?: Failure, waitedMs?: number) => void): void;
  /** Makes the creation, renaming and removal of the directory's files durable. */
  syncDirectory(path: string, done: (failure?: Failure) => void): void;
  /** Cuts the file to a length of `bytes`. */
  truncate(file: number, bytes: number, done: (failure?: Failure) => void): void;
  size(file: number, done: (bytes: number | Failure) => void): void;
  /**
   * Checks that an open file still has the path under which it was opened or last renamed. It fails with `E_DISK_MISSING` if that name is
   * missing or certainly leads to another file, and with `E_DATA_LOCKED` if another process has taken the lock. It passes false if the name may lead to
   * a copy. Without this optional method, a running member does not notice that its journal was deleted or moved.
   */
  checkName?(file: number, done: (isSame: boolean | Failure) => void): void;
  close(file: number): void;
  rename(from: string, to: string, done: (failure?: Failure) => void): void;
  remove(path: string, done: (failure?: Failure) => void): void;
  /** Returns the free space of the directory's file system, if it is known. Without it, only a failed write shows a full disk. */
  freeBytes?(path: string): number | undefined;
  /**
   * Resolves a path against the working directory. Only a disk on the machine's own file system has this method. A storage calls it
   * once, so that `process.chdir` does not move its files, and writes a `.gitignore` into a data directory that it creates there.
   */
  absolutePath?(path: string): string;
  /** Lists the names in a directory, without their paths and in any order. */
  list(path: string, done: (names: readonly string[] | Failure) => void): void;
  /**
   * Creates the directory and any missing parents. The new parents are durable on completion, but the directory itself is durable
   * only after its parent is synced.
   */
  makeDirectory(path: string, done: (failure?: Failure) => void): void;
  /** Removes an empty directory. Without this optional method, a node keeps the empty folders of the replicas that it has dropped. */
  removeDirectory?(path: string, done: (failure?: Failure) => void): void;
  /**
   * Locks the path against other processes until `unlock` is called or the process exits. A lock left by a dead process is taken
   * over.
   */
  lock(path: string, done: (failure?: Failure) => void): void;
  unlock(path: string, done: (failure?: Failure) => void): void;
  /**
   * Where syncs currently run, for metrics: `inline` on the event loop while they are fast, or `pool` for any other thread while they
   * are slow.
   */
  readonly syncMode: 'inline' | 'pool';
  readonly crc32: Crc32;
}
