import { checkSnapshotMeta, failure, isFailure, isOwnSnapshotId, joinCrc32 } from '@quorate/interface';
import type { Disk, Failure, MemberId, SnapshotMeta, SnapshotStore, SnapshotWriter } from '@quorate/interface';
import { inOrder, loop } from '../io/loop.ts';
import { listFolder } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { checkDeleted } from '../presence/deleted-files.ts';
import {
  blockBytes,
  damagedSnapshot,
  earlierSuffix,
  readTrailer,
  snapshotIdOf,
  snapshotPath,
  snapshotSuffix,
} from './snapshot-file.ts';
import type { SnapshotContext, SnapshotFile } from './snapshot-file.ts';
import { openSnapshotWriter } from './snapshot-writer.ts';
import type { RevocableWriter } from './snapshot-writer.ts';

/** A snapshot store with open files, which must be closed. */
export interface FileSnapshotStore extends SnapshotStore {
  /** Closes the file that was read last. The store stays usable. */
  close(): void;
  /** Ends all writers, and keeps no file open from now on. A member that has stopped no longer takes the writer that it has asked for. */
  retire(): void;
}

/** Creates a store that keeps each snapshot in a file `ID.snapshot`. An unfinished snapshot is called `ID.partial`. */
export function createFileSnapshots(context: SnapshotContext): FileSnapshotStore {
  return new FileSnapshots(context);
}

/** Removes the unfinished snapshots that a member was taking when it stopped. Only a download can be resumed. */
export function removeOwnPartials(disk: Disk, directory: string, member: MemberId, done: Done): void {
  listFolder(disk, directory, (names) => {
    if (isFailure(names)) return done(names);
    const own = names.filter((name) => name.endsWith('.partial') && isOwnSnapshotId(name, member));
    inOrder(
      // A file that remains only takes space until the next snapshot is finished.
      own.map((name) => (next: Done) => disk.remove(`${directory}/${name}`, () => next())),
      done,
    );
  });
}

class FileSnapshots implements FileSnapshotStore {
  readonly #context: SnapshotContext;
  /** The ids of snapshots that this process is writing. */
  readonly #writing = new Set<string>();
  readonly #writers = new Map<string, RevocableWriter>();
  #retired: Failure | undefined;
  #progress: 'none' | 'finished' | 'recorded' = 'none';
  /** The snapshot that was read last. It stays open, because a peer fetches it chunk by chunk. */
  #reading: { readonly file: number; readonly snapshot: SnapshotFile } | undefined;

  constructor(context: SnapshotContext) {
    this.#context = context;
  }

  list(done: (metas: readonly SnapshotMeta[] | Failure) => void): void {
    const { disk, directory } = this.#context;
    listFolder(disk, directory, (names) => {
      if (isFailure(names)) return done(names);
      const found: SnapshotMeta[] = [];
      const ids = names.toSorted().flatMap((name) => snapshotIdOf(name) ?? []);
      loop((again) => {
        const id = ids.shift();
        if (id === undefined) return done(found.sort((a, b) => b.index - a.index));
        this.#open(id, (opened) => {
          // A file that is damaged or has a newer format is left out of the list. If the journal refers to it, the replica
          // notices that it is missing, and learns the cause by trying to read it.
          if (!isFailure(opened)) {
            disk.close(opened.file);
            found.push(opened.snapshot.meta);
          }
          again();
        });
      });
    });
  }

  writer(meta: SnapshotMeta, resume: boolean, done: (writer: SnapshotWriter | Failure) => void): void {
    checkSnapshotMeta(meta);
    if (!isSafe(meta.id)) return done(badId(meta.id));
    if (this.#retired !== undefined) return done(this.#retired);
    this.#writing.add(meta.id);
    // The writer may replace a file of the same id. Windows refuses that while the file is open, and POSIX would go on reading the old file.
    if (this.#reading?.snapshot.meta.id === meta.id) this.#stopReading();
    if (resume) this.#removePartials();
    const ended = (finished: boolean): void => {
      this.#writing.delete(meta.id);
      this.#writers.delete(meta.id);
      if (!finished) return;
      if (this.#progress === 'none') this.#progress = 'finished';
      this.#removePartials();
    };
    openSnapshotWriter(this.#context, { meta, resume, ended }, (writer) => {
      if (isFailure(writer)) this.#writing.delete(meta.id);
      else if (this.#retired === undefined) this.#writers.set(meta.id, writer);
      else writer.revoke(this.#retired);
      done(writer);
    });
  }

  read(id: string, offset: number, maxBytes: number, read: (chunk: Uint8Array | Failure, checksum?: number) => void): void {
    if (!isSafe(id)) return read(badId(id));
    const done: typeof read = (chunk, checksum) => {
      if (isFailure(chunk)) this.#context.onReadFailure?.(snapshotPath(this.#context, id), chunk);
      read(chunk, checksum);
    };
    if (this.#reading?.snapshot.meta.id === id) return this.#readBlocks(this.#reading, { offset, maxBytes }, done);
    this.#open(id, (opened) => {
      if (isFailure(opened)) return done(opened);
      if (this.#writing.has(id) || this.#retired !== undefined)
        return this.#readBlocks(opened, { offset, maxBytes }, (chunk, checksum) => {
          this.#context.disk.close(opened.file);
          done(chunk, checksum);
        });
      this.#stopReading();
      this.#reading = opened;
      this.#readBlocks(opened, { offset, maxBytes }, done);
    });
  }

  removeAllBut(ids: readonly string[]): void {
    const { disk, directory } = this.#context;
    // The journal has just marked a snapshot. After any later mark, an older journal shows itself by needing a file that is gone.
    if (this.#progress === 'finished') {
      this.#progress = 'recorded';
      this.#context.inventory?.recordProgress();
    }
    const reading = this.#reading?.snapshot.meta.id;
    if (reading !== undefined && !ids.includes(reading)) this.#stopReading();
    disk.list(directory, (names) => {
      if (isFailure(names)) return;
      for (const name of names) {
        const id = snapshotIdOf(name);
        if (id !== undefined && !ids.includes(id)) disk.remove(`${directory}/${name}`, () => undefined);
      }
    });
  }

  checkDeleted(id: string, done: (isDeleted: boolean) => void): void {
    checkDeleted(this.#context.disk, snapshotPath(this.#context, id), done);
  }

  close(): void {
    this.#stopReading();
  }

  retire(): void {
    this.#retired = failure('E_STOPPED', `the snapshots in ${this.#context.directory} are closed.`, 70);
    for (const writer of this.#writers.values()) writer.revoke(this.#retired);
  }

  /** Removes unfinished snapshots when another is finished or downloaded. Until then they survive a restart, so that they can be resumed. */
  #removePartials(): void {
    const { disk, directory } = this.#context;
    disk.list(directory, (names) => {
      if (isFailure(names)) return;
      for (const name of names) {
        const id = name.endsWith('.partial') ? name.slice(0, -8) : undefined;
        if (id !== undefined && !this.#writing.has(id)) disk.remove(`${directory}/${name}`, () => undefined);
      }
    });
  }

  #open(id: string, done: (opened: { file: number; snapshot: SnapshotFile } | Failure) => void): void {
    const path = snapshotPath(this.#context, id);
    const isMissing = (opened: unknown): boolean => isFailure(opened) && opened.code === 'E_DISK_MISSING';
    this.#openFile(path, (opened) => {
      if (!isMissing(opened)) return done(opened);
      const otherSuffix = path.endsWith(earlierSuffix) ? snapshotSuffix : earlierSuffix;
      this.#openFile(`${this.#context.directory}/${id}${otherSuffix}`, (other) => done(isMissing(other) ? opened : other));
    });
  }

  #openFile(path: string, done: (opened: { file: number; snapshot: SnapshotFile } | Failure) => void): void {
    const { disk } = this.#context;
    disk.open(path, 'read', (file) => {
      if (isFailure(file)) return done(file);
      readTrailer(disk, { file, path }, (snapshot) => {
        if (!isFailure(snapshot)) return done({ file, snapshot });
        disk.close(file);
        done(snapshot);
      });
    });
  }

  /** Reads whole blocks, so that their checksums can be checked, and returns the requested part. */
  #readBlocks(
    reading: { readonly file: number; readonly snapshot: SnapshotFile },
    part: { readonly offset: number; readonly maxBytes: number },
    done: (chunk: Uint8Array | Failure, checksum?: number) => void,
  ): void {
    const { disk } = this.#context;
    const { file, snapshot } = reading;
    const { bytes } = snapshot.meta;
    const stop = Math.min(bytes, part.offset + part.maxBytes);
    if (part.offset >= stop) return done(new Uint8Array(0));
    const first = Math.floor(part.offset / blockBytes);
    const start = first * blockBytes;
    const end = Math.min(bytes, Math.ceil(stop / blockBytes) * blockBytes);
    disk.read(file, start, end - start, (data) => {
      if (isFailure(data)) return done(data);
      if (data.length < end - start) return done(damagedSnapshot(snapshot.path, start + data.length));
      let checksum = 0;
      for (let at = 0; at < data.length; at += blockBytes) {
        const block = data.subarray(at, Math.min(at + blockBytes, data.length));
        const crc = disk.crc32(block, 0);
        if (crc !== snapshot.blocks[first + at / blockBytes]) return done(damagedSnapshot(snapshot.path, start + at));
        checksum = joinCrc32(checksum, crc, block.length);
      }
      const chunk = data.subarray(part.offset - start, stop - start);
      done(chunk, chunk.length === data.length ? checksum : undefined);
    });
  }

  #stopReading(): void {
    if (this.#reading !== undefined) this.#context.disk.close(this.#reading.file);
    this.#reading = undefined;
  }
}

/** Returns true if the id is safe to use in a file name. Ids may come from peers. */
function isSafe(id: string): boolean {
  return /^[A-Za-z0-9-]{1,128}$/u.test(id);
}

function badId(id: string): Failure {
  const what = `the snapshot id ${JSON.stringify(id.slice(0, 64))} is not a valid file name (only letters, digits and dashes are allowed)`;
  return failure('E_SNAP_ID', `${what}. Upgrade the member that sent it.`, 65);
}
