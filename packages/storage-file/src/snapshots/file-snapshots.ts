import { failure, isFailure, joinCrc32 } from '@quorate/interface';
import type { Failure, SnapshotMeta, SnapshotStore, SnapshotWriter } from '@quorate/interface';
import { loop } from '../io/loop.ts';
import { blockBytes, damagedSnapshot, readTrailer } from './snapshot-file.ts';
import type { SnapshotContext, SnapshotFile } from './snapshot-file.ts';
import { openSnapshotWriter } from './snapshot-writer.ts';

/** A snapshot store with open files, which must be closed. */
export interface FileSnapshotStore extends SnapshotStore {
  close(): void;
}

/** Creates a store that keeps each snapshot in a file `ID.snap`. An unfinished snapshot is called `ID.partial`. */
export function createFileSnapshots(context: SnapshotContext): FileSnapshotStore {
  return new FileSnapshots(context);
}

class FileSnapshots implements FileSnapshotStore {
  readonly #context: SnapshotContext;
  /** The ids of snapshots that this process is writing. */
  readonly #writing = new Set<string>();
  /** The snapshot that was read last. It stays open, because a peer fetches it chunk by chunk. */
  #reading: { readonly file: number; readonly snapshot: SnapshotFile } | undefined;

  constructor(context: SnapshotContext) {
    this.#context = context;
  }

  list(done: (metas: readonly SnapshotMeta[] | Failure) => void): void {
    const { disk, directory } = this.#context;
    disk.list(directory, (names) => {
      if (isFailure(names)) return done(names);
      const found: SnapshotMeta[] = [];
      const files = names.filter((name) => name.endsWith('.snap')).sort();
      loop((again) => {
        const name = files.shift();
        if (name === undefined) return done(found.sort((a, b) => b.index - a.index));
        this.#open(name.slice(0, -5), (opened) => {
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
    if (!isSafe(meta.id)) return done(badId(meta.id));
    this.#writing.add(meta.id);
    const ended = (finished: boolean): void => {
      this.#writing.delete(meta.id);
      if (finished) this.#removePartials();
    };
    openSnapshotWriter(this.#context, { meta, resume, ended }, (writer) => {
      if (isFailure(writer)) this.#writing.delete(meta.id);
      done(writer);
    });
  }

  read(id: string, offset: number, maxBytes: number, read: (chunk: Uint8Array | Failure, checksum?: number) => void): void {
    if (!isSafe(id)) return read(badId(id));
    const { directory, onReadFailure } = this.#context;
    const done: typeof read = (chunk, checksum) => {
      if (isFailure(chunk)) onReadFailure?.(`${directory}/${id}.snap`, chunk);
      read(chunk, checksum);
    };
    if (this.#reading?.snapshot.meta.id === id) return this.#readBlocks(this.#reading, { offset, maxBytes }, done);
    this.#open(id, (opened) => {
      if (isFailure(opened)) return done(opened);
      this.#stopReading();
      this.#reading = opened;
      this.#readBlocks(opened, { offset, maxBytes }, done);
    });
  }

  removeAllBut(ids: readonly string[]): void {
    const { disk, directory } = this.#context;
    const reading = this.#reading?.snapshot.meta.id;
    if (reading !== undefined && !ids.includes(reading)) this.#stopReading();
    disk.list(directory, (names) => {
      if (isFailure(names)) return;
      for (const name of names) {
        const id = name.endsWith('.snap') ? name.slice(0, -5) : undefined;
        if (id !== undefined && !ids.includes(id)) disk.remove(`${directory}/${name}`, () => undefined);
      }
    });
  }

  close(): void {
    this.#stopReading();
  }

  /** Removes unfinished snapshots when another one is finished. Until then they survive a restart, so that they can be resumed. */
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
    const { disk, directory } = this.#context;
    const path = `${directory}/${id}.snap`;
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
