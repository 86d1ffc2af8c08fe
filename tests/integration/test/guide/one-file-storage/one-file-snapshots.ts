import fs from 'node:fs';
import path from 'node:path';
import { crc32, failure } from '@quorate/interface';
import type { Failure, SnapshotMeta, SnapshotStore, SnapshotWriter } from '@quorate/interface';

/**
 * Stores each snapshot in two files, one with its bytes and one with its metadata. A snapshot exists once the second file has its final
 * name.
 */
export function oneFileSnapshots(directory: string): SnapshotStore {
  const placeOf = (id: string, ending: string): string => path.join(directory, `${id}.${ending}`);
  const finished = (): SnapshotMeta[] =>
    fs
      .readdirSync(directory)
      .filter((name) => name.endsWith('.meta'))
      .map((name) => decodeMeta(fs.readFileSync(path.join(directory, name), 'utf8')));
  return {
    list: (done) => done(finished().sort((a, b) => b.index - a.index)),
    writer: (meta, resume, done) =>
      done(
        new OneFileWriter(
          { meta, partial: placeOf(meta.id, 'partial'), bytes: placeOf(meta.id, 'bytes'), facts: placeOf(meta.id, 'meta') },
          resume,
        ),
      ),
    read(id, offset, maxBytes, done) {
      if (!fs.existsSync(placeOf(id, 'meta'))) return done(failure('E_SNAP_MISSING', `snapshot ${id} does not exist.`, 65));
      const all = fs.readFileSync(placeOf(id, 'bytes'));
      done(new Uint8Array(all.subarray(offset, offset + maxBytes)));
    },
    removeAllBut(ids) {
      for (const { id } of finished())
        // The metadata is removed first, because bytes without metadata are not a snapshot.
        if (!ids.includes(id)) for (const ending of ['meta', 'bytes']) fs.rmSync(placeOf(id, ending), { force: true });
    },
  };
}

interface Places {
  readonly meta: SnapshotMeta;
  readonly partial: string;
  readonly bytes: string;
  readonly facts: string;
}

class OneFileWriter implements SnapshotWriter {
  offset: number;
  readonly #places: Places;

  constructor(places: Places, resume: boolean) {
    this.#places = places;
    fs.writeFileSync(places.partial, '', { flag: resume ? 'a' : 'w' });
    this.offset = fs.statSync(places.partial).size;
  }

  write(chunk: Uint8Array, done: (failed?: Failure) => void): void {
    fs.appendFileSync(this.#places.partial, chunk);
    this.offset += chunk.length;
    done();
  }

  finish(checksum: number, done: (result: SnapshotMeta | Failure) => void): void {
    const { partial, bytes, facts } = this.#places;
    sync(partial, 'r+');
    const got = crc32(fs.readFileSync(partial), 0);
    if (got !== checksum) {
      fs.rmSync(partial);
      const what = `the bytes of a snapshot do not match its checksum (got ${got}, allowed ${checksum})`;
      return done(failure('E_SNAP_CHECKSUM', `${what}. It is removed and fetched again.`, 65));
    }
    const meta = { ...this.#places.meta, bytes: this.offset };
    fs.renameSync(partial, bytes);
    fs.writeFileSync(`${facts}.new`, encodeMeta(meta), { flush: true });
    fs.renameSync(`${facts}.new`, facts);
    syncDirectory(path.dirname(facts));
    done(meta);
  }

  abort(): void {
    // No file is open between calls, and the partial one stays for a writer that resumes.
  }
}

/** The name of a new file is durable only after its directory is synced. */
export function syncDirectory(directory: string): void {
  // Windows syncs only what is open for writing, and POSIX opens a directory only for reading.
  sync(directory, process.platform === 'win32' ? 'r+' : 'r');
}

function sync(name: string, flags: string): void {
  const handle = fs.openSync(name, flags);
  fs.fsyncSync(handle);
  fs.closeSync(handle);
}

function encodeMeta(meta: SnapshotMeta): string {
  return JSON.stringify({ ...meta, core: [...meta.core] });
}

function decodeMeta(text: string): SnapshotMeta {
  const meta = JSON.parse(text) as SnapshotMeta & { readonly core: readonly number[] };
  return { ...meta, core: Uint8Array.from(meta.core) };
}
