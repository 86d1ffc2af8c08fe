import { textOf } from '@quorate/runtime/internal';
import { CommandError } from '@quorate/server/service';
import type { RecordEngine } from '@quorate/shards';

/** Loads the optional package, which a node in memory never needs. Rejects with `E_ENGINE` if it cannot run here. */
export async function loadRocksdb(): Promise<RecordEngine> {
  try {
    return (await import('@quorate/engine-rocksdb')).rocksdb();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'E_ENGINE') throw new CommandError(code, textOf(error as Error), 78);
    if (code !== 'ERR_MODULE_NOT_FOUND') throw error;
    throw new CommandError('E_ENGINE', 'the optional package for RocksDB is missing. Install @quorate/engine-rocksdb.', 78);
  }
}
