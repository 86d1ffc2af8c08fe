import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { root } from '../repository.mjs';
import { checks } from '../testing/run-checks.mjs';

/** The system programs that the scripts need. The package manager is not among them, so that nothing is installed. */
const programs = ['bash', 'dirname', 'mkdir', 'mktemp', 'rm', 'tee', 'grep', 'sort', 'head', 'tail', 'timeout', 'cat', 'env'];
const folders = (process.env['PATH'] ?? '').split(delimiter);
const found = programs.flatMap((name) => folders.map((folder) => join(folder, name)).find((path) => existsSync(path)) ?? []);

let folder = '';
const read = (name: string, base = folder) => readFileSync(join(base, name), 'utf8').trimEnd();
const write = (name: string, script: string) =>
  writeFileSync(join(folder, name), `#!/usr/bin/env bash\n${script}\n`, { mode: 0o755 });

/** Runs the script with an npm and a Node that run `first`, note their arguments, and pass two tests. */
function run(first = '', ...args: string[]) {
  for (const name of ['bin/npm', 'bin/node']) write(name, `${first}\necho $BARE "$*" >>~/calls\necho 2 passed, 0 failed`);
  writeFileSync(join(folder, 'calls'), '');
  const env = { PATH: join(folder, 'bin'), HOME: folder };
  const { status, stdout } = spawnSync(join(folder, 'bin/bash'), ['.ci/run', ...args], { cwd: folder, env, encoding: 'utf8' });
  return { end: `${status}: ${stdout.trimEnd().split('\n').at(-1)}`, calls: read('calls').split('\n').slice(1) };
}

const on = (word: string, script: string) => `if [[ $* == *${word}* ]]; then ${script}; fi`;

describe.skipIf(found.length < programs.length /* needs the usual programs of Linux */)('.ci/run', () => {
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-ci-'));
    for (const name of ['bin', '.ci']) mkdirSync(join(folder, name));
    // The copies must not find what this machine has in /usr/sbin.
    for (const name of ['.ci/run', '.ci/install']) write(name, read(name, root).replaceAll('/usr/sbin', join(folder, 'sbin')));
    write('.ci/bare', 'BARE=bare exec "$@"');
    const ofTests = execFileSync('bash', ['.ci/install', '--list'], { cwd: root, encoding: 'utf8', stdio: 'pipe' });
    for (const name of ofTests.trim().split('\n')) write(`bin/${name}`, '');
    for (const path of found) symlinkSync(path, join(folder, 'bin', basename(path)));
    return () => rmSync(folder, { recursive: true });
  });

  test("runs every check, and the workflow's jobs together run the same", () => {
    const { end, calls } = run();
    expect(end).toBe('0: 16 passed, 0 failed');
    for (const { name } of checks) expect(calls.join()).toContain(name);
    const phases = /phase: \[(.+)\]/u.exec(read('.github/workflows/ci.yml', root))?.[1]?.split(', ') ?? [];
    expect(phases.flatMap((phase) => run('', phase).calls).toSorted()).toEqual(calls.toSorted());
    for (const args of [['quik'], [''], ['quick', 'rest']]) expect(run('', ...args)).toEqual({ end: '64: ', calls: [] });
  });

  test.each([
    ['failed tests', on('compat', 'echo 5 passed, 3 failed; exit 1'), '19 passed, 3 failed'],
    ['a missing suite', on('compat', 'exit 1'), '14 passed, 1 failed'],
    ['a timeout', on('timed', 'echo 2 passed, 0 failed; exit 124'), '16 passed, 1 failed'],
    ['a failed check, before any test', on('lint', 'echo 4 passed, 1 failed; exit 1'), '4 passed, 1 failed'],
    ['a changed tree', on('timed', 'echo echo changed >>~/bin/git'), '16 passed, 1 failed'],
    ['a missing program', 'rm ~/bin/promtool', '0 passed, 1 failed'],
    ['a missing history', 'echo exit 1 >>~/bin/git', '0 passed, 1 failed'],
  ])('fails for %s', (_, script, counts) => expect(run(script).end).toBe(`1: ${counts}`));
});
