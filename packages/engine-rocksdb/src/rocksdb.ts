import { existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { failure, resolveOptions } from '@quorate/interface';
import type { GivenOptions, Failure } from '@quorate/interface';
import type { RecordEngine } from '@quorate/shards';
import type { EngineDatabase, EngineRequest } from '@quorate/shards/internal';
import { loadBinding } from './binding.ts';
import type { Binding } from './binding.ts';
import { checkRecordTypes } from './check-record-types.ts';
import { makeDurably, retryWhileHeld, syncDirectory } from './directories.ts';
import { failureOf } from './failure-of.ts';
import { RocksDatabase } from './rocks-database.ts';

/** The options of {@link rocksdb}. */
export interface RocksdbOptions {
  /**
   * The directory for the database, which no other node may use. A relative path is resolved at once. Default: `engine` in the node's data
   * directory.
   */
  readonly directory?: string | undefined;
  /** The size of the block cache. All nodes of a process share one, and the last to open sets its size. Default 32 MiB, at least 1 MiB. */
  readonly cacheBytes?: number;
}

const table = {
  of: 'rocksdb',
  rules: {
    directory: { words: 'a path', accepts: (value: unknown) => typeof value === 'string' && value !== '' },
    cacheBytes: { wholeFrom: 1024 * 1024 },
  },
  defaults: { directory: undefined, cacheBytes: 32 * 1024 * 1024 },
};
/** A database's folder is named after its owner, so a foreign one is recognised without being opened. */
const prefix = 'node-';

/**
 * Returns the engine that keeps a node's records in RocksDB, for the option `engine`. It opens nothing yet. Throws `E_ENGINE` unless Node is
 * 22.18 or 24 and later and `@harperfast/rocksdb-js` is installed, and `E_USAGE` for invalid options.
 *
 * @example
 * ```ts
 * const node = await openNode({ name: 'n1', members: { n1: 'tcp://127.0.0.1:7001' }, records, engine: rocksdb() });
 * ```
 */
export function rocksdb(options: GivenOptions<RocksdbOptions> = {}): RecordEngine {
  const { directory, cacheBytes } = resolveOptions<RocksdbOptions>(table, options);
  const binding = loadBinding();
  return {
    name: 'rocksdb',
    directory: directory === undefined ? undefined : resolve(directory),
    open(request) {
      binding.RocksDatabase.config({ blockCacheSize: cacheBytes });
      return open(binding, request);
    },
    setAside,
  };
}

function open(binding: Binding, request: EngineRequest): EngineDatabase | Failure {
  const { directory, owner, mode } = request;
  const own = `${prefix}${encodeURIComponent(owner)}`;
  const path = resolve(directory, own);
  try {
    const foreign = mode === 'read' ? undefined : databasesIn(directory).find((name) => name !== own);
    if (foreign !== undefined) {
      const text = `${join(directory, foreign)} is the database of another node, or of an earlier data directory. Move it away, or use another directory; it was not changed.`;
      return failure('E_MEMBER_ID', text, 78);
    }
    // A volume that is not mounted looks the same, so self-repair needs its opt-in.
    if (mode !== 'create' && (!existsSync(path) || readdirSync(path).length === 0)) {
      const text = `the database ${path} does not exist, although this node has used it. Check its path, and that its volume is mounted. If it is lost, replace the node.`;
      return failure('E_DATA_OLD', text, 65);
    }
    // RocksDB would create an empty database, and delete the files that it does not know.
    if (mode !== 'create' && !existsSync(join(path, 'CURRENT'))) throw new Error('its file CURRENT does not exist');
    if (mode === 'create') makeDurably(path);
    checkRecordTypes(path);
    return new RocksDatabase(binding, path, request);
  } catch (error) {
    return failureOf(path, error);
  }
}

function setAside(directory: string, keepsEarlier = false): Failure | undefined {
  const [first, second] = [join(directory, 'damaged'), join(directory, 'damaged-again')];
  const target = keepsEarlier && existsSync(first) ? second : first;
  try {
    for (const name of databasesIn(directory)) {
      for (const path of [second, target]) retryWhileHeld(() => rmSync(path, { recursive: true, force: true }));
      retryWhileHeld(() => renameSync(join(directory, name), target));
      syncDirectory(directory);
    }
    return undefined;
  } catch (error) {
    return failureOf(directory, error);
  }
}

function databasesIn(directory: string): string[] {
  return existsSync(directory) ? readdirSync(directory).filter((name) => name.startsWith(prefix)) : [];
}
