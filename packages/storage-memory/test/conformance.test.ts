import { plan } from '@quorate/conformance';
import { storageSuite } from '@quorate/conformance/storage';
import type { Storage } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { memoryStorage } from '../src/index.ts';
import { memoryManifest, openMemoryHarness } from './fixtures/memory-harness.ts';

describe.each(['inline', 'turn'] as const)('a storage in memory, sync %s', (sync) => {
  const cases = storageSuite(() => openMemoryHarness(memoryStorage, sync), { checksCaller: true });
  for (const { title, skipped, run } of plan(cases, memoryManifest)) test.skipIf(skipped)(title, run);
});

test('the suite fails a journal that overlooks a queued compaction', async () => {
  const cases = storageSuite(
    async () => {
      const harness = await openMemoryHarness(memoryStorage, 'turn');
      return { ...harness, storage: () => overlookingCompaction(harness.storage()) };
    },
    { checksCaller: true },
  );
  const found = plan(cases, memoryManifest).find(({ title }) => title.includes('below an earlier compaction'));
  await expect(found?.run()).rejects.toThrow('an entry below a queued compaction');
});

function overlookingCompaction(storage: Storage): Storage {
  const open = storage.open.bind(storage);
  storage.open = (expected, done) =>
    open(expected, (identity) => {
      const append = storage.journal.append.bind(storage.journal);
      storage.journal.append = (batch) => append({ ...batch, compactBelow: 1 });
      done(identity);
    });
  return storage;
}
