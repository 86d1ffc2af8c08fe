/** @import { Database } from './database.mjs' */
import { wordsOf } from './rules.mjs';

const largest = '9223372036854775807';
const quoted = (/** @type {string} */ name, mark = '"') => mark + name.replaceAll(mark, mark + mark) + mark;

/**
 * Keeps the largest rowid out of tables with AUTOINCREMENT. SQLite reports the next insert there as a full disk, which a member cannot tell
 * from a real one, and may end the transaction. That insert can be part of the same statement, so temporary triggers check each row.
 */
export class RowidGuard {
  /** False under the rules of edition 1, which accept that rowid. */
  isEnforced = false;
  /** Undefined if the schema may have changed. @type {boolean | undefined} */
  hasSequence;
  #triggers = 0;

  /** @param {Database} database */
  constructor(database) {
    this.database = database;
    database.connection.function('quorate_largest_rowid', (table) => {
      if (this.isEnforced) throw new LargestRowid(String(table));
    });
  }

  /** Gives each table with AUTOINCREMENT its triggers, and returns true if the database has had such a table. */
  prepare() {
    if (this.hasSequence !== undefined) return this.hasSequence;
    const { database } = this;
    const unguarded = `SELECT name, sql FROM sqlite_schema WHERE type = 'table' AND sql LIKE '%AUTOINCREMENT%'
      AND name NOT IN (SELECT tbl_name FROM sqlite_temp_schema)`;
    for (const { name, sql } of database.statement(unguarded).all())
      if (/^CREATE TABLE\b[^]*\bAUTOINCREMENT\b/iu.test(wordsOf(sql)))
        for (const event of ['INSERT', 'UPDATE'])
          database.connection.exec(`CREATE TEMP TRIGGER quorate_rowid_${++this.#triggers} AFTER ${event} ON main.${quoted(name)}
            WHEN NEW._rowid_ = ${largest} BEGIN SELECT quorate_largest_rowid(${quoted(name, "'")}); END`);
    return (this.hasSequence =
      database.statement("SELECT 1 FROM sqlite_schema WHERE name = 'sqlite_sequence'").get() !== undefined);
  }

  /** Throws if the counter of a table has no rowid left. A statement can set the counter directly, and no trigger can watch that. */
  checkCounters() {
    const table =
      this.prepare() && this.database.statement(`SELECT name FROM sqlite_sequence WHERE seq = ${largest}`).get()?.name;
    if (typeof table === 'string') throw new LargestRowid(table);
  }
}

/** Fails a command even if the command catches it. */
export class LargestRowid extends RangeError {
  /** @param {string} table */
  constructor(table) {
    super(
      `The largest rowid would make every later insert into ${table} fail. Keep its rowids and sqlite_sequence below 2^63 - 1.`,
    );
  }
}
