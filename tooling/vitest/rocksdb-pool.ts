import { delimiter, dirname } from 'node:path';
import process from 'node:process';
import { ForksPoolWorker, type PoolRunnerInitializer } from 'vitest/node';
import { software } from '../interop/software.mjs';

class Worker extends ForksPoolWorker {
  // Vitest has no option for a worker's program. It forks `process.execPath`, and does so before `start` first yields.
  override async start(): Promise<void> {
    const own = process.execPath;
    process.execPath = await software.nodeForRocksdb();
    // Tests also start `node` through a shell.
    this.env['PATH'] = `${dirname(process.execPath)}${delimiter}${process.env['PATH']}`;
    const started = super.start();
    process.execPath = own;
    await started;
  }
}

/** Runs tests on a Node that the binding of RocksDB supports, whichever Node runs Vitest. */
export const rocksdbPool: PoolRunnerInitializer = { name: 'rocksdb', createPoolWorker: (options) => new Worker(options) };
