/**
 * The conformance suite for storages.
 *
 * @packageDocumentation
 */

// Run the suite against a storage.
export type { SharedStorageHarness, StorageCapability, StorageHarness } from './storage-harness.ts';
export { sharedStorageSuite } from './shared-storage-suite.ts';
export { storageSuite } from './storage-suite.ts';
