import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { removeWhenFree } from '../held-files.mjs';
import { withLock } from '../with-lock.mjs';

test('the lock of a dead process is taken over, and nothing is left behind', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-lock-'));
  const lock = join(folder, 'lock');
  writeFileSync(lock, String(spawnSync(process.execPath, ['--version']).pid));
  expect(await withLock(lock, () => Promise.resolve(readdirSync(folder)))).toEqual(['lock']);
  expect(readdirSync(folder)).toEqual([]);
  for (const path of [lock, folder]) removeWhenFree(path);
  expect(existsSync(folder)).toBe(false);
});
