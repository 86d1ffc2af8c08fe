import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

const withoutHardLinks = new Set(['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK']);
const lookAgainMs = 20;
const looks = 25;

/** A unique name beside `file`. */
export function nameBeside(file: string): string {
  return `${file}.${randomBytes(8).toString('hex')}`;
}

/**
 * Creates `file` with this line. Where the file system has hard links, no other process can read a partial line. Returns false where the
 * file exists already, or where a holder interfered.
 */
export function createLockFile(file: string, line: string): boolean {
  const whole = nameBeside(file);
  fs.writeFileSync(whole, line, { flag: 'wx', mode: 0o600 });
  try {
    fs.linkSync(whole, file);
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (withoutHardLinks.has(code)) return createInPlace(file, line);
    if (wasCleared(whole, error)) return false;
    if (code !== 'EEXIST') throw error;
    // A file server created the link, but its answer was lost, and the system repeated the request.
    return (fs.statSync(whole, { throwIfNoEntry: false })?.nlink ?? 0) > 1;
  } finally {
    fs.rmSync(whole, { force: true });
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

/** Replaces `file` by a new file with this line. Returns false where a holder interfered. */
export function replaceLockFile(file: string, line: string): boolean {
  const whole = nameBeside(file);
  fs.writeFileSync(whole, line, { flag: 'wx', mode: 0o600 });
  try {
    fs.renameSync(whole, file);
    return true;
  } catch (error) {
    if (wasCleared(whole, error)) return false;
    throw error;
  }
}

/** True where this process stalled for so long that a holder removed its file `whole` as a leftover. */
function wasCleared(whole: string, error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOENT' && !fs.existsSync(whole);
}

/** Undefined where the file does not exist. */
export function readLockFile(file: string): string | undefined {
  try {
    return fs.readFileSync(file, 'utf8');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Reads the line, and waits briefly if it is still being written. A line that remains incomplete was left by a process that ended. */
export async function readWholeLine(file: string): Promise<string | undefined> {
  let line = readLockFile(file);
  for (let look = 0; look < looks && line !== undefined && !line.endsWith('\n'); look++) {
    await pause(lookAgainMs);
    line = readLockFile(file);
  }
  return line;
}
