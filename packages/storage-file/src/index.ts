/**
 * The durable storage of one member: its journal, snapshots and identity in files. All I/O goes through the `Disk` interface.
 *
 * @packageDocumentation
 */

// For users.
export { fileStorage } from './file-storage.ts';
export { fileSharedStorage } from './shared-journal/shared-storage.ts';
export { nodeDisk } from './node/node-disk.ts';
export type { NodeDiskOptions } from './node/node-disk.ts';
export type { FileStorageOptions } from './options.ts';
export type { SyncLimits } from './io/sync-mode.ts';
