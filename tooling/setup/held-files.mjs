// On Windows, a virus scanner or an indexer opens new files for a moment. Meanwhile they and their folders cannot be renamed or removed.
import { rmSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';

const retryDelay = 100;
const renameTimeoutMs = 30_000;

/** True if an error may mean that another program has the file open. */
export function isHeld({ code }) {
  return process.platform === 'win32' && ['EPERM', 'EACCES', 'EBUSY'].includes(code);
}

/** Renames a file or folder, and waits up to 30 s for other programs to close it. */
export async function renameWhenFree(from, to) {
  const deadline = performance.now() + renameTimeoutMs;
  for (;;) {
    try {
      return await rename(from, to);
    } catch (error) {
      if (!isHeld(error) || performance.now() > deadline) throw error;
      await sleep(retryDelay);
    }
  }
}

/** Removes a file or folder if it exists, and waits a few seconds for other programs to close it. */
export function removeWhenFree(path) {
  rmSync(path, { recursive: true, force: true, maxRetries: 10, retryDelay });
}
