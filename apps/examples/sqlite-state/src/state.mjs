/** @import { Definition, Sql } from './state.d.mts' */
import { decodeText, durableStateMachine, encodeText } from '@quorate/interface';
import { cacheBytes } from './database.mjs';
import { Engine } from './engine.mjs';

/** The errors that a statement has on every member alike. Any other code of SQLite is about this member's disk or memory. */
const repeatable = /^SQLITE_(?:CONSTRAINT|ERROR|MISMATCH|RANGE|TOOBIG)/u;
const encode = (/** @type {unknown} */ value) => encodeText(JSON.stringify(value));
const decode = (/** @type {Uint8Array} */ bytes) => JSON.parse(decodeText(bytes) ?? '');

/** @type {typeof import('./state.d.mts').sqliteState} */
export function sqliteState({ name, migrations, commands, queries }, { directory }) {
  if (migrations.length === 0) throw new TypeError('sqliteState needs at least one migration, which creates the tables.');
  const engine = new Engine(directory, () => migrate(1));
  const migrate = (/** @type {number} */ version) => {
    const database = engine.usable();
    for (let done = database.statement('SELECT version FROM quorate').get().version; done < version; done++) {
      database.begin();
      withSql(engine, true, migrations[done]);
      database.statement('UPDATE quorate SET version = version + 1').run();
    }
  };
  return durableStateMachine({
    name,
    version: migrations.length,
    durable: engine,
    prepare(command) {
      handlerOf(commands, command);
      return command;
    },
    apply(command, stamp, out) {
      // The leader knows this type. A member that does not must stop here, because skipping the command would diverge.
      const handler = handlerOf(commands, command);
      const database = engine.usable();
      const control = (/** @type {string} */ text) => engine.guard(() => database.statement(text).run());
      engine.guard(() => database.begin());
      control('SAVEPOINT command');
      const reply = replyOf(engine, true, (sql) => handler(sql, stamp));
      if (reply.isError) control('ROLLBACK TO command');
      control('RELEASE command');
      database.unsaved += command.length >> 12;
      out.reply(reply.bytes);
    },
    query: (request) => replyOf(engine, false, handlerOf(queries, request)).bytes,
    restore: () => engine.restore(),
    versionActivated: migrate,
    memoryUse: () => ({ heapBytes: 0, totalBytes: cacheBytes }),
  });
}

/** @type {typeof import('./state.d.mts').sqliteClient} */
export function sqliteClient(_definition, target) {
  const resultOf = (/** @type {Uint8Array} */ bytes) => {
    const { result, error } = decode(bytes);
    if (error !== undefined) throw Object.assign(new Error(error.message), { code: error.code });
    return result;
  };
  return {
    execute: async (type, input, options) => resultOf(await target.execute(encode({ type, input }), options)),
    read: async (type, input, options) => resultOf(await target.read(encode({ type, input }), options)),
  };
}

/** @param {Definition['commands']} handlers @param {Uint8Array} request @returns {(sql: Sql, stamp?: any) => unknown} */
function handlerOf(handlers, request) {
  const { type, input } = decode(request);
  if (!Object.hasOwn(handlers, type)) throw new Error(`unknown type ${JSON.stringify(type)}`);
  return (sql, stamp) => handlers[type](sql, /** @type {never} */ (input), stamp);
}

/** @param {Engine} engine @param {boolean} mayWrite @param {(sql: Sql) => unknown} handler */
function replyOf(engine, mayWrite, handler) {
  try {
    return { bytes: encode({ result: withSql(engine, mayWrite, handler) }), isError: false };
  } catch (/** @type {any} */ error) {
    return { bytes: encode({ error: { code: error?.code, message: String(error?.message ?? error) } }), isError: true };
  } finally {
    // A failure of the engine is no reply, even if the handler has caught it.
    engine.usable();
  }
}

/** Runs one of the programmer's functions. @param {Engine} engine @param {boolean} mayWrite @param {(sql: Sql) => unknown} handler */
function withSql(engine, mayWrite, handler) {
  let isOver = false;
  /** @param {'run' | 'all'} method @param {string} text @param {unknown[]} values @returns {any} */
  const call = (method, text, values) => {
    if (isOver) throw new Error('sql is valid only until its function returns.');
    const database = engine.usable();
    const wasInTransaction = database.connection.inTransaction;
    try {
      const statement = database.statement(text, false);
      if (!mayWrite && !statement.readonly) throw new Error(`A query must not write: ${text}`);
      const result = statement[method](...values);
      if (!statement.readonly) database.unsaved += Math.max(1, Array.isArray(result) ? result.length : result.changes);
      return result;
    } catch (/** @type {any} */ error) {
      if (error.code?.startsWith('SQLITE_') && !repeatable.test(error.code)) engine.fail(error);
      if (wasInTransaction && !database.connection.inTransaction)
        engine.fail(new Error(`a statement has rolled back earlier commands. Fix it, then restart the member: ${text}`));
      throw error;
    }
  };
  try {
    const result = handler({
      run: (text, ...values) => call('run', text, values).changes,
      get: (text, ...values) => call('all', text, values)[0],
      all: (text, ...values) => call('all', text, values),
    });
    if (!(result instanceof Promise)) return result;
    // The error below reports the mistake, whose later effects must not end the process.
    result.catch(() => {});
    throw new Error('Commands, queries and migrations must be synchronous.');
  } finally {
    isOver = true;
  }
}
