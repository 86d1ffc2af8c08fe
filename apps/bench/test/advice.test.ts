import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { benchProgram } from '../src/cli/bench-program.ts';

// Each test has a command refused, does what the text says, and sees the measurement begin. Ctrl-C ends it there.

const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-advice-'));
afterAll(() => rmSync(folder, { recursive: true }));
const absent = join(folder, 'absent');
const interrupted = 130;

async function run(...argv: string[]): Promise<{ exit: number; said: string }> {
  let said = '';
  const exit = await benchProgram(argv, {
    version: '1.2.3',
    stdout: () => {},
    stderr: (text) => void (said += text),
    isTerminal: false,
    columns: () => 80,
    onInterrupt(interrupt) {
      interrupt();
      return () => {};
    },
    nowMs: () => 0,
    wallMs: () => 0,
  });
  return { exit, said };
}

test.each([
  [/^E_DIRECTORY: .*Name a folder that exists/u, (place: string) => ['--directory', place]],
  [/^E_FILE: .*in a folder that exists/u, (place: string) => ['--directory', folder, '--json', join(place, 'result.json')]],
])('%s', async (text, flags) => {
  expect((await run('calibrate', ...flags(absent))).said).toMatch(text);
  expect(await run('calibrate', ...flags(folder))).toMatchObject({ exit: interrupted });
});

test('E_PROGRAM: what the text names is installed', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PATH', folder);
  const { said } = await run('versus', '--directory', folder);
  const names = [...said.matchAll(/^E_PROGRAM: there is no (\w+) in the PATH\. Install it/gmu)].map(([, name = '']) => name);
  expect(names).toContain('etcd');
  for (const name of names) writeFileSync(join(folder, name), '#!/bin/sh\n', { mode: 0o755 });
  expect(await run('versus', '--directory', folder)).toMatchObject({ exit: interrupted });
});
