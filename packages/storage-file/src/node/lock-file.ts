import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { removeTemporary, retryWhileHeld } from './held-files.ts';

// On Windows, libuv reports a file system without hard links as EISDIR, and a held temporary file as EBUSY.
const withoutHardLinks = new Set([
  'EPERM',
  'EACCES',
  'ENOTSUP',
  'EOPNOTSUPP',
  'ENOSYS',
  'EMLINK',
  'EINVAL',
  'EXDEV',
  'EISDIR',
  'EBUSY',
]);
const retryMs = 20;
const maxAttempts = 25;

/** Returns a unique file name that begins with `file`. */
export function nameBeside(file: string): string {
  return `${file}.${randomBytes(8).toString('hex')}`;
}

/**
 * Creates `file` with this line; with hard links that is atomic, so that no process reads a partial line. Returns false if the
 * file exists, or if a lock holder removed the temporary file.
 */
export async function createLockFile(file: string, line: string): Promise<boolean> {
  const temporary = nameBeside(file);
  fs.writeFileSync(temporary, line, { flag: 'wx', mode: 0o600 });
  try {
    fs.linkSync(temporary, file);
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (withoutHardLinks.has(code)) return await retryWhileHeld(() => createInPlace(file, line));
    if (wasCleared(temporary, error)) return false;
    if (code !== 'EEXIST') throw error;
    // On a network file system, EEXIST can mean that the link was created, the reply was lost and the request was retried. The
    // link count shows whether that happened.
    return (fs.statSync(temporary, { throwIfNoEntry: false })?.nlink ?? 0) > 1;
  } finally {
    await removeTemporary(temporary);
  }
}

function createInPlace(file: string, line: string): boolean {
  try {
    fs.writeFileSync(file, line, { flag: 'wx', mode: 0o600 });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}

/** Atomically replaces the line `found`. Returns false if `file` has another line by now, or if a lock holder removed the temporary file. */
export async function replaceLockFile(file: string, found: string, line: string): Promise<boolean> {
  const temporary = nameBeside(file);
  fs.writeFileSync(temporary, line, { flag: 'wx', mode: 0o600 });
  try {
    return await retryWhileHeld(() => {
      if (readLockFile(file) !== found) return false;
      fs.renameSync(temporary, file);
      return true;
    });
  } catch (error) {
    if (wasCleared(temporary, error)) return false;
    throw error;
  } finally {
    await removeTemporary(temporary);
  }
}

/** Returns true if this process stalled for so long that a lock holder removed its temporary file as a leftover. */
function wasCleared(temporary: string, error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOENT' && !fs.existsSync(temporary);
}

/** Returns the content of a lock file, or undefined if it does not exist. */
export function readLockFile(file: string): string | undefined {
  try {
    return fs.readFileSync(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/**
 * Reads the lock file's line, waiting briefly if it is still being written. A line that stays incomplete was left by a process
 * that died.
 */
export async function readWholeLine(file: string): Promise<string | undefined> {
  const read = (): Promise<string | undefined> => retryWhileHeld(() => readLockFile(file));
  let line = await read();
  for (let attempt = 0; attempt < maxAttempts && line !== undefined && !line.endsWith('\n'); attempt++) {
    await pause(retryMs);
    line = await read();
  }
  return line;
}
