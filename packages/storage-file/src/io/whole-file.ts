import { failure, isFailure } from '@quorate/interface';
import type { Disk, Failure } from '@quorate/interface';
import { loop } from './loop.ts';

/** A callback that receives nothing on success, or else the failure. */
export type Done = (failed?: Failure) => void;

/** Lists a folder, which counts as empty if it does not exist. */
export function listFolder(disk: Disk, path: string, done: (names: readonly string[] | Failure) => void): void {
  disk.list(path, (names) => done(isFailure(names) && names.code === 'E_DISK_MISSING' ? [] : names));
}

/** Reads a whole file; for small files only. */
export function readFile(disk: Disk, path: string, done: (bytes: Uint8Array | Failure) => void): void {
  disk.open(path, 'read', (file) => {
    if (isFailure(file)) return done(file);
    const finish = (result: Uint8Array | Failure): void => {
      disk.close(file);
      done(result);
    };
    disk.size(file, (size) => {
      if (isFailure(size)) finish(size);
      else if (size === 0) finish(new Uint8Array(0));
      else disk.read(file, 0, size, finish);
    });
  });
}

/** Replaces a file atomically: after a crash it has either the old content or the new one. */
export function replaceFile(disk: Disk, location: { directory: string; name: string }, bytes: Uint8Array, done: Done): void {
  const { directory, name } = location;
  const temporary = `${directory}/${name}.tmp`;
  writeNew(disk, temporary, bytes, (failed) => {
    if (failed !== undefined) return done(failed);
    disk.rename(temporary, `${directory}/${name}`, (renameFailure) => {
      if (renameFailure !== undefined) done(renameFailure);
      else disk.syncDirectory(directory, done);
    });
  });
}

/**
 * Creates a file with exactly these bytes and syncs it, replacing any file that an earlier process left there. The caller must
 * sync the directory to make the name durable.
 */
export function writeNew(disk: Disk, path: string, bytes: Uint8Array, done: Done): void {
  createAnew(disk, path, (file) => {
    if (isFailure(file)) return done(file);
    const finish = (failed?: Failure): void => {
      disk.close(file);
      // After a failure the partial file is removed, so that it does not keep a full disk full.
      if (failed === undefined) done();
      else disk.remove(path, () => done(failed));
    };
    writeAll(disk, { file, offset: 0, chunks: [bytes] }, (failed) => {
      if (failed === undefined) disk.sync(file, finish);
      else finish(failed);
    });
  });
}

/** Opens an empty file in place of any leftover. If the leftover cannot be removed, that failure is passed, because it names the cause. */
export function createAnew(disk: Disk, path: string, done: (file: number | Failure) => void, isBackground = false): void {
  disk.remove(path, (unremoved) => {
    const opened = (file: number | Failure): void =>
      done(isFailure(file) && unremoved?.code === 'E_DISK_ACCESS' ? unremoved : file);
    disk.open(path, 'create', opened, isBackground);
  });
}

/** Writes all bytes, continuing after short writes. */
export function writeAll(
  disk: Disk,
  location: { file: number; offset: number; chunks: readonly Uint8Array[] },
  done: Done,
): void {
  let { offset, chunks } = location;
  loop((again) => {
    disk.write(location.file, offset, chunks, (written) => {
      if (isFailure(written)) return done(written);
      const left = skipBytes(chunks, written);
      if (left.length === 0) return done();
      if (written === 0) return done(stuckWrite(offset));
      offset += written;
      chunks = left;
      again();
    });
  });
}

/** The rest of `chunks` after the first `count` bytes. */
export function skipBytes(chunks: readonly Uint8Array[], count: number): readonly Uint8Array[] {
  const left: Uint8Array[] = [];
  let skip = count;
  for (const chunk of chunks) {
    if (skip >= chunk.length) skip -= chunk.length;
    else {
      left.push(skip === 0 ? chunk : chunk.subarray(skip));
      skip = 0;
    }
  }
  return left;
}

/** The failure for a disk that accepts no bytes and reports no error. */
export function stuckWrite(offset: number): Failure {
  return failure(
    'E_DISK_IO',
    `the disk accepted no bytes of a write at offset ${offset}. Free space, or copy the directory to another disk, then restart.`,
    74,
  );
}
