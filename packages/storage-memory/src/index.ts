/**
 * The storage of a member in memory: for tests, for benchmarks without a disk, and for the browser.
 *
 * @packageDocumentation
 */

// For users.
export { memoryStorage } from './memory-storage.ts';
export { memorySharedStorage } from './memory-shared-storage.ts';
export type { MemoryStorageOptions } from './memory-storage.ts';

// For tests that restart or crash a member.
export { memoryMedium } from './memory-medium.ts';
export type { MemoryMedium } from './memory-medium.ts';
export type { MemorySync } from './memory-journal.ts';
