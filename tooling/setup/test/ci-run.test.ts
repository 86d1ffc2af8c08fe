import { execFile } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { checks } from '../run-checks.mjs';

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

/** Runs the script, as if `seconds` had passed. Resolves with its exit code and its last line. */
function run(seconds = 0): Promise<readonly [number, string | undefined]> {
  return new Promise((resolve) => {
    const env = { PATH: join(folder, 'bin'), HOME: folder, SECONDS: String(seconds) };
    execFile(join(folder, 'bin', 'bash'), [join(folder, 'checkout', '.ci', 'run')], { env }, (error, stdout) => {
      resolve([error === null ? 0 : Number(error.code), stdout.trimEnd().split('\n').at(-1)]);
    });
  });
}

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'counts the tests, the checks, and what earlier releases promised where that lies beside the checkout',
  async () => {
    // The quick tests, both phases of the full ones, the clients, and the checks.
    expect(await run()).toEqual([0, '14 passed, 0 failed']);
    says('shared/compat/run.sh', '28 held, 0 broken');
    expect(await run()).toEqual([0, '42 passed, 0 failed']);
    says('shared/compat/run.sh', '27 held, 1 broken', 1);
    expect(await run()).toEqual([1, '41 passed, 1 failed']);
    // A missing last line counts as one failure.
    says('shared/compat/run.sh', 'etcdctl is missing', 1);
    expect(await run()).toEqual([1, '14 passed, 1 failed']);
  },
);

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'installs the clients beside the long tests, and is done with that before any time is measured',
  async () => {
    const note = 'echo "${!#}" >> ~/calls';
    const slowly = '[ "${!#}" != --install-only ] || { until grep -q long ~/calls; do :; done; timeout 0.3 tail -f /dev/null; }';
    writeFileSync(join(folder, 'bin/npm'), `#!/usr/bin/env bash\n${note}\n`);
    writeFileSync(join(folder, 'bin/node'), `#!/usr/bin/env bash\n${slowly}\n${note}\n`);
    await run();
    const calls = readFileSync(join(folder, 'calls'), 'utf8').split('\n');
    expect(calls.slice(1, 5)).toEqual(['--phase=long', '--install-only', '--phase=timed', '--quick']);
  },
);

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'leaves tests with processes out only on a machine that is late',
  async () => {
    writeFileSync(join(folder, 'bin/npm'), '#!/usr/bin/env bash\n[[ "$*" != *timed* ]] || echo "$*" > ~/timed\n');
    await run();
    expect(readFileSync(join(folder, 'timed'), 'utf8')).not.toContain('--exclude');
    await run(600);
    expect(readFileSync(join(folder, 'timed'), 'utf8')).toContain('--phase=timed --exclude=test/{,deploy/}members-processes');
  },
);

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'leaves out only the check of the packages, and only on a machine that is very late',
  async () => {
    writeFileSync(join(folder, 'bin/node'), '#!/usr/bin/env bash\n[[ "$1" != */check.mjs ]] || echo "${*:2}" > ~/checks\n');
    await run(600);
    expect(readFileSync(join(folder, 'checks'), 'utf8')).toBe('\n');
    await run(1100);
    const others = checks.map(({ name }) => name).filter((name) => name !== 'pack-check');
    expect(readFileSync(join(folder, 'checks'), 'utf8')).toBe(`${others.join(' ')}\n`);
  },
);
