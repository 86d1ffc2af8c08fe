import { accessSync, constants, mkdtempSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import process from 'node:process';

/**
 * Vitest's global setup: gives the quick tests a temporary folder in memory, if the system has one with room in which programs may run.
 * On a busy disk a sync takes seconds, and members then rightly refuse calls. The other tiers keep the real disk.
 */
export function setup(): void {
  try {
    const { bavail, bsize } = statfsSync('/dev/shm');
    if (bavail * bsize < 2 ** 31) return;
    const folder = mkdtempSync('/dev/shm/q');
    // Vitest runs no teardown after a signal.
    process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
    writeFileSync(`${folder}/program`, '', { mode: 0o700 });
    accessSync(`${folder}/program`, constants.X_OK);
    process.env['TEST_MEMORY_FOLDER'] = folder;
  } catch {
    // The tests then use the usual temporary folder.
  }
}
