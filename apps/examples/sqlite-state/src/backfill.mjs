import { MessageChannel, Worker, parentPort, workerData } from 'node:worker_threads';
import Sqlite from 'better-sqlite3';

/** One thread serves all databases of the process, because a node may have hundreds. @type {Worker | undefined} */
let worker;

/**
 * Copies a database's committed pages from its WAL into its main file and syncs that, in a worker thread. SQLite calls this a checkpoint.
 * It resolves with the number of pages in the WAL. `isWhole` is false if a reader of an older state has kept some from being copied.
 * @param {string} path @returns {Promise<{ pages: number, isWhole: boolean }>}
 */
export function backfill(path) {
  worker ??= new Worker(new URL(import.meta.url), { workerData: import.meta.url, execArgv: [] });
  worker.unref();
  const { port1, port2 } = new MessageChannel();
  worker.postMessage({ path, port: port2 }, [port2]);
  return new Promise((resolve, reject) =>
    port1.once('message', ({ error, ...result }) => (error === undefined ? resolve(result) : reject(error))),
  );
}

if (workerData === import.meta.url)
  parentPort?.on('message', ({ path, port }) => {
    let connection;
    try {
      connection = new Sqlite(path, { fileMustExist: true }).exec('PRAGMA synchronous = NORMAL; PRAGMA fullfsync = ON');
      const [{ busy, log, checkpointed }] = /** @type {any} */ (connection.pragma('wal_checkpoint(PASSIVE)'));
      connection.close();
      port.postMessage({ pages: log, isWhole: busy === 0 && checkpointed === log });
    } catch (/** @type {any} */ { code, message }) {
      connection?.close();
      port.postMessage({ error: { code, message } });
    }
    port.close();
  });
