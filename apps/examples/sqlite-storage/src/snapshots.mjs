/** @import { Failure, SnapshotMeta, SnapshotStore } from '@quorate/interface' */
/** @import { Database } from './database.mjs' */
import { crc32 } from 'node:zlib';
import { failure, isFailure, joinCrc32 } from '@quorate/interface';

/** Snapshots, with one row for each written chunk. The record "snapshots" lists the finished ones. @implements {SnapshotStore} */
export class SqliteSnapshots {
  #database;
  #onFailure;
  /** The ids that have a writer. @type {Set<string>} */
  #writing = new Set();

  /** @param {Database} database @param {(failure: Failure) => void} onFailure Gets the errors of `removeAllBut`, which has no callback. */
  constructor(database, onFailure) {
    this.#database = database;
    this.#onFailure = onFailure;
  }

  /** @type {SnapshotStore['list']} */
  list(done) {
    done(this.#database.transaction(() => this.#finished().toSorted((a, b) => b.index - a.index)));
  }

  /** @type {SnapshotStore['writer']} */
  writer(meta, resume, done) {
    const database = this.#database;
    const chunks = database.transaction(() => {
      if (!resume) this.#remove(meta.id);
      return database.sql('SELECT checksum, length(bytes) AS length FROM chunks WHERE snapshot = ? ORDER BY start').all(meta.id);
    });
    if (isFailure(chunks)) return done(chunks);
    this.#writing.add(meta.id);
    let offset = chunks.reduce((sum, { length }) => sum + length, 0);
    let total = chunks.reduce((sum, { checksum, length }) => joinCrc32(sum, checksum, length), 0);
    done({
      get offset() {
        return offset;
      },
      write(chunk, written) {
        const checksum = crc32(chunk);
        const result = database.transaction(() =>
          database.sql('REPLACE INTO chunks VALUES (?, ?, ?, ?)').run(meta.id, offset, checksum, chunk),
        );
        if (isFailure(result)) return written(result);
        offset += chunk.length;
        total = joinCrc32(total, checksum, chunk.length);
        written();
      },
      finish: (checksum, finished) => {
        this.#writing.delete(meta.id);
        finished(
          database.transaction(() => (checksum === total ? this.#finish({ ...meta, bytes: offset }) : this.#reject(meta.id))),
        );
      },
      abort: () => void this.#writing.delete(meta.id),
    });
  }

  /** @type {SnapshotStore['read']} */
  read(id, offset, maxBytes, done) {
    const found = this.#database.transaction(() => {
      if (!this.#finished().some((meta) => meta.id === id))
        return failure('E_SNAP_MISSING', `${this.#database.path} has no snapshot ${id}. Use an id that list() returns.`, 65);
      // A read may return less than it was asked for, so it ends with the chunk that holds `offset`.
      const row = this.#database
        .sql('SELECT * FROM chunks WHERE snapshot = ? AND start <= ? ORDER BY start DESC LIMIT 1')
        .get(id, offset);
      if (row === undefined) return new Uint8Array(0);
      return this.#database.verified(row, `snapshot ${id}`).subarray(offset - row.start, offset - row.start + maxBytes);
    });
    done(found);
  }

  /** @type {SnapshotStore['removeAllBut']} */
  removeAllBut(ids) {
    const result = this.#database.transaction(() => {
      for (const { id } of this.#finished()) if (!ids.includes(id)) this.#remove(id);
    });
    if (isFailure(result)) this.#onFailure(result);
  }

  /** @returns {SnapshotMeta[]} */
  #finished() {
    return this.#database.get('snapshots') ?? [];
  }

  /** Lists the snapshot, and drops the chunks of abandoned ones. @param {SnapshotMeta} meta */
  #finish(meta) {
    const finished = [...this.#finished().filter(({ id }) => id !== meta.id), meta];
    this.#database.set('snapshots', finished);
    const kept = JSON.stringify([...finished.map(({ id }) => id), ...this.#writing]);
    this.#database.sql('DELETE FROM chunks WHERE snapshot NOT IN (SELECT value FROM json_each(?))').run(kept);
    return meta;
  }

  /** @param {string} id */
  #reject(id) {
    this.#remove(id);
    return failure('E_SNAP_CHECKSUM', `snapshot ${id} does not match its checksum. It is removed and fetched again.`, 65);
  }

  /** @param {string} id */
  #remove(id) {
    const others = this.#finished().filter((meta) => meta.id !== id);
    this.#database.set('snapshots', others);
    this.#database.sql('DELETE FROM chunks WHERE snapshot = ?').run(id);
  }
}
