import { plan } from '@quorate/conformance';
import { sharedStorageSuite } from '@quorate/conformance/storage';
import { describe, test } from 'vitest';
import { memorySharedStorage } from '../src/index.ts';
import { memoryManifest, openMemoryHarness } from './fixtures/memory-harness.ts';

describe.each(['inline', 'turn'] as const)('a shared storage in memory, sync %s', (sync) => {
  const all = sharedStorageSuite(() => openMemoryHarness(memorySharedStorage, sync), { checksCaller: true });
  // The cases for a single replica run in one mode, the one in which a crash can come before a sync.
  const cases = sync === 'turn' ? all : all.filter(({ name }) => !name.includes('replica: '));
  for (const { title, skipped, run } of plan(cases, memoryManifest)) test.skipIf(skipped)(title, run);
});
