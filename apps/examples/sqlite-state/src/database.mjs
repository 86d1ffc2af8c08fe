import { closeSync, fstatSync, fsync, openSync, readSync } from 'node:fs';
import { promisify } from 'node:util';
import Sqlite from 'better-sqlite3';
import { backfill } from './backfill.mjs';
import { checkStatement, restrictFunctions } from './rules.mjs';

/** The page cache. It also limits what a commit writes, because SQLite spills further pages into the WAL as they change. */
export const cacheBytes = 8 << 20;
const maxWalBytes = 64 << 20;
const maxStatements = 1000;

/** Syncs a file or a directory in the background. @param {string} path */
export async function sync(path, flags = 'r') {
  // Windows cannot sync a directory, and need not.
  if (flags === 'r' && process.platform === 'win32') return;
  const file = openSync(path, flags);
  await promisify(fsync)(file).finally(() => closeSync(file));
}

/** One database file. All commands since the last checkpoint are in one open transaction. */
export class Database {
  /** The changes in that transaction, counted in rows. */
  unsaved = 0;
  /** True if commands should wait for the next checkpoint: SQLite reuses a WAL only if no transaction has overlapped its backfill. */
  isWalFull = false;
  /** @type {Map<string, Sqlite.Statement<unknown[], any>>} */
  #checked = new Map();
  /** @type {Map<string, Sqlite.Statement<unknown[], any>>} */
  #own = new Map();

  /** @param {string} path */
  constructor(path) {
    this.path = path;
    // It stays open as long as the connection, because closing any descriptor of a file drops the process's POSIX locks on it.
    this.file = openSync(path, 'a+', 0o600);
    this.connection = new Sqlite(path);
  }

  /** Returns what `DurableState.open` reports. It changes nothing. @returns {Uint8Array | 'empty' | 'unknown'} */
  head() {
    if (this.#has('quorate')) return this.statement('SELECT head FROM quorate').get()?.head ?? 'unknown';
    return this.#has('%') ? 'unknown' : 'empty';
  }

  /** Throws unless the file is a whole database whose schema follows the rules. */
  check() {
    for (const { sql } of this.statement('SELECT sql FROM sqlite_schema WHERE sql NOT NULL').all()) checkStatement(sql);
    if (this.bytes() === 0 || this.bytes() !== fstatSync(this.file).size) throw new Error('The snapshot is no whole database.');
  }

  /** Prepares the database for commands. */
  configure() {
    restrictFunctions(this.connection);
    this.connection
      .exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA fullfsync = ON; PRAGMA wal_autocheckpoint = 0;
      PRAGMA journal_size_limit = ${2 * maxWalBytes}; PRAGMA cache_size = -${cacheBytes / 1024}`);
    if (this.#has('quorate')) return;
    this.begin();
    this.connection.exec('CREATE TABLE quorate (version INTEGER, head BLOB); INSERT INTO quorate VALUES (0, NULL)');
  }

  /** Returns the prepared statement for a text. Only the engine's own statements may break the rules. @param {string} text */
  statement(text, isOwn = true) {
    const cache = isOwn ? this.#own : this.#checked;
    const known = cache.get(text);
    if (known !== undefined) return known;
    if (!isOwn) checkStatement(text);
    if (cache.size >= maxStatements) cache.clear();
    const statement = /** @type {Sqlite.Statement<unknown[], any>} */ (this.connection.prepare(text));
    cache.set(text, statement);
    return statement;
  }

  begin() {
    if (!this.connection.inTransaction) this.connection.exec('BEGIN IMMEDIATE');
  }

  bytes() {
    return this.#pragma('page_count') * this.#pragma('page_size');
  }

  /** Commits before it returns, and resolves once that is durable. @param {Uint8Array} head */
  async commit(head) {
    this.begin();
    const { version } = this.statement('UPDATE quorate SET head = ? RETURNING version').get(head);
    this.connection.exec('COMMIT');
    this.unsaved = 0;
    const bytes = this.bytes();
    await sync(`${this.path}-wal`, 'r+');
    const pages = (await backfill(this.path)) ?? 0;
    this.isWalFull = pages * this.#pragma('page_size') > maxWalBytes && this.connection.inTransaction;
    return { bytes, version };
  }

  /** Makes the main file equal to the last commit, and keeps it so. @returns {Promise<import('@quorate/interface').CheckpointExport>} */
  async export() {
    if ((await backfill(this.path)) === undefined) throw new Error('another program is still reading an older checkpoint');
    // While this transaction reads, no connection can backfill later commits.
    const pin = new Sqlite(this.path, { readonly: true }).exec('BEGIN; SELECT version FROM quorate');
    const snapshot = () => {
      const buffer = new Uint8Array(1 << 16);
      let offset = 0;
      const next = (/** @type {number} */ maxBytes) => {
        const length = readSync(this.file, buffer, 0, Math.min(maxBytes, buffer.length), offset);
        offset += length;
        return length === 0 ? undefined : buffer.subarray(0, length);
      };
      return { next, close() {} };
    };
    return { snapshot, close: () => void pin.close() };
  }

  /** Rolls back the open transaction. */
  close() {
    this.connection.close();
    closeSync(this.file);
  }

  /** @param {string} pattern */
  #has(pattern) {
    return this.statement('SELECT 1 FROM sqlite_schema WHERE name LIKE ?').get(pattern) !== undefined;
  }

  /** @param {string} name */
  #pragma(name) {
    return Number(this.connection.pragma(name, { simple: true }));
  }
}
