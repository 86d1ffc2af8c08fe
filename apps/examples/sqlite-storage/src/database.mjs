/** @import { Failure } from '@quorate/interface' */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { crc32 } from 'node:zlib';
import { failure, lostData } from '@quorate/interface';
import Sqlite from 'better-sqlite3';

const schema = `
  CREATE TABLE IF NOT EXISTS records (name TEXT PRIMARY KEY, checksum INTEGER, bytes BLOB);
  CREATE TABLE IF NOT EXISTS entries (position INTEGER PRIMARY KEY, round INTEGER, owner INTEGER, kind TEXT, checksum INTEGER, bytes BLOB);
  CREATE TABLE IF NOT EXISTS chunks (snapshot TEXT, start INTEGER, checksum INTEGER, bytes BLOB, PRIMARY KEY (snapshot, start));`;

/** The SQLite database of one member. It connects on first use. */
export class Database {
  /** @type {Sqlite.Database | undefined} */
  #connection;
  /** @type {Map<string, Sqlite.Statement<unknown[], any>>} */
  #statements = new Map();

  /** @param {string} directory */
  constructor(directory) {
    this.directory = directory;
    this.path = join(directory, 'member.db');
  }

  /** Returns the prepared statement for a text. @param {string} text */
  sql(text) {
    const statement = this.#statements.get(text) ?? this.#connect().prepare(text);
    this.#statements.set(text, statement);
    return statement;
  }

  /** Reads a named record, or returns undefined. @param {string} name @returns {any} */
  get(name) {
    const row = this.sql('SELECT * FROM records WHERE name = ?').get(name);
    return row && deserialize(this.verified(row, `the record "${name}"`));
  }

  /** Replaces a named record. @param {string} name @param {unknown} value */
  set(name, value) {
    const bytes = serialize(value);
    this.sql('REPLACE INTO records VALUES (?, ?, ?)').run(name, crc32(bytes), bytes);
  }

  /**
   * Returns the bytes of a row, or throws if they are corrupt. SQLite keeps no checksums of its own.
   * @param {{ checksum: number, bytes: Buffer }} row @param {string} what
   */
  verified({ checksum, bytes }, what) {
    if (crc32(bytes) !== checksum) throw new Sqlite.SqliteError(`${what} does not match its checksum`, 'SQLITE_CORRUPT');
    // Not a Buffer, whose `slice` shares the bytes that a caller means to copy.
    return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /**
   * Runs `work` in a transaction, which is durable when this returns. The contract has no exceptions, so an error becomes a Failure.
   * @template T @param {() => T} work @returns {T | Failure}
   */
  transaction(work) {
    try {
      return this.#connect().transaction(work)();
    } catch (error) {
      return this.#failureOf(error);
    }
  }

  /**
   * Takes the directory's lock: a transaction on a second, empty database, so that tools can still read the first. The operating system
   * releases it when the process dies.
   */
  lock() {
    let holder;
    try {
      createDirectory(this.directory);
      holder = new Sqlite(join(this.directory, 'lock.db'), { timeout: 0 });
      return holder.exec('BEGIN EXCLUSIVE');
    } catch (error) {
      holder?.close();
      return this.#failureOf(error);
    }
  }

  close() {
    this.#connection?.close();
    this.#connection = undefined;
    this.#statements.clear();
  }

  #connect() {
    if (this.#connection !== undefined) return this.#connection;
    createDirectory(this.directory);
    this.#connection = new Sqlite(this.path);
    // In WAL mode, better-sqlite3 does not sync a commit unless told to. On macOS, only fullfsync reaches the disk.
    this.#connection.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON');
    return this.#connection.exec(schema);
  }

  /** @param {any} error */
  #failureOf({ code, message }) {
    const what = `${this.path}: ${message}`;
    if (code === 'SQLITE_BUSY') return failure('E_DATA_LOCKED', `${what}. Stop the other program that uses it.`, 78);
    if (code === 'SQLITE_FULL') return failure('E_DISK_FULL', `${what}. Free some space, then restart the member.`, 74);
    if (/^SQLITE_(?:CORRUPT|NOTADB)/u.test(code)) return lostData('E_DATA_DAMAGED', `${what}.`);
    return failure('E_DISK_IO', `${what}. Remove the cause, then restart the member.`, 74);
  }
}

/** Creates a directory that survives a power failure: SQLite syncs the directory of its files, but not the ones above. @param {string} path */
function createDirectory(path) {
  if (existsSync(path)) return;
  createDirectory(dirname(path));
  mkdirSync(path, { recursive: true, mode: 0o700 });
  if (process.platform === 'win32') return;
  const parent = openSync(dirname(path), 'r');
  try {
    fsyncSync(parent);
  } finally {
    closeSync(parent);
  }
}
