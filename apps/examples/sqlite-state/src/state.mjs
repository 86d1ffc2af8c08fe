/** @import { Stamp } from '@quorate/interface' */
/** @import { Definition, Sql } from './state.d.mts' */
import { inspect } from 'node:util';
import { decodeText, durableStateMachine, encodeText } from '@quorate/interface';
import { cacheBytes } from './database.mjs';
import { Engine } from './engine.mjs';
import { migrate, undoRebuild } from './migrations.mjs';
import { newestEdition, rebuiltEdition, unconfirmedEdition } from './rules.mjs';
import { atomically, withSql } from './sql.mjs';

const encode = (/** @type {unknown} */ value) => encodeText(JSON.stringify(value));
const decode = (/** @type {Uint8Array} */ bytes) => JSON.parse(decodeText(bytes) ?? '');

/** @type {typeof import('./state.d.mts').sqliteState} */
export function sqliteState({ name, migrations, commands, queries }, { directory }) {
  if (migrations.length === 0) throw new TypeError('sqliteState needs at least one migration, which creates the tables.');
  const engine = new Engine(directory, () => migrate(engine, migrations, 1));
  /** @param {Uint8Array} command @param {Stamp} stamp */
  const run = (command, stamp) => {
    // Only a replica sets a version, so a command without one comes from no leader.
    const { type, call, input, edition = stamp.version === undefined ? newestEdition : undefined } = decode(command);
    // The leader knows this type. A member that does not must stop here, because skipping the command would diverge.
    const handler = handlerOf(commands, { type: edition === rebuiltEdition ? call : type, input });
    if (edition === undefined) undoRebuild(engine, migrations);
    const database = engine.usable();
    const { unsaved } = database;
    database.origin = undefined;
    // The leader has a release without editions, so this member must not choose a newer one before the next migration.
    if (edition === undefined && database.edition > 1) engine.guard(() => database.record(database.version, 1));
    if (database.edition === unconfirmedEdition) engine.guard(() => database.record(database.version, rebuiltEdition));
    const scope = {
      kind: /** @type {const} */ ('command'),
      edition: edition > 1 ? newestEdition : 1,
      wallMs: stamp.wallMs,
    };
    const reply = replyOf(engine, () => atomically(engine, scope, encoding(handler, stamp)));
    if (database.version < migrations.length && database.unsaved > unsaved)
      database.redo.push(run.bind(undefined, Uint8Array.from(command), { ...stamp }));
    database.unsaved += command.length >> 12;
    return reply;
  };
  return durableStateMachine({
    name,
    version: migrations.length,
    durable: engine,
    prepare(command) {
      const { type } = decode(command);
      handlerOf(commands, { type });
      const edition = Math.min(engine.database?.edition ?? 1, rebuiltEdition);
      const fields = edition === rebuiltEdition ? { edition, call: type, type: 'upgrade quorate-state-sqlite' } : { edition };
      // Of two equal keys the last one counts, so a client cannot choose these.
      return Buffer.concat([command.subarray(0, command.lastIndexOf(0x7d)), encodeText(`,${JSON.stringify(fields).slice(1)}`)]);
    },
    apply: (command, stamp, out) => out.reply(run(command, stamp)),
    query(request) {
      const handler = handlerOf(queries, decode(request));
      return replyOf(engine, () => withSql(engine, { kind: 'query', edition: newestEdition }, encoding(handler)));
    },
    restore: () => engine.restore(),
    versionActivated: (version) => migrate(engine, migrations, version),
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

/** @param {Definition['commands']} handlers @param {{ type: string, input?: unknown }} request @returns {(sql: Sql, stamp?: any) => unknown} */
function handlerOf(handlers, { type, input }) {
  if (!Object.hasOwn(handlers, type)) throw new Error(`unknown type ${JSON.stringify(type)}`);
  return (sql, stamp) => handlers[type](sql, /** @type {never} */ (input), stamp);
}

/** A result that has no JSON fails its command, so it is encoded within that. @param {(sql: Sql, stamp?: Stamp) => unknown} handler @param {Stamp} [stamp] */
function encoding(handler, stamp) {
  return (/** @type {Sql} */ sql) => {
    const result = handler(sql, stamp);
    try {
      return result instanceof Promise ? result : encode({ result });
    } catch (error) {
      if (!String(error).includes('BigInt')) throw error;
      throw new RangeError('A result has a BigInt, such as an integer above 2^53, which JSON lacks. Return it as text.', {
        cause: error,
      });
    }
  };
}

/** @param {Engine} engine @param {() => unknown} work */
function replyOf(engine, work) {
  try {
    return /** @type {Uint8Array} */ (work());
  } catch (/** @type {any} */ error) {
    try {
      return encode({ error: { code: error?.code, message: String(error?.message ?? error) } });
    } catch {
      // A handler may throw anything, and an exception here would stop every member.
      return encode({ error: { message: inspect(error?.message ?? error) } });
    }
  } finally {
    // A failure of the engine is no reply, even if the handler has caught it.
    engine.usable();
  }
}
