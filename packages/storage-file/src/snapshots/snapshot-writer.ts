import { checkChunk, failure, invariant, isFailure, joinCrc32 } from '@quorate/interface';
import type { Failure, SnapshotMeta, SnapshotWriter } from '@quorate/interface';
import { inOrder, loop } from '../io/loop.ts';
import { blockBytes, encodeTrailer, snapshotPath } from './snapshot-file.ts';
import type { SnapshotContext } from './snapshot-file.ts';
import { createAnew, writeAll } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';

const readBackBytes = 1_048_576;
// The file is synced every few megabytes: a single sync of a large file at its end would delay the journal's syncs for its whole duration.
const syncEveryBytes = 4_194_304;

/** The snapshot to write. `ended` is called once, when the writer has finished or stopped. */
export interface WriterRequest {
  readonly meta: SnapshotMeta;
  readonly resume: boolean;
  readonly ended: (finished: boolean) => void;
}

/** A writer that its store can end, whatever its caller does. */
export interface RevocableWriter extends SnapshotWriter {
  /** Like `abort`, but later calls fail with `cause`. A `finish` in progress goes on. */
  revoke(cause: Failure): void;
}

/**
 * Opens `ID.partial` for writing. With `resume`, it continues the file that an earlier writer left, after recomputing its
 * checksums.
 */
export function openSnapshotWriter(
  context: SnapshotContext,
  request: WriterRequest,
  done: (writer: RevocableWriter | Failure) => void,
): void {
  const { disk, directory } = context;
  const path = `${directory}/${request.meta.id}.partial`;
  // Somebody may have deleted the folder to free space.
  const makeFolder = (missing: Failure): void =>
    inOrder(
      [
        (next) => disk.makeDirectory(directory, next),
        (next) => disk.syncDirectory(directory.slice(0, directory.lastIndexOf('/')), next),
      ],
      (failed) => (failed === undefined ? create(false) : done(missing)),
    );
  const create = (isFirst = true): void =>
    createAnew(disk, path, (file) => {
      if (isFailure(file) && file.code === 'E_DISK_MISSING' && isFirst) return makeFolder(file);
      if (isFailure(file)) return done(file);
      // A snapshot taken locally bypasses the page cache, because it is usually replaced without being read. One fetched from a
      // peer (`resume`) is read back immediately.
      if (!request.resume) disk.bypassCache?.(file, true);
      done(new FileSnapshotWriter(context, request, file));
    });
  if (!request.resume) return create();
  disk.open(path, 'write', (file) => {
    if (isFailure(file)) return create();
    const writer = new FileSnapshotWriter(context, request, file);
    writer.readBack((failed) => {
      if (failed === undefined) return done(writer);
      disk.close(file);
      done(failed);
    });
  });
}

class FileSnapshotWriter implements RevocableWriter {
  offset = 0;
  readonly #context: SnapshotContext;
  readonly #request: WriterRequest;
  readonly #file: number;
  #closed = false;
  #revoked: Failure | undefined;
  /** True while a write is in flight. The disk may accept it in several parts. */
  #writing = false;
  /** True after a failed write. */
  #failed = false;
  /** The CRC-32 of all complete blocks. */
  #crc = 0;
  #blockCrc = 0;
  #unsynced = 0;
  #syncing = false;
  #awaitsSync: Done | undefined;
  /** After a failed sync the file's content is unknown, even if a later one succeeds. */
  #syncFailure: Failure | undefined;
  readonly #blocks: number[] = [];

  constructor(context: SnapshotContext, request: WriterRequest, file: number) {
    this.#context = context;
    this.#request = request;
    this.#file = file;
  }

  /** Continues after the last byte of an unfinished file. `finish` detects bytes that a crash has damaged. */
  readBack(done: Done): void {
    const { disk } = this.#context;
    const limit = this.#request.meta.bytes;
    loop((again) => {
      const bytes = Math.min(readBackBytes, limit - this.offset);
      // Any bytes beyond the snapshot's size are the trailer of a `finish` that a crash interrupted, so they are cut off.
      if (bytes <= 0) return disk.truncate(this.#file, this.offset, done);
      disk.read(this.#file, this.offset, bytes, (data) => {
        if (isFailure(data)) return done(data);
        if (data.length === 0) return done();
        this.#digest(data);
        again();
      });
    });
  }

  write(chunk: Uint8Array, done: Done): void {
    if (this.#revoked !== undefined) return done(this.#revoked);
    invariant(!this.#closed && !this.#writing, 'the snapshot writer is closed, or another write is in flight');
    checkChunk(chunk, 'a chunk');
    this.#writing = true;
    const settle: Done = (failed) => {
      this.#writing = false;
      if (failed !== undefined) this.#failed = true;
      if (this.#closed) this.#close();
      done(failed);
    };
    writeAll(this.#context.disk, { file: this.#file, offset: this.offset, chunks: [chunk] }, (failed) => {
      if (failed !== undefined) return settle(failed);
      this.#digest(chunk);
      this.#unsynced += chunk.length;
      if (this.#closed || this.#unsynced < syncEveryBytes) return settle(this.#syncFailure);
      this.#afterSync((unsynced) => {
        if (unsynced === undefined && !this.#closed) this.#beginSync();
        settle(this.#syncFailure);
      });
    });
  }

  // Starts a background sync. Writes continue meanwhile, but only until the next sync is due.
  #beginSync(): void {
    this.#unsynced = 0;
    this.#syncing = true;
    this.#context.disk.sync(this.#file, (failed) => {
      const waiting = this.#awaitsSync;
      this.#syncing = false;
      this.#awaitsSync = undefined;
      this.#syncFailure = failed;
      waiting?.(failed);
    });
  }

  #afterSync(done: Done): void {
    if (this.#syncing) this.#awaitsSync = done;
    else done(this.#syncFailure);
  }

  finish(checksum: number, done: (result: SnapshotMeta | Failure) => void): void {
    if (this.#revoked !== undefined) return done(this.#revoked);
    invariant(!this.#closed, 'the snapshot writer is closed');
    this.#closed = true;
    this.#afterSync(() => this.#seal(checksum, done));
  }

  #seal(checksum: number, done: (result: SnapshotMeta | Failure) => void): void {
    const { disk, directory } = this.#context;
    const { id } = this.#request.meta;
    const partial = `${directory}/${id}.partial`;
    this.#endBlock();
    const problem = this.#syncFailure ?? (checksum === this.#crc ? undefined : wrongChecksum(partial, this.#crc, checksum));
    if (problem !== undefined) {
      this.#end(false);
      // The file is removed, because resuming it would only fail again.
      return disk.remove(partial, () => done(problem));
    }
    const meta = { ...this.#request.meta, bytes: this.offset };
    const trailer = encodeTrailer(meta, this.#blocks, disk.crc32);
    inOrder(
      [
        (next) => writeAll(disk, { file: this.#file, offset: this.offset, chunks: [trailer] }, next),
        (next) => disk.sync(this.#file, next),
        (next) => disk.rename(partial, snapshotPath(this.#context, id), next),
        (next) => disk.syncDirectory(directory, next),
      ],
      (failed) => {
        this.#end(failed === undefined);
        if (failed === undefined) done(meta);
        else disk.remove(partial, () => done(failed));
      },
    );
  }

  /**
   * Stops writing. The file is closed only after a write in flight has ended, because the rest of that write must not go to a
   * closed file.
   */
  abort(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#request.ended(false);
    if (!this.#writing) this.#close();
  }

  revoke(cause: Failure): void {
    this.#revoked = cause;
    this.abort();
  }

  #close(): void {
    const { disk, directory } = this.#context;
    this.#afterSync((unsynced) => {
      disk.close(this.#file);
      // After a failed write the file is removed, so that it does not keep a full disk full. After a failed sync its content is
      // unknown, so it must not be resumed.
      if (this.#failed || unsynced !== undefined) disk.remove(`${directory}/${this.#request.meta.id}.partial`, () => undefined);
    });
  }

  #end(finished: boolean): void {
    this.#context.disk.close(this.#file);
    this.#request.ended(finished);
  }

  // Each byte is hashed once: the checksum of the whole is computed from those of the blocks.
  #digest(bytes: Uint8Array): void {
    const { crc32 } = this.#context.disk;
    let at = 0;
    while (at < bytes.length) {
      const count = Math.min(bytes.length - at, blockBytes - (this.offset % blockBytes));
      this.#blockCrc = crc32(bytes.subarray(at, at + count), this.#blockCrc);
      at += count;
      this.offset += count;
      if (this.offset % blockBytes === 0) this.#pushBlock(blockBytes);
    }
  }

  #endBlock(): void {
    const rest = this.offset % blockBytes;
    if (rest > 0) this.#pushBlock(rest);
  }

  #pushBlock(bytes: number): void {
    this.#crc = joinCrc32(this.#crc, this.#blockCrc, bytes);
    this.#blocks.push(this.#blockCrc);
    this.#blockCrc = 0;
  }
}

function wrongChecksum(path: string, got: number, allowed: number): Failure {
  const what = `the snapshot does not match its checksum (file ${path}, computed ${got}, expected ${allowed})`;
  return failure('E_SNAP_CHECKSUM', `${what}. It is removed and fetched again.`, 65);
}
