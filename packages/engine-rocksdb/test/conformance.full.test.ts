import { cpSync, statSync, truncateSync } from 'node:fs';
import { basename, join } from 'node:path';
import { nodeHost } from '@quorate/host/node';
import { DurablePartition, RecordStore } from '@quorate/shards/internal';
import { expect, test, vi } from 'vitest';
import { partitionCalls, texts } from '../../../tests/support/partition-subject.ts';
import { durableSuite } from '../../conformance/src/durable/index.ts';
import { plan } from '../../conformance/src/index.ts';
import { filesIn, scratch } from './scratch.ts';
import { watchedDatabase } from './watched-database.ts';

function harnessOf(directory: string, skipsSyncs: boolean) {
  const { database, native } = watchedDatabase(directory);
  const sizesOfLogs = () => new Map(filesIn(directory, /^\d+\.log$/u).map((path) => [basename(path), statSync(path).size]));
  const state = { directory, synced: sizesOfLogs() };
  const syncWal = native.syncWal.bind(native);
  native.syncWal = async () => {
    if (skipsSyncs) return;
    const sizes = sizesOfLogs();
    await syncWal();
    state.synced = sizes;
  };
  const store = new RecordStore(database, nodeHost(), 4096);
  return {
    state,
    create: () => new DurablePartition(texts, true, store),
    until: (condition: () => boolean, what: string) =>
      vi.waitFor(() => expect(condition(), what).toBe(true), { interval: 1, timeout: 30_000 }),
    close: () => new Promise<void>((resolve) => store.close(() => resolve())),
  };
}

/** A crash cuts the write-ahead log after its last sync. So little is written that RocksDB flushes nothing meanwhile. */
function casesOf(skipsSyncs: boolean) {
  return durableSuite({
    ...partitionCalls,
    open: async () => harnessOf(scratch(), skipsSyncs),
    crash({ state }) {
      const copy = scratch();
      cpSync(state.directory, copy, { recursive: true });
      for (const [name, bytes] of state.synced) truncateSync(join(copy, name), bytes);
      return harnessOf(copy, skipsSyncs);
    },
  });
}

const manifest = { keys: true, pressure: true, unknownData: 'no other program knows the keys of a partition' } as const;
test.each(plan(casesOf(false), manifest).filter(({ skipped }) => !skipped))('$title', { timeout: 120_000 }, ({ run }) => run());

test('the suite fails a database that does not sync its log', async () => {
  const found = casesOf(true).find(({ name }) => name.startsWith('has a checkpoint after a crash'));
  await expect(found?.run()).rejects.toThrow('open returns the head of the last checkpoint');
});
