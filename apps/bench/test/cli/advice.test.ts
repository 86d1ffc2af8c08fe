import fs, { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { lacks } from '../../../../tests/support/posix.ts';
import { benchProgram } from '../../src/cli/bench-program.ts';

// Each test provokes an error, follows its advice, and checks that the measurement then starts. A simulated Ctrl-C stops it
// there.

const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-advice-'));
afterAll(() => rmSync(folder, { recursive: true }));
const absent = join(folder, 'absent');
const interrupted = 130;

async function run(...argv: string[]): Promise<{ exit: number; stderrText: string }> {
  let stderrText = '';
  const exit = await benchProgram(argv, {
    version: '1.2.3',
    stdout: () => {},
    stderr: (text) => void (stderrText += text),
    isTerminal: false,
    columns: () => 80,
    onInterrupt(interrupt) {
      interrupt();
      return () => {};
    },
    nowMs: () => 0,
    wallMs: () => 0,
  });
  return { exit, stderrText };
}

test.each([
  [/^E_DIRECTORY: .*Use an existing, writable directory/u, (folderPath: string) => ['--directory', folderPath]],
  [
    /^E_FILE: .*in an existing, writable directory/u,
    (folderPath: string) => ['--directory', folder, '--json', join(folderPath, 'result.json')],
  ],
])('%s', async (text, flags) => {
  expect((await run('calibrate', ...flags(absent))).stderrText).toMatch(text);
  expect(await run('calibrate', ...flags(folder))).toMatchObject({ exit: interrupted });
});

test.skipIf(lacks.shebangs)('E_PROGRAM: installing the named program resolves it', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PATH', folder);
  const { stderrText } = await run('versus', '--directory', folder);
  const names = [...stderrText.matchAll(/^E_PROGRAM: there is no (\w+) in the PATH\. Install it/gmu)].map(
    ([, name = '']) => name,
  );
  expect(names).toContain('etcd');
  for (const name of names) writeFileSync(join(folder, name), '#!/bin/sh\n', { mode: 0o755 });
  expect(await run('versus', '--directory', folder)).toMatchObject({ exit: interrupted });
});

test('E_DIRECTORY of overload', async () => {
  expect(await run('overload', '--directory', absent)).toEqual({
    exit: 74,
    stderrText: expect.stringMatching(/^E_DIRECTORY: /u),
  });
});

test('E_FILE of overload: a missing folder is reported before measuring, a folder given as the file afterwards', async () => {
  const overload = (json: string) => run('overload', '--directory', folder, '--json', json);
  expect((await overload(join(absent, 'overload.json'))).stderrText).toMatch(
    /^E_FILE: --json .*Use a path in an existing, writable directory/u,
  );
  expect((await overload(folder)).stderrText).toMatch(/^E_FILE: the result .*Use a path in an existing directory/u);
  const file = join(folder, 'overload.json');
  expect(await overload(file)).toEqual({ exit: interrupted, stderrText: '' });
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ rounds: [] });
});

test.skipIf(lacks.mountTable)('the warning about an in-memory folder disappears for a folder on disk', async () => {
  const inMemory = mkdtempSync(join(folder, 'in memory-'));
  const read = fs.readFileSync;
  const table = `disk / ext4 rw 0 0\nmemory ${inMemory.replaceAll(' ', '\\040')} tmpfs rw 0 0\n`;
  const mounts = vi
    .spyOn(fs, 'readFileSync')
    .mockImplementation((path, options) => (path === '/proc/self/mounts' ? table : read(path, options)));
  syncBuiltinESMExports();
  onTestFinished(() => {
    mounts.mockRestore();
    syncBuiltinESMExports();
  });
  const file = join(folder, 'warned.json');
  await run('calibrate', '--directory', inMemory, '--json', file);
  expect(readFileSync(file, 'utf8')).toContain('Name a folder on a disk with --directory');
  await run('calibrate', '--directory', folder, '--json', file);
  expect(readFileSync(file, 'utf8')).not.toContain('is in memory');
});
