import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { refuse } from '../../../tests/support/refuse-files.ts';
import { makeDurably, retryWhileHeld, syncDirectory } from '../src/directories.ts';

afterEach(() => void vi.restoreAllMocks());

it.each([
  ['EBUSY', 53],
  ['EIO', 0],
])('gives up on %s after %i pauses', (code, pauses) => {
  const wait = vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
  const call = vi.fn<() => void>(() => {
    throw Object.assign(new Error(code), { code });
  });
  expect(() => retryWhileHeld(call)).toThrow(code);
  expect([wait.mock.calls.length, call.mock.calls.length]).toEqual([pauses, pauses + 1]);
});

it('does without the sync of a directory only where Windows refuses it', () => {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  let code = 'EIO';
  refuse('open', () => code);
  expect(() => syncDirectory(tmpdir())).toThrow('EIO');
  code = 'EPERM';
  expect(() => syncDirectory(tmpdir())).not.toThrow();
  platform.mockReturnValue('linux');
  expect(() => syncDirectory(tmpdir())).toThrow('EPERM');
});

it('creates a directory with its parents', () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-engine-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  makeDurably(join(root, 'engine/node'));
  expect(readdirSync(join(root, 'engine'))).toEqual(['node']);
});
