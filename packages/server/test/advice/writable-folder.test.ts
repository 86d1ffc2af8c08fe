import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { fileError } from '../../src/offline/command-error.ts';

const volume = mkdtempSync(join(tmpdir(), 'quorate-volume-'));
afterAll(() => rmSync(volume, { recursive: true }));
beforeEach(() => {
  vi.stubEnv('QUORATE_DEFAULT_DATA_DIR', join(volume, 'data'));
  return () => void vi.unstubAllEnvs();
});

/** The errors are made up, because root may write anywhere. The nightly test of the image gets real ones. */
const messageOf = (code: string, syscall: string, path: string) =>
  fileError(Object.assign(new Error(code), { code, syscall, path }))?.message;

test.each([
  ['EACCES', 'access', '.'],
  ['EROFS', 'access', '.'],
  ['EPERM', 'open', 'kv.backup.part'],
])('%s from %s names the volume', (code, syscall, path) => {
  expect(messageOf(code, syscall, path)).toContain(`This user can write in ${volume}.`);
});

test('a read-only temporary folder is replaced through a variable', () => {
  const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
  expect(messageOf('EROFS', 'mkdtemp', join(tmpdir(), 'quorate-XXXXXX'))).toContain(`set ${variable}=${volume}.`);
});

test('only a writable folder is named', () => {
  for (const name of ['QUORATE_DEFAULT_DATA_DIR', 'USERPROFILE', 'HOME']) vi.stubEnv(name, join(volume, 'absent', 'data'));
  expect(messageOf('EACCES', 'access', '.')).not.toContain('can write in');
  vi.stubEnv('HOME', volume);
  expect(messageOf('EACCES', 'access', '.')).toContain(`can write in ${volume}.`);
});

test('a missing or unreadable input gets no advice about writing', () => {
  expect(messageOf('ENOENT', 'open', 'kv.backup')).toMatch(/free space\.$/u);
  expect(messageOf('EACCES', 'open', import.meta.filename)).not.toContain('can write in');
});
