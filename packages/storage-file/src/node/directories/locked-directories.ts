import type { DirectoryLock } from '../directory-lock.ts';
import { inPool } from '../file-calls.ts';
import type { FileCalls } from '../file-calls.ts';
import type { DirectoryCalls } from './directory-calls.ts';

/** The data directories that one disk has locked. It finds the lock and the queue of calls that belong to a path. */
export class LockedDirectories {
  /** By the name of the lock file. */
  readonly locks: Map<string, DirectoryLock> = new Map();
  /** By the same name, so that a directory that hangs holds up no other. */
  readonly calls: Map<string, DirectoryCalls> = new Map();

  /** Implements `Disk.prioritize`. */
  prioritize(folder: string): void {
    for (const [lock, calls] of this.calls) if (`${folder}/`.startsWith(`${folderOf(lock)}/`)) calls.folders.add(folder);
  }

  lockOf(name: string): DirectoryLock | undefined {
    for (const [file, lock] of this.locks) if (name.startsWith(file.slice(0, file.lastIndexOf('/') + 1))) return lock;
    return undefined;
  }

  /** Returns the queues of a folder that was prioritized. */
  callsIn(folder: string): DirectoryCalls | undefined {
    for (const calls of this.calls.values()) if (calls.folders.has(folder)) return calls;
    return undefined;
  }

  /** Returns the place where a call for a file runs. */
  callsFor(
    { path, isBackground = false }: { readonly path: string; readonly isBackground?: boolean },
    isBatch = false,
  ): FileCalls {
    const calls = isBackground ? undefined : this.callsIn(folderOf(path));
    return (isBatch ? calls?.batches : calls?.others) ?? inPool;
  }
}

function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}
