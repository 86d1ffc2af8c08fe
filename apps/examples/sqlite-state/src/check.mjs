import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import Sqlite from 'better-sqlite3';

const self = fileURLToPath(import.meta.url);

/**
 * Checks the structure of every page of a database. That is one statement, which only the end of its process interrupts, and an export
 * must not wait for it. `result` rejects with the damage, and is false if `stop` was called.
 * @param {string} path @returns {{ result: Promise<boolean>, stop(): Promise<unknown> }}
 */
export function checkPages(path) {
  /** @type {import('node:child_process').ChildProcess} */
  let child;
  const result = new Promise((resolve, reject) => {
    child = execFile(process.execPath, [self, path], (error, output) => {
      if (error !== null) return child.killed ? resolve(false) : reject(error);
      return output === '' ? resolve(true) : reject(JSON.parse(output));
    });
  });
  return { result, stop: () => (child.kill(), Promise.allSettled([result])) };
}

if (process.argv[1] === self)
  try {
    const connection = new Sqlite(process.argv[2], { readonly: true }).exec('PRAGMA ignore_check_constraints = ON');
    // The other findings, such as a stale full-text index, are the same on all members, so a replacement would not help.
    const found = String(connection.pragma('quick_check(1)', { simple: true }));
    if (found.startsWith('*** in database'))
      throw Object.assign(new Error(found.replaceAll('\n', ' ')), { code: 'SQLITE_CORRUPT' });
  } catch (/** @type {any} */ { code, message }) {
    if (code !== 'SQLITE_CORRUPT_VTAB') process.stdout.write(JSON.stringify({ code, message }));
  }
