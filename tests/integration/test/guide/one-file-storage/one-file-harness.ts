import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Manifest } from '@quorate/conformance';
import type { StorageCapability, StorageHarness } from '@quorate/conformance/storage';
import type { Storage } from '@quorate/interface';
import { oneFileStorage } from './one-file-storage.ts';

export const oneFileManifest: Manifest<StorageCapability> = { keepsPartials: true };

/** A crash leaves the open files of the old owner behind. The next process starts with a copy of the directory, as after a kill. */
export async function openOneFileHarness(): Promise<StorageHarness> {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'one-file-'));
  let restarts = 0;
  let directory = path.join(root, '0');
  const storages: Storage[] = [];
  return {
    storage() {
      const storage = oneFileStorage(directory);
      storages.push(storage);
      return storage;
    },
    async crash() {
      const left = directory;
      directory = path.join(root, `${++restarts}`);
      const isKept = (from: string): boolean => path.basename(from) !== 'lock';
      if (fs.existsSync(left)) fs.cpSync(left, directory, { recursive: true, filter: isKept });
    },
    // All operations finish within their calls, so that there is nothing to wait for.
    step: async () => undefined,
    async until(condition, what) {
      if (!condition()) throw new Error(`timed out waiting until ${what}`);
    },
    async close() {
      // Windows may not remove a folder with open files.
      for (const storage of storages) await new Promise((resolve) => storage.close(resolve));
      fs.rmSync(root, { recursive: true, force: true });
    },
  };
}
