import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, onTestFinished } from 'vitest';

/** The folder of the plug-in. */
export const example = fileURLToPath(new URL('../../sqlite-storage', import.meta.url));

/** Compiles better-sqlite3 before the tests of a file, unless an earlier run did. */
export function needsAddon(): void {
  beforeAll(() => void execFileSync(process.execPath, [join(example, 'build-addon.mjs')]), 600_000);
}

/** A folder that lasts as long as the test. */
export function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-sqlite-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
