/** @import { DurableContext, DurableState, Failure, SnapshotSink } from '@quorate/interface' */
import { appendFileSync, closeSync, existsSync, fsync, mkdirSync, openSync, rmSync, statfsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { failure, lostData } from '@quorate/interface';
import Sqlite from 'better-sqlite3';
import { checkPages } from './check.mjs';
import { Database, sync } from './database.mjs';

/** On Windows, a virus scanner may hold a file for a moment. Node repeats only a recursive removal. */
const removal = { recursive: true, force: true, maxRetries: 9 };

/** A commit blocks the event loop, for about 10 ms with this many rows. */
const rowsPerCheckpoint = 1000;
const measureEveryMs = 100;

/**
 * The durable contract on SQLite. A replica has the folder `directory/key`. Its state is in `state-N.db`. A restore, a rebuild or a VACUUM
 * writes a file with a higher number. `current.db` stores the number of the last checkpoint's file, and is the lock of the folder.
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
  /** The highest number in use. */
  #generation = 0;
  /** The state, and older files that are still open. @type {Set<Database>} */
  #databases = new Set();
  /** The file of the last checkpoint, from the first one that is taken after a start or a restore. @type {Database | undefined} */
  #stored;
  /** The file that was opened or restored, which is exported until then. @type {Database | undefined} */
  #first;
  #folder;
  #room = { atMs: Number.NEGATIVE_INFINITY, bytes: 0 };
  /** The scrub's last check. @type {ReturnType<typeof checkPages> | undefined} */
  #check;
  #isExporting = false;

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
        this.database = this.#first = new Database(this.#pathOf(generation), generation);
        this.#databases.add(this.database);
        const head = this.database.head();
        if (head === 'unknown') return head;
        this.#use(this.database);
        this.opened();
        return head;
      } catch (error) {
        this.#release();
        throw error;
      }
    });
  }

  pressure() {
    if (this.database === undefined || this.#restoring !== undefined) return 0;
    const { isWalFull, unsaved, wantsVacuum, origin } = this.database;
    // A checkpoint would settle a rebuild before the next command has confirmed it.
    if (origin !== undefined) return 0;
    return isWalFull ? 2 : Math.max(unsaved / rowsPerCheckpoint, wantsVacuum ? 1 : 0);
  }

  freeBytes() {
    const atMs = performance.now();
    if (atMs < this.#room.atMs + measureEveryMs) return this.#room.bytes;
    const { bavail, bsize, blocks } = statfsSync(this.#folder);
    const bytes = blocks === 0 ? Number.POSITIVE_INFINITY : this.guard(() => this.usable().roomBytes(bavail * bsize));
    this.#room = { atMs, bytes };
    return bytes;
  }

  /** @type {NonNullable<DurableState['scrub']>} */
  scrub(done) {
    this.#run(done, async () => {
      const database = this.#stored ?? this.#first;
      // The replica calls again soon, and a restore is about to replace the file.
      if (database === undefined || this.#isExporting || this.#restoring !== undefined) return { bytes: 1 << 20, isLast: false };
      const bytes = database.bytes();
      this.#check = checkPages(database.path);
      return { bytes, isLast: await this.#check.result };
    });
  }

  /** @type {DurableState['checkpoint']} */
  checkpoint(head, done) {
    this.#run(done, async () => {
      let database = this.usable();
      database.commit(head);
      if (database.wantsVacuum || database.isSparse()) (database = this.fork()).commit(head);
      const checkpoint = { bytes: database.bytes(), version: database.version };
      // The scrub's check is one read transaction, during which the WAL only grows. It begins again later.
      if (await database.flush()) await this.#check?.stop();
      if (this.#stored !== database || this.#databases.size > 1) await this.#makeCurrent(database);
      this.#context?.onPressure();
      return checkpoint;
    });
  }

  /** @type {DurableState['export']} */
  export(done) {
    this.#run(done, async () => {
      const state = this.usable();
      this.#isExporting = true;
      try {
        // The check reads an older checkpoint, which would keep the last one out of the main file.
        await this.#check?.stop();
        return await (this.#stored ?? this.#first ?? state).export();
      } finally {
        this.#isExporting = false;
      }
    });
  }

  /** @type {DurableState['close']} */
  close(done) {
    this.#run(done, async () => {
      if (this.#check !== undefined) await this.#check.stop();
      this.#release();
      return undefined;
    });
  }

  /** @type {DurableState['clear']} */
  clear(key, done) {
    this.#run(done, async () => {
      await rm(join(this.directory, key), removal);
      if (existsSync(this.directory)) await sync(this.directory);
      return undefined;
    });
  }

  /** @returns {SnapshotSink} */
  restore() {
    this.usable();
    this.#endRestore();
    const { generation, path, file } = this.#newFile();
    this.#restoring = file;
    return {
      write: (chunk) => this.guard(() => appendFileSync(file, chunk)),
      finish: () => {
        this.#endRestore();
        const restored = this.guard(() => new Database(path, generation));
        try {
          restored.check();
        } catch (error) {
          restored.close();
          throw error;
        }
        this.guard(() => this.#closeAll());
        this.#use((this.#first = restored));
        this.opened();
      },
    };
  }

  /** Makes a copy of the last commit the state. A crash forgets that file until the next checkpoint, so it may commit without a head. */
  fork() {
    const { generation, path, file } = this.#newFile();
    return this.guard(() => {
      closeSync(file);
      this.usable().copyTo(path);
      return this.#use(new Database(path, generation));
    });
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

  #newFile() {
    const generation = this.#generation + 1;
    const path = this.#pathOf(generation);
    return this.guard(() => {
      // A crash may have left a WAL of this name, which SQLite would apply to the new file.
      for (const suffix of ['-wal', '-shm', '-journal', '']) rmSync(path + suffix, removal);
      return { generation, path, file: openSync(path, 'wx', 0o600) };
    });
  }

  /** @param {Database} database */
  #use(database) {
    [this.database, this.#generation] = [database, database.generation];
    this.#databases.add(database);
    this.guard(() => database.configure());
    return database;
  }

  /** Makes a file the stored state, and deletes those that nothing needs. @param {Database} database */
  async #makeCurrent(database) {
    await promisify(fsync)(database.file);
    await sync(this.#folder);
    if (this.#current?.pragma('user_version', { simple: true }) !== database.generation)
      this.#current?.pragma(`user_version = ${database.generation}`);
    this.#stored = database;
    const needed = new Set([database, this.database, this.database?.origin]);
    for (const old of this.#databases) if (!needed.has(old) && !old.isPinned && this.#databases.delete(old)) old.close();
    for (const name of await readdir(this.#folder)) {
      const generation = Number(/^state-(\d+)\.db/u.exec(name)?.[1]);
      if (Number.isNaN(generation) || [...this.#databases].some((open) => open.generation === generation)) continue;
      // A migration may take a higher number at any time.
      if (generation > this.#generation) rmSync(join(this.#folder, name), removal);
      else await rm(join(this.#folder, name), removal);
    }
  }

  #closeAll() {
    for (const database of this.#databases) database.close();
    this.#databases.clear();
    this.#stored = this.#first = undefined;
  }

  #endRestore() {
    if (this.#restoring !== undefined) closeSync(this.#restoring);
    this.#restoring = undefined;
  }

  #release() {
    this.#endRestore();
    this.#closeAll();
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
  if (/^SQLITE_(?:CORRUPT|NOTADB)/u.test(code)) return lostData('E_DATA_DAMAGED', what);
  return failure('E_DISK_IO', `${what} Remove the cause, then restart the member.`, 74);
}
