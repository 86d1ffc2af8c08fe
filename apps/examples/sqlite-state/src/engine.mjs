/** @import { DurableContext, DurableState, Failure, SnapshotSink } from '@quorate/interface' */
import { appendFileSync, closeSync, existsSync, fsync, mkdirSync, openSync, rmSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { failure, lostDataAdvice } from '@quorate/interface';
import Sqlite from 'better-sqlite3';
import { Database, sync } from './database.mjs';

/** A commit blocks the event loop, for about 10 ms with this many rows. */
const rowsPerCheckpoint = 1000;

/**
 * The durable contract on SQLite. A replica has the folder `directory/key`. Its state is in `state-N.db`, and a restore writes a file with
 * a higher number. `current.db` stores the number of the last checkpoint's file, and is the lock of the folder.
 * @implements {DurableState}
 */
export class Engine {
  /** The state. @type {Database | undefined} */
  database;
  /** @type {Failure | undefined} */
  failure;
  /** @type {DurableContext | undefined} */
  #context;
  /** @type {Sqlite.Database | undefined} */
  #current;
  /** The file of an unfinished restore. @type {number | undefined} */
  #restoring;
  #generation = 0;
  /** False until a checkpoint has made the file of `#generation` the stored state, and deleted the others. */
  #isCurrent = false;
  #folder;

  /** @param {string} directory @param {() => void} opened Runs when a database becomes the state. */
  constructor(directory, opened) {
    this.directory = this.#folder = resolve(directory);
    this.opened = opened;
  }

  /** @type {DurableState['open']} */
  open(context, done) {
    [this.#context, this.#folder, this.failure] = [context, join(this.directory, context.key), undefined];
    this.#run(done, async () => {
      try {
        const created = mkdirSync(this.#folder, { recursive: true, mode: 0o700 }) ?? this.#folder;
        for (let path = this.#folder; path.length >= created.length; path = dirname(path)) await sync(dirname(path));
        this.#current = new Sqlite(join(this.#folder, 'current.db'), { timeout: 0 });
        this.#current.exec('PRAGMA locking_mode = EXCLUSIVE; PRAGMA fullfsync = ON; BEGIN EXCLUSIVE; COMMIT');
        const generation = Number(this.#current.pragma('user_version', { simple: true }));
        this.database = new Database(this.#pathOf(generation));
        const head = this.database.head();
        if (head !== 'unknown') this.#use(this.database, generation);
        return head;
      } catch (error) {
        this.#release();
        throw error;
      }
    });
  }

  pressure() {
    if (this.database === undefined || this.#restoring !== undefined) return 0;
    return this.database.isWalFull ? 2 : this.database.unsaved / rowsPerCheckpoint;
  }

  /** @type {DurableState['checkpoint']} */
  checkpoint(head, done) {
    this.#run(done, async () => {
      const database = this.usable();
      const checkpoint = await database.commit(head);
      if (!this.#isCurrent) await this.#makeCurrent(database);
      this.#context?.onPressure();
      return checkpoint;
    });
  }

  /** @type {DurableState['export']} */
  export(done) {
    this.#run(done, () => this.usable().export());
  }

  /** @type {DurableState['close']} */
  close(done) {
    this.#run(done, async () => {
      this.#release();
      return undefined;
    });
  }

  /** @type {DurableState['clear']} */
  clear(key, done) {
    this.#run(done, async () => {
      await rm(join(this.directory, key), { recursive: true, force: true });
      if (existsSync(this.directory)) await sync(this.directory);
      return undefined;
    });
  }

  /** @returns {SnapshotSink} */
  restore() {
    this.usable();
    const generation = this.#generation + 1;
    const path = this.#pathOf(generation);
    this.#endRestore();
    const file = this.guard(() => {
      // A crash may have left a WAL of this name, which SQLite would apply to the new file.
      for (const suffix of ['-wal', '-shm', '-journal', '']) rmSync(path + suffix, { force: true });
      return openSync(path, 'wx', 0o600);
    });
    this.#restoring = file;
    return {
      write: (chunk) => this.guard(() => appendFileSync(file, chunk)),
      finish: () => {
        this.#endRestore();
        const restored = this.guard(() => new Database(path));
        try {
          restored.check();
        } catch (error) {
          restored.close();
          throw error;
        }
        this.guard(() => this.usable().close());
        this.#use(restored, generation);
      },
    };
  }

  /** Returns the state, unless the engine is closed or has failed. */
  usable() {
    if (this.failure !== undefined || this.database === undefined) throw new Error(this.failure?.text ?? 'the engine is closed');
    return this.database;
  }

  /** Runs work whose failure must stop the member. @template T @param {() => T} work */
  guard(work) {
    try {
      return work();
    } catch (error) {
      return this.fail(error);
    }
  }

  /** @param {unknown} error @returns {never} */
  fail(error) {
    if (this.failure === undefined) this.#context?.onFailure((this.failure = failureOf(error, this.#folder)));
    throw error;
  }

  /** @param {Database} database @param {number} generation */
  #use(database, generation) {
    [this.database, this.#generation, this.#isCurrent] = [database, generation, false];
    this.guard(() => database.configure());
    this.opened();
  }

  /** @param {Database} database */
  async #makeCurrent(database) {
    await promisify(fsync)(database.file);
    await sync(this.#folder);
    if (this.#current?.pragma('user_version', { simple: true }) !== this.#generation)
      this.#current?.pragma(`user_version = ${this.#generation}`);
    this.#isCurrent = true;
    for (const name of await readdir(this.#folder)) {
      const [, generation] = /^state-(\d+)\.db/u.exec(name) ?? [];
      if (generation !== undefined && Number(generation) !== this.#generation) await rm(join(this.#folder, name));
    }
  }

  #endRestore() {
    if (this.#restoring !== undefined) closeSync(this.#restoring);
    this.#restoring = undefined;
  }

  #release() {
    this.#endRestore();
    this.database?.close();
    this.#current?.close();
    this.database = this.#current = undefined;
  }

  /** @param {number} generation */
  #pathOf(generation) {
    return join(this.#folder, `state-${generation}.db`);
  }

  /** @template T @param {(result: T | Failure) => void} report @param {() => Promise<T>} work */
  #run(report, work) {
    void work().then(report, (error) => report(failureOf(error, this.#folder)));
  }
}

/** @param {any} error @param {string} folder */
function failureOf(error, folder) {
  const { code, message } = error?.message === undefined ? { code: undefined, message: String(error) } : error;
  const what = `${folder}: ${message.replace(/\.$/u, '')}.`;
  if (code === undefined || /^SQLITE_(?:ERROR|CONSTRAINT)/u.test(code)) return failure('E_STATE_MACHINE', what, 70);
  if (code === 'SQLITE_BUSY') return failure('E_DATA_LOCKED', `${what} Stop the other program that uses it.`, 78);
  if (/^(?:SQLITE_FULL|ENOSPC)/u.test(code))
    return failure('E_DISK_FULL', `${what} Free some space, then restart the member.`, 74);
  if (/^SQLITE_(?:CORRUPT|NOTADB)/u.test(code)) return failure('E_DATA_DAMAGED', `${what} ${lostDataAdvice}`, 65);
  return failure('E_DISK_IO', `${what} Remove the cause, then restart the member.`, 74);
}
