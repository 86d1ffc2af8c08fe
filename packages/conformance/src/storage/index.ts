/**
 * The conformance suite for storages.
 *
 * @packageDocumentation
 */

// Run the suite against a storage.
export type { SharedStorageHarness, StorageCapability, StorageHarness } from './storage-harness.ts';
export { sharedStorageSuite } from './shared-storage-suite.ts';
export { storageSuite } from './storage-suite.ts';

// Sample data and a reference model of a journal, for further tests of your storage.
export { emptyJournalModel, matchesJournal, randomBatch } from './journal-model.ts';
export type { JournalModel } from './journal-model.ts';
export { roundOf, sampleEntries, sampleIdentity, sampleMeta, textsOf } from './samples.ts';
