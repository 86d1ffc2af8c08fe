import { execFile } from 'node:child_process';
import { chmodSync, copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';

const script = fileURLToPath(new URL('../../../.ci/run', import.meta.url));
/** The system programs that the script needs. The package manager is not among them, so that nothing is installed. */
const programs = ['bash', 'dirname', 'mktemp', 'rm', 'tee', 'grep', 'tail', 'timeout', 'git', 'cp', 'sh', 'cat'];
const folders = (process.env['PATH'] ?? '').split(delimiter);
const found = programs.map((name) => folders.map((folder) => join(folder, name)).find((path) => existsSync(path)));

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-ci-'));
  for (const name of ['bin', 'checkout/.ci', 'shared/compat']) mkdirSync(join(folder, name), { recursive: true });
  copyFileSync(script, join(folder, 'checkout', '.ci', 'run'));
  for (const path of found) if (path !== undefined) symlinkSync(path, join(folder, 'bin', path.slice(path.lastIndexOf('/') + 1)));
  says('bin/npm', '3 passed, 0 failed');
  says('bin/node', '2 passed, 0 failed');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Creates a program that prints a line. */
function says(name: string, line: string, code = 0): void {
  writeFileSync(join(folder, name), `#!/usr/bin/env bash\necho "${line}"\nexit ${code}\n`);
  chmodSync(join(folder, name), 0o755);
}

/** Runs the script. Resolves with its exit code and its last line. */
function run(): Promise<readonly [number, string | undefined]> {
  return new Promise((resolve) => {
    const env = { PATH: join(folder, 'bin'), HOME: folder };
    execFile(join(folder, 'bin', 'bash'), [join(folder, 'checkout', '.ci', 'run')], { env }, (error, stdout) => {
      resolve([error === null ? 0 : Number(error.code), stdout.trimEnd().split('\n').at(-1)]);
    });
  });
}

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'counts the tests, the checks, and what earlier releases promised where that lies beside the checkout',
  async () => {
    // Both kinds of tests, and the checks.
    expect(await run()).toEqual([0, '8 passed, 0 failed']);
    says('shared/compat/run.sh', '28 held, 0 broken');
    expect(await run()).toEqual([0, '36 passed, 0 failed']);
    says('shared/compat/run.sh', '27 held, 1 broken', 1);
    expect(await run()).toEqual([1, '35 passed, 1 failed']);
    // A missing last line counts as one failure.
    says('shared/compat/run.sh', 'etcdctl is missing', 1);
    expect(await run()).toEqual([1, '8 passed, 1 failed']);
  },
);
