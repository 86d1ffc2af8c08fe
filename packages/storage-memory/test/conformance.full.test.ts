import { plan } from '@quorate/conformance';
import { sharedStorageSuite } from '@quorate/conformance/storage';
import { describe, test } from 'vitest';
import { memorySharedStorage } from '../src/index.ts';
import { memoryManifest, openMemoryHarness } from './fixtures/memory-harness.ts';

describe.each(['inline', 'turn'] as const)('a shared storage in memory, sync %s', (sync) => {
  const cases = sharedStorageSuite(() => openMemoryHarness(memorySharedStorage, sync));
  for (const { title, skipped, run } of plan(cases, memoryManifest)) test.skipIf(skipped)(title, run);
});
