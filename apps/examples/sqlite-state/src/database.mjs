import { closeSync, fstatSync, fsync, openSync, readSync } from 'node:fs';
import { promisify } from 'node:util';
import Sqlite from 'better-sqlite3';
import { backfill } from './backfill.mjs';
import { restrictFunctions } from './functions.mjs';
import { exactParameters } from './integers.mjs';
import { RowidGuard } from './rowids.mjs';
import { checkImported, checkStatement, droppedTable, wordsOf } from './rules.mjs';

/** The page cache. It also limits what a commit writes, because SQLite spills further pages into the WAL as they change. */
export const cacheBytes = 8 << 20;
const maxWalBytes = 64 << 20;
const maxStatements = 1000;
const minFreeBytes = 1 << 20;
/** The disk space that is kept for the commits of deletions. */
const reserveBytes = 2 * cacheBytes;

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
  isPinned = false;
  wantsVacuum = false;
  hasNewStatistics = false;
  /** The number of migrations that have run. */
  version = 0;
  /** The edition of the rules that this member gives to commands as the leader. */
  edition = 1;
  /** What `CURRENT_TIMESTAMP` shows. @type {number | undefined} */
  wallMs;
  /** Repeats the open transaction in a copy. It is kept only while a migration is pending. @type {(() => void)[]} */
  redo = [];
  /** The state before a rebuild, until a command or a checkpoint follows. @type {Database | undefined} */
  origin;
  /** The checked statements of each edition. @type {Map<string, ReturnType<typeof describe>>[]} */
  #checked = [];
  #isSound = false;
  /** @type {Map<string, Sqlite.Statement<unknown[], any>>} */
  #own = new Map();

  /** @param {string} path @param {number} generation */
  constructor(path, generation) {
    this.path = path;
    this.generation = generation;
    // It stays open as long as the connection, because closing any descriptor of a file drops the process's POSIX locks on it.
    this.file = openSync(path, 'a+', 0o600);
    this.connection = new Sqlite(path);
    this.rowids = new RowidGuard(this);
  }

  /** Returns what `DurableState.open` reports. It changes nothing. @returns {Uint8Array | 'empty' | 'unknown'} */
  head() {
    if (this.#has('quorate')) return this.statement('SELECT head FROM quorate').get()?.head ?? 'unknown';
    return this.#has('%') ? 'unknown' : 'empty';
  }

  /** Throws unless the file is a whole database whose schema follows the rules. */
  check() {
    const isImport = !this.#has('quorate');
    for (const { type, sql } of this.statement(
      "SELECT type, sql FROM sqlite_schema WHERE sql NOT NULL AND name <> 'quorate'",
    ).all()) {
      checkStatement(sql);
      if (isImport && type !== 'view') checkImported(sql);
    }
    if (isImport) this.rowids.checkCounters();
    if (this.bytes() === 0 || this.bytes() !== fstatSync(this.file).size) throw new Error('The snapshot is no whole database.');
  }

  /** Prepares the database for commands. */
  configure() {
    restrictFunctions(this.connection, () => this.wallMs);
    this.connection
      .exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA fullfsync = ON; PRAGMA wal_autocheckpoint = 0;
      PRAGMA journal_size_limit = ${2 * maxWalBytes}; PRAGMA cache_size = -${cacheBytes / 1024}`);
    if (!this.#has('quorate')) {
      this.begin();
      this.connection.exec('CREATE TABLE quorate (version INTEGER, head BLOB); INSERT INTO quorate VALUES (0, NULL)');
    }
    const { version, edition = 1 } = this.statement('SELECT * FROM quorate').get();
    Object.assign(this, { version, edition });
  }

  /** @param {number} version @param {number} edition */
  record(version, edition) {
    this.begin();
    if (this.statement("SELECT 1 FROM pragma_table_info('quorate') WHERE name = 'edition'").get() === undefined)
      this.connection.exec('ALTER TABLE quorate ADD COLUMN edition INTEGER');
    this.statement('UPDATE quorate SET version = ?, edition = ?').run(version, edition);
    Object.assign(this, { version, edition, unsaved: this.unsaved + 1 });
  }

  /** Returns one of the engine's own statements, which may break the rules. @param {string} text */
  statement(text) {
    const statement = this.#own.get(text) ?? /** @type {Sqlite.Statement<unknown[], any>} */ (this.connection.prepare(text));
    this.#own.set(text, statement);
    return statement;
  }

  /** Returns one of the programmer's statements. @param {string} text @param {number} edition */
  checked(text, edition) {
    const cache = (this.#checked[edition] ??= new Map());
    let known = cache.get(text);
    if (known !== undefined) return known;
    checkStatement(text, edition);
    if (cache.size >= maxStatements) cache.clear();
    cache.set(text, (known = describe(this.connection, text)));
    return known;
  }

  /** True if another table has a foreign key to this one. @param {string} table */
  isReferenced(table) {
    const text = `SELECT 1 FROM sqlite_schema AS child, pragma_foreign_key_list(child.name) AS key
      WHERE child.type = 'table' AND key."table" = ? COLLATE NOCASE AND key."table" <> child.name COLLATE NOCASE`;
    return this.statement(text).get(table) !== undefined;
  }

  /** Makes the planner use the stored statistics, as after a restart. It would keep those of an ANALYZE that was undone. */
  reloadStatistics() {
    if (this.hasNewStatistics) this.connection.exec('PRAGMA writable_schema = RESET');
    this.hasNewStatistics = false;
  }

  /** Checks the structure of all virtual tables, at most once between checkpoints. That of FTS4 includes external content, so it is left out. */
  areVirtualTablesSound() {
    const text = `SELECT 1 FROM pragma_table_list AS list JOIN sqlite_schema USING (name), pragma_quick_check(list.name)
      WHERE list.type IN ('virtual', 'shadow') AND sql NOT LIKE '%USING%fts4%content%' AND quick_check <> 'ok'`;
    return (this.#isSound ||= this.statement(text).get() === undefined);
  }

  /** True if most pages are free, and the rest takes no longer to copy than a commit of the whole cache. */
  isSparse() {
    const freeBytes = this.#pragma('freelist_count') * this.#pragma('page_size');
    return freeBytes >= minFreeBytes && this.bytes() - freeBytes <= Math.min(freeBytes, cacheBytes);
  }

  /** Returns by how much the rows may still grow, on a disk with this much free space. @param {number} diskBytes */
  roomBytes(diskBytes) {
    // The main file has yet to grow by the pages that are only in the WAL or the cache.
    const owedBytes = Math.max(0, this.bytes() - fstatSync(this.file).size);
    // A deletion does not shrink the file, but new rows reuse its pages. They still pass through the WAL, so most of the reserve stays.
    const reusableBytes = Math.min(reserveBytes / 4, this.#pragma('freelist_count') * this.#pragma('page_size'));
    return diskBytes - owedBytes - reserveBytes + reusableBytes;
  }

  /** Copies the last commit into an empty file, without free pages. Unlike VACUUM, this keeps all rowids. @param {string} path */
  copyTo(path) {
    const reader = new Sqlite(this.path, { readonly: true });
    try {
      reader.prepare('VACUUM INTO ?').run(path);
    } finally {
      reader.close();
    }
  }

  begin() {
    if (!this.connection.inTransaction) this.connection.exec('BEGIN IMMEDIATE');
  }

  bytes() {
    return this.#pragma('page_count') * this.#pragma('page_size');
  }

  /** @param {Uint8Array} head */
  commit(head) {
    this.begin();
    this.statement('UPDATE quorate SET head = ?').run(head);
    this.connection.exec('COMMIT');
    [this.unsaved, this.redo, this.origin, this.#isSound] = [0, [], undefined, false];
  }

  /** Makes the last commit durable. Resolves with true if a reader keeps the WAL above its limit. */
  async flush() {
    await sync(`${this.path}-wal`, 'r+');
    const { pages, isWhole } = await backfill(this.path);
    const isLarge = pages * this.#pragma('page_size') > maxWalBytes;
    this.isWalFull = isLarge && isWhole && this.connection.inTransaction;
    return isLarge && !isWhole;
  }

  /** Makes the main file equal to the last commit, and keeps it so. @returns {Promise<import('@quorate/interface').CheckpointExport>} */
  async export() {
    if (!(await backfill(this.path)).isWhole) throw new Error('another program is still reading an older checkpoint');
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
    this.isPinned = true;
    const close = () => {
      pin.close();
      this.isPinned = false;
    };
    return { snapshot, close };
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

/** @param {Sqlite.Database} connection @param {string} text */
function describe(connection, text) {
  const words = wordsOf(text);
  const statement = /** @type {Sqlite.Statement<unknown[], any>} */ (connection.prepare(text)).safeIntegers();
  const verb = /\w+/u.exec(words)?.[0].toUpperCase();
  const writes = !statement.readonly && verb !== 'EXPLAIN';
  const hasStatistics = writes && (verb === 'ANALYZE' || /\bsqlite_stat\d/iu.test(words));
  return { statement, verb, writes, hasStatistics, drops: droppedTable(text), exact: exactParameters(words) };
}
