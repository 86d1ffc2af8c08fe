import { execFile, execFileSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { checks } from '../testing/run-checks.mjs';

const scripts = fileURLToPath(new URL('../../../.ci', import.meta.url));
/** The system programs that the scripts need. The package manager is not among them, so that nothing is installed. */
const programs = ['bash', 'dirname', 'mktemp', 'rm', 'tee', 'grep', 'tail', 'timeout', 'cp', 'cat', 'env'];
const folders = (process.env['PATH'] ?? '').split(delimiter);
const found = programs.map((name) => folders.map((folder) => join(folder, name)).find((path) => existsSync(path)));

let folder = '';
let printed = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-ci-'));
  for (const name of ['bin', 'checkout/.ci', 'shared/compat']) mkdirSync(join(folder, name), { recursive: true });
  // The copies must not find what this machine has in /usr/sbin.
  const copy = (name: string) => readFileSync(join(scripts, name), 'utf8').replaceAll('/usr/sbin', join(folder, 'sbin'));
  for (const name of ['run', 'install']) writeFileSync(join(folder, 'checkout', '.ci', name), copy(name));
  writeFileSync(join(folder, 'checkout/.ci/bare'), 'BARE=bare exec "$@"\n');
  for (const path of found) if (path !== undefined) symlinkSync(path, join(folder, 'bin', path.slice(path.lastIndexOf('/') + 1)));
  const ofTests = execFileSync('bash', [join(scripts, 'install'), '--list'], { encoding: 'utf8', stdio: 'pipe' });
  for (const name of ofTests.trim().split('\n')) says(`bin/${name}`, '');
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
    const env = { PATH: join(folder, 'bin'), HOME: folder, SECONDS: String(seconds), NODE_EXTRA_CA_CERTS: 'extra' };
    execFile(join(folder, 'bin', 'bash'), [join(folder, 'checkout', '.ci', 'run')], { env }, (error, stdout) => {
      printed = stdout;
      resolve([error === null ? 0 : Number(error.code), stdout.trimEnd().split('\n').at(-1)]);
    });
  });
}

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'counts the tests, the checks, and what earlier releases promised where that lies beside the checkout',
  async () => {
    // The quick tests and their rest, both phases of the full ones, the clients, and both sets of checks.
    expect(await run()).toEqual([0, '19 passed, 0 failed']);
    expect(printed).toContain('The compatibility suite did not run');
    says('shared/compat/run.sh', '28 held, 0 broken');
    expect(await run()).toEqual([0, '47 passed, 0 failed']);
    expect(printed).not.toContain('did not run');
    says('shared/compat/run.sh', '27 held, 1 broken', 1);
    expect(await run()).toEqual([1, '46 passed, 1 failed']);
    // A missing last line counts as one failure.
    says('shared/compat/run.sh', 'etcdctl is missing', 1);
    expect(await run()).toEqual([1, '19 passed, 1 failed']);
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
    expect(calls.slice(4, 9)).toEqual([
      '--phase=long',
      '--install-only',
      'apps/examples/sqlite-storage/build-addon.mjs',
      '--phase=timed',
      '--quick',
    ]);
  },
);

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'runs the same on a machine that has taken hours',
  async () => {
    for (const name of ['npm', 'node'])
      writeFileSync(join(folder, 'bin', name), '#!/usr/bin/env bash\necho $BARE "$*" >> ~/calls\n');
    const callsAfter = async (seconds: number) => {
      rmSync(join(folder, 'calls'), { force: true });
      expect(await run(seconds)).toEqual([0, '0 passed, 0 failed']);
      return readFileSync(join(folder, 'calls'), 'utf8').trimEnd().split('\n').toSorted();
    };
    const all = [
      'apps/examples/sqlite-storage/build-addon.mjs',
      'bare test --silent',
      'config get cafile',
      'run test:full --silent -- --phase=long',
      'run test:full --silent -- --phase=timed',
      'run test:interop --silent -- --quick',
      'test --silent -- --rest',
      'tooling/interop/test-interop.mjs --quick --install-only',
      'tooling/setup/check.mjs format lint typecheck knip sherif',
      'tooling/setup/check.mjs tidy pack-check',
    ];
    expect([await callsAfter(0), await callsAfter(10_000)]).toEqual([all, all]);
    expect(all.join(' ').split(' ')).toEqual(expect.arrayContaining(checks.map(({ name }) => name)));
  },
);

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  "spares the tests Node's extra certificates only if npm has its own",
  async () => {
    const certificatesWith = async (cafile: string) => {
      const note = '[ "${!#}" != --phase=timed ] || echo "$NODE_EXTRA_CA_CERTS,$npm_config_cafile" > ~/seen';
      writeFileSync(join(folder, 'bin/npm'), `#!/usr/bin/env bash\necho ${cafile}\n${note}\n`);
      await run();
      return readFileSync(join(folder, 'seen'), 'utf8').trimEnd();
    };
    expect(await certificatesWith('null')).toBe('extra,');
    const cafile = join(folder, 'ca.pem');
    writeFileSync(cafile, '');
    expect(await certificatesWith(cafile)).toBe(`,${cafile}`);
  },
);

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'fails if a command is ended by its timeout, a program is missing, or the history is',
  async () => {
    says('shared/compat/run.sh', '28 held, 0 broken', 124);
    expect(await run()).toEqual([1, '47 passed, 1 failed']);
    rmSync(join(folder, 'bin/promtool'));
    expect(await run()).toEqual([1, '0 passed, 1 failed']);
    says('bin/promtool', '');
    says('bin/git', '', 1);
    expect(await run()).toEqual([1, '0 passed, 1 failed']);
  },
);

test.skipIf(found.includes(undefined) /* needs the usual programs of Linux */)(
  'ends before the tests if formatting, lint or types fail',
  async () => {
    says('bin/node', '4 passed, 1 failed', 1);
    expect(await run()).toEqual([1, '4 passed, 1 failed']);
  },
);
