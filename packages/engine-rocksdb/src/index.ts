/**
 * Keeps the records of a node's partitions in RocksDB, so that they may be larger than its memory.
 *
 * @packageDocumentation
 */

export { rocksdb } from './rocksdb.ts';
export type { RocksdbOptions } from './rocksdb.ts';
