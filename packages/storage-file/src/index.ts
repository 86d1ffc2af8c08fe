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
export { defaultFileStorageOptions } from './options.ts';
export type { FileStorageOptions } from './options.ts';
export type { SyncLimits } from './io/sync-mode.ts';

// For simulators, benchmarks and offline tools.
export { createFileJournal } from './journal/file-journal.ts';
export type { JournalOwner } from './format/batch-format.ts';
export type { JournalContext } from './journal/segment.ts';
export { overlayDisk } from './node/overlay-disk.ts';
