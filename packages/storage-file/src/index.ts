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

// For programs that keep files of their own beside a member's.
export { removeTemporary, retryWhileHeld } from './node/held-files.ts';
export { ignoreFile } from './identity/make-directory.ts';
export { absolutePath, workingDirectory } from './node/absolute-path.ts';
export { overlayDisk } from './node/overlay-disk.ts';
