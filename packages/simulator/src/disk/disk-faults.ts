import { failure, heldFileAdvice } from '@quorate/interface';
import type { Failure } from '@quorate/interface';

/** The duration of an operation: `ms`, plus a random time of up to `spreadMs`. */
export interface Latency {
  ms: number;
  spreadMs: number;
}

/**
 * How a sync fails. `clean` and `reverted` return EIO after only some sectors have reached the disk. With `clean` the page cache
 * keeps the new bytes and marks them clean (ext4, XFS); with `reverted` it shows the disk's contents again (Btrfs). `lost` and
 * `misdirected` report success, although nothing was written or the bytes went to another offset of the file.
 */
export type SyncFaultKind = 'clean' | 'reverted' | 'lost' | 'misdirected';

/** A fault for the `after`-th sync from now (1 is the next one). If `path` is set, only files whose path starts with it count. */
export interface SyncFault {
  readonly kind: SyncFaultKind;
  after: number;
  readonly path?: string;
}

/** Reads that touch these bytes of files whose path begins with `path` fail with EIO. */
export interface UnreadableRange {
  readonly path: string;
  readonly from: number;
  readonly to: number;
}

/** The current faults of a disk. The fields may be changed at any time during a run. */
export interface DiskFaults {
  readonly write: Latency;
  readonly sync: Latency;
  readonly read: Latency;
  /** The bytes that a sync writes per millisecond, in addition to its latency. Default: unlimited. */
  bytesPerMs?: number;
  /** If true, no call completes until `SimMedium.release` is called. */
  stuck: boolean;
  /**
   * The free space in bytes. The write that uses it up is a short write, and the next one fails with ENOSPC. Removing a file
   * frees its bytes.
   */
  freeBytes: number;
  syncFault: SyncFault | undefined;
  unreadable: UnreadableRange[];
  /** The probability that a write accepts only a part of its bytes, without an error. */
  shortWrites: number;
  /** The number of files that may be open at the same time; further ones fail with EMFILE. */
  openFiles: number;
  /** If true, the file system is read-only, and all changes fail with EROFS. */
  readOnly: boolean;
  /**
   * The probability that a power loss tears a sector that is being written, leaving new bytes at its start and old bytes after
   * them.
   */
  tornSectors: number;
}

/** Returns the settings of a disk without faults or latency. */
export function healthyDisk(): DiskFaults {
  return {
    write: { ms: 0, spreadMs: 0 },
    sync: { ms: 0, spreadMs: 0 },
    read: { ms: 0, spreadMs: 0 },
    stuck: false,
    freeBytes: Number.POSITIVE_INFINITY,
    syncFault: undefined,
    unreadable: [],
    shortWrites: 0,
    openFiles: Number.POSITIVE_INFINITY,
    readOnly: false,
    tornSectors: 0,
  };
}

// The real disk implementation uses the same error codes and exit codes for these errors.
const causes = {
  EIO: { code: 'E_DISK_IO', advice: 'Check the disk, then restart.', exit: 74 },
  ENOSPC: { code: 'E_DISK_FULL', advice: 'Free space, then restart.', exit: 74 },
  EMFILE: { code: 'E_DISK_FILES', advice: 'Raise the limit on open files, then restart.', exit: 74 },
  EROFS: { code: 'E_DISK_ACCESS', advice: 'Mount the file system for writing.', exit: 74 },
  EPERM: { code: 'E_DISK_ACCESS', advice: heldFileAdvice as string, exit: 74 },
  EBUSY: { code: 'E_DISK_ACCESS', advice: heldFileAdvice as string, exit: 74 },
  ENOENT: { code: 'E_DISK_MISSING', advice: 'Put it back, or correct the path.', exit: 74 },
  EEXIST: { code: 'E_DISK_TYPE', advice: 'Correct the path.', exit: 78 },
  ENOTDIR: { code: 'E_DISK_TYPE', advice: 'Correct the path.', exit: 78 },
} as const;

/** Creates a failure in the format of the real disk implementation. */
export function diskFailure(cause: keyof typeof causes, operation: string, path: string): Failure {
  const { code, advice, exit } = causes[cause];
  return failure(code, `cannot ${operation} ${path} (got ${cause}). ${advice}`, exit);
}

/** Creates the failure for a path that another running process has locked. */
export function lockedPath(path: string): Failure {
  const what = `the data directory is locked by another running process (${path})`;
  return failure('E_DATA_LOCKED', `${what}. Stop that process, or give each member its own directory.`, 78);
}
