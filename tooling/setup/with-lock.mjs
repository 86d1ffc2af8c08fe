import { randomUUID } from 'node:crypto';
import { linkSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { isHeld, removeWhenFree } from './held-files.mjs';

/**
 * Runs `work` while no other process holds the lock file `path`. The lock of a process that has died is taken over.
 *
 * @template T
 * @param {string} path
 * @param {() => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function withLock(path, work) {
  mkdirSync(dirname(path), { recursive: true });
  while (!tryLock(path)) await sleep(100);
  try {
    return await work();
  } finally {
    removeWhenFree(path);
  }
}

function tryLock(path) {
  // The file is linked into place, so that nobody sees it without its process id.
  const own = `${path}.${randomUUID()}`;
  writeFileSync(own, String(process.pid));
  try {
    linkSync(own, path);
    return true;
  } catch (error) {
    // On Windows, the name of a removed lock stays taken while another process reads the file.
    if (error.code !== 'EEXIST' && !isHeld(error)) throw error;
    if (hasDeadHolder(path)) removeWhenFree(path);
    return false;
  } finally {
    removeWhenFree(own);
  }
}

function hasDeadHolder(path) {
  try {
    process.kill(Number(readFileSync(path, 'utf8')), 0);
    return false;
  } catch (error) {
    return error.code === 'ESRCH';
  }
}
