import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { plan } from '@quorate/conformance';
import { storageSuite, type StorageHarness } from '@quorate/conformance/storage';
import type { Storage } from '@quorate/interface';
import { test } from 'vitest';
import { sqliteStorage } from '../../sqlite-storage/src/storage.mjs';

function openHarness(): Promise<StorageHarness> {
  const root = mkdtempSync(join(tmpdir(), 'quorate-sqlite-'));
  const created: Storage[] = [];
  let directory = join(root, 'data');
  let crashes = 0;
  return Promise.resolve({
    storage() {
      const storage = sqliteStorage({ directory });
      created.push(storage);
      return storage;
    },
    // A killed process leaves its files as they are, and holds no lock. So does a copy.
    async crash() {
      const before = directory;
      directory = join(root, `after-crash-${++crashes}`);
      if (existsSync(before)) cpSync(before, directory, { recursive: true });
    },
    // Every call completes before it returns, so there is nothing to wait for.
    step: async () => {},
    async until(condition, what) {
      if (!condition()) throw new Error(`expected that ${what}`);
    },
    async close() {
      for (const storage of created) storage.close(() => {});
      rmSync(root, { recursive: true });
    },
  });
}

const manifest = {
  identity: true,
  clusterChange: true,
  protocolChange: true,
  lives: true,
  machineName: true,
  quorumSizes: true,
  history: true,
  keepsPartials: true,
} as const;
for (const { title, skipped, run } of plan(storageSuite(openHarness), manifest)) test.skipIf(skipped)(title, run);
