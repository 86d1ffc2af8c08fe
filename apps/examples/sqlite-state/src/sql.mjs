/** @import { Sql } from './state.d.mts' */
/** @import { Engine } from './engine.mjs' */
import { narrow } from './integers.mjs';
import { LargestRowid } from './rowids.mjs';

/**
 * What a function of the programmer is. A rebuild is a migration while foreign keys are off.
 * @typedef {{ kind: 'query' | 'command' | 'migration' | 'rebuild', edition: number, wallMs?: number }} Scope
 */

/** The errors that a statement has on every member alike. Any other code of SQLite is about this member's disk or memory. */
const repeatable = /^SQLITE_(?:CONSTRAINT|ERROR|MISMATCH|RANGE|TOOBIG|LOCKED|AUTH|ABORT$)/u;
const recipe = /^\s*PRAGMA\s+(?:foreign_keys\s*=\s*(?:ON|TRUE|1|(OFF|FALSE|0))|(foreign_key_check))[\s;]*$/iu;

/** Ends a function that must run while foreign keys are off. */
export class NeedsRebuild extends Error {}

/**
 * Runs a function that writes, and undoes its changes if it throws.
 * @template T @param {Engine} engine @param {Scope} scope @param {(sql: Sql) => T} handler
 */
export function atomically(engine, scope, handler) {
  const database = engine.usable();
  const control = (/** @type {string} */ text) => engine.guard(() => engine.usable().statement(text).run());
  engine.guard(() => database.begin());
  control('SAVEPOINT command');
  try {
    const result = withSql(engine, scope, handler);
    // A full-text index writes its changes at a savepoint. If that fails, the command can still be undone.
    attempt(engine, 'SAVEPOINT flush', () => database.statement('SAVEPOINT flush').run());
    return result;
  } catch (error) {
    control('ROLLBACK TO command');
    database.rowids.hasSequence = undefined;
    throw error;
  } finally {
    control('RELEASE command');
    engine.guard(() => database.reloadStatistics());
  }
}

/** Runs one of the programmer's functions. @template T @param {Engine} engine @param {Scope} scope @param {(sql: Sql) => T} handler */
export function withSql(engine, scope, handler) {
  let isOver = false;
  /** An error that fails the function even if that catches it. @type {Error | undefined} */
  let fatal;
  /** @param {'run' | 'all'} method @param {string} text @param {unknown[]} values @returns {any} */
  const call = (method, text, values) => {
    if (isOver) throw new Error('sql is valid only until its function returns.');
    if (fatal !== undefined) throw fatal;
    const database = engine.usable();
    const isExact = scope.edition > 1;
    const nothing = method === 'run' ? { changes: 0 } : [];
    return attempt(engine, text, () => {
      // The recipe for a rebuild has these statements. The engine runs them around the migration.
      const [isRecipe, off, check] = (scope.kind !== 'command' && scope.kind !== 'query' && recipe.exec(text)) || [];
      if (off !== undefined && scope.kind === 'migration') throw (fatal = new NeedsRebuild());
      if (isRecipe) return check === undefined ? nothing : database.statement('PRAGMA foreign_key_check')[method]();
      const { statement, verb, writes, drops, hasStatistics, exact } = database.checked(text, scope.edition);
      if (scope.kind === 'query' && writes) throw new Error(`A query must not write: ${text}`);
      if (isExact && scope.kind !== 'rebuild' && drops !== undefined && database.isReferenced(drops))
        throw (fatal = new NeedsRebuild(`Only a migration may drop a table that a foreign key refers to: ${text}`));
      // VACUUM cannot run in a transaction. It changes no row, so it can wait for the checkpoint.
      database.wantsVacuum ||= verb === 'VACUUM';
      if (verb === 'VACUUM') return nothing;
      database.hasNewStatistics ||= hasStatistics;
      database.wallMs = isExact ? scope.wallMs : undefined;
      // It is counted first, because a statement with OR FAIL keeps changes although it throws.
      if (writes) database.unsaved += 1;
      database.rowids.isEnforced = isExact;
      if (writes && isExact) database.rowids.prepare();
      if (verb === 'CREATE') database.rowids.hasSequence = undefined;
      let result;
      try {
        result = statement[method](...(isExact ? exact(values) : values));
        if (writes) database.unsaved += Math.max(1, Array.isArray(result) ? result.length : result.changes) - 1;
        if (writes && isExact) database.rowids.checkCounters();
      } catch (error) {
        throw error instanceof LargestRowid ? (fatal = error) : error;
      }
      return Array.isArray(result) ? narrow(result, isExact) : result;
    });
  };
  try {
    const result = handler({
      run: (text, ...values) => call('run', text, values).changes,
      get: (text, ...values) => call('all', text, values)[0],
      all: (text, ...values) => call('all', text, values),
    });
    if (result instanceof Promise) {
      // The error below reports the mistake, whose later effects must not end the process.
      result.catch(() => {});
      throw new Error('Commands, queries and migrations must be synchronous.');
    }
    if (fatal === undefined) return result;
  } catch (error) {
    throw fatal ?? error;
  } finally {
    isOver = true;
  }
  throw fatal;
}

/** Stops the member if a statement fails in a way that it need not on the others. @template T @param {Engine} engine @param {string} text @param {() => T} work */
function attempt(engine, text, work) {
  const database = engine.usable();
  const wasInTransaction = database.connection.inTransaction;
  try {
    return work();
  } catch (/** @type {any} */ error) {
    // An index that disagrees with its table is the program's mistake, and has the same code as one with a flipped bit.
    const isMistake = error.code === 'SQLITE_CORRUPT_VTAB' && engine.guard(() => database.areVirtualTablesSound());
    if (error.code?.startsWith('SQLITE_') && !repeatable.test(error.code) && !isMistake) engine.fail(error);
    if (wasInTransaction && !database.connection.inTransaction)
      engine.fail(new Error(`a statement has rolled back earlier commands. Fix it, then restart the member: ${text}`));
    if (isMistake)
      error.message += ". A virtual table disagrees with its content. For a full-text index, run its command 'rebuild'.";
    throw error;
  }
}
