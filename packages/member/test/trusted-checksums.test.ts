import { memoryStorage } from '@quorate/storage-memory';
import { expect, test } from 'vitest';
import { Cluster } from './fixtures/cluster.ts';

test('a member spares its journal a second pass over the payloads', async () => {
  const storage = memoryStorage();
  await new Cluster({}, ['a']).open('a', { storage });
  expect(storage.journal.trustsChecksums).toBe(true);
});
