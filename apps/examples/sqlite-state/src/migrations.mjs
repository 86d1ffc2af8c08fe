/** @import { Definition, Sql } from './state.d.mts' */
/** @import { Engine } from './engine.mjs' */
import { newestEdition, unconfirmedEdition } from './rules.mjs';
import { atomically, NeedsRebuild } from './sql.mjs';

/** Runs the migrations up to a version. @param {Engine} engine @param {Definition['migrations']} migrations @param {number} version */
export function migrate(engine, migrations, version) {
  for (let next = engine.usable().version + 1; next <= version; next++)
    try {
      inPlaceOrRebuild(engine, migrations[next - 1], next);
    } catch (/** @type {any} */ error) {
      // Whatever the code of SQLite says, every member has this error, so none must be taken for damaged.
      throw engine.failure === undefined
        ? new Error(`migration ${next} has failed: ${error?.message ?? error}`, { cause: error })
        : error;
    }
}

/**
 * Repeats the last migrations with foreign keys on, if a rebuild is followed by a command of a release that had none. That release has
 * run the actions of the foreign keys, and its later commands rest on the result.
 * @param {Engine} engine @param {Definition['migrations']} migrations
 */
export function undoRebuild(engine, migrations) {
  const rebuilt = engine.usable();
  const { origin, version } = rebuilt;
  if (origin === undefined && rebuilt.edition === unconfirmedEdition)
    throw new Error(
      'the leader has run the cascades of a rebuild with an older quorate-state-sqlite, and this member has stored the rebuild without them. Its database file has the rows that the others have lost: copy the file, then replace this member',
    );
  if (origin === undefined) return;
  const pending = migrations.slice(origin.version, version);
  engine.database = origin;
  try {
    inPlace(engine, (sql) => pending.map((migration) => migration(sql)), version, 1);
  } catch {
    // That release has stopped at this migration, and had proposed the command before.
    engine.usable();
    engine.database = rebuilt;
  }
}

/**
 * Most migrations need no copy of the database, and some rely on the actions of foreign keys. So those stay on until they are in the way.
 * @param {Engine} engine @param {(sql: Sql) => unknown} migration @param {number} version
 */
function inPlaceOrRebuild(engine, migration, version) {
  try {
    inPlace(engine, migration, version, newestEdition);
  } catch (/** @type {any} */ error) {
    if (!(error instanceof NeedsRebuild) && !/^FOREIGN KEY constraint|a REFERENCES column/u.test(error?.message)) throw error;
    rebuild(engine, migration, version);
  }
}

/** @param {Engine} engine @param {(sql: Sql) => unknown} migration @param {number} version @param {number} edition */
function inPlace(engine, migration, version, edition) {
  const database = engine.usable();
  atomically(engine, { kind: 'migration', edition }, migration);
  engine.guard(() => database.record(version, edition > 1 ? Math.max(edition, database.edition) : 1));
  database.redo.push(() => inPlace(engine, migration, version, edition));
}

/**
 * Follows https://sqlite.org/lang_altertable.html#otheralter. Foreign keys can be turned off only between transactions, and the stored
 * file may commit only with a head. So this works on a copy, which the next checkpoint makes the stored state.
 * @param {Engine} engine @param {(sql: Sql) => unknown} migration @param {number} version
 */
function rebuild(engine, migration, version) {
  const before = engine.usable();
  const copy = engine.fork();
  const control = (/** @type {string} */ text) => engine.guard(() => copy.connection.exec(text));
  try {
    for (const step of before.redo) step();
    control(`${copy.connection.inTransaction ? 'COMMIT;' : ''} PRAGMA foreign_keys = OFF`);
    atomically(engine, { kind: 'rebuild', edition: newestEdition }, (sql) => {
      const result = migration(sql);
      /** @type {{ table: string, parent: string, rowid: number | null } | undefined} */
      const row = sql.get('SELECT * FROM pragma_foreign_key_check LIMIT 1');
      if (row === undefined) return result;
      const advice = 'Let the migration keep that row, or change or delete the rows that refer to it. No data was changed';
      throw new Error(`a row of ${row.table} (rowid ${row.rowid}) refers to a missing row of ${row.parent}. ${advice}`);
    });
    engine.guard(() => copy.record(version, unconfirmedEdition));
    control('COMMIT; PRAGMA foreign_keys = ON');
  } catch (error) {
    engine.database = before;
    throw error;
  }
  [copy.redo, copy.origin, copy.wantsVacuum] = [[], before.origin ?? before, before.wantsVacuum || copy.wantsVacuum];
}
