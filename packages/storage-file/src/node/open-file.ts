import type { DirectFile } from './direct-file.ts';
import type { CallReport } from './file-calls.ts';
import type { Lease } from './lock-lease.ts';

/**
 * An open file. Callers get a handle that is never reused, unlike a descriptor, so that a late call cannot reach another file.
 */
export interface OpenFile {
  readonly fd: number;
  /** The file's present name, which follows renamings. */
  path: string;
  /** The lease on the file's directory, if that needs one. */
  readonly lease: Lease | undefined;
  /** True if no write of the member depends on this file, whatever its folder. */
  readonly isBackground: boolean;
  /** False on a file system that gives every file the link count 0, where that count proves no deletion. */
  readonly hadLinks: boolean;
  /** The number of calls in flight: the descriptor is closed after the last of them. */
  pending: number;
  closing: boolean;
  unsyncedBytes: number;
  bytes: number;
  /** True if the file's size has changed since the last sync, so that the next sync must also write metadata. */
  grown: boolean;
  direct: DirectFile | undefined;
  /** The time that writes have waited for the device since the last sync. */
  writingMs: number;
  /** The time that those writes have waited for a thread, a CPU or the event loop. */
  waitedMs: number;
  /** The outcome of a sync that was made together with the last write, for the next call of `sync`. */
  syncedAhead: CallReport['sync'];
}

/** Returns the record of a file that has just been opened. */
export function openFile(
  given: Pick<OpenFile, 'fd' | 'path' | 'lease' | 'isBackground' | 'hadLinks' | 'bytes' | 'grown'>,
): OpenFile {
  return {
    pending: 0,
    closing: false,
    unsyncedBytes: 0,
    direct: undefined,
    writingMs: 0,
    waitedMs: 0,
    syncedAhead: undefined,
    ...given,
  };
}
