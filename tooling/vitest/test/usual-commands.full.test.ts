import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { runChild } from '../../pack-check/child.mjs';
import { startRegistry } from '../../pack-check/loopback-registry.mjs';
import { waitingChangesets } from '../../pack-check/next-versions.mjs';
import { readManifest, workspacePackages, writeJson } from '../../pack-check/public-packages.mjs';
import { stageRelease } from '../../pack-check/stage.mjs';
import { packAll } from '../../pack-check/tarballs.mjs';
import { startSecondRegistry } from '../../pack-check/test/second-registry.ts';
import { root } from '../../setup/repository.mjs';

// The commands of CONTRIBUTING.md in a fresh copy, in which only quorum has tests, and only three packages are public.
const scratch = mkdtempSync(join(realpathSync(tmpdir()), 'quorate-commands-'));
const copy = join(scratch, 'quorate');
const quorum = join(copy, 'packages/quorum');
const filter = '--filter=@quorate/quorum';
const published = ['interface', 'quorum', 'replicated-log'];
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(?:VITEST|TEST_|TURBO_|GITHUB_|INIT_CWD|npm_config_loglevel)/u.test(name)),
  ),
  TURBO_TELEMETRY_DISABLED: '1',
};

async function run(line: string, options: { cwd?: string; env?: NodeJS.ProcessEnv } = {}): Promise<string> {
  const [command = '', ...args] = line.split(' ');
  const { output, problem } = await runChild(command, args, { cwd: copy, env, limitMs: 170_000, ...options });
  if (problem !== undefined) throw new Error(problem);
  return output;
}

/** Changes a file of quorum until the test ends. */
function edit(file: string, change: (text: string) => string): void {
  const text = readFileSync(join(quorum, file), 'utf8');
  writeFileSync(join(quorum, file), change(text));
  onTestFinished(() => writeFileSync(join(quorum, file), text));
}

const breakMajority = () => edit('src/majority.ts', (text) => text.replace('/ 2) + 1', '/ 2) + 2'));

async function commit(): Promise<void> {
  await run('git add .');
  await run('git -c user.name=test -c user.email=test@localhost -c commit.gpgSign=false commit --quiet -m Change');
}

beforeAll(async () => {
  const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { cwd: root, encoding: 'utf8' });
  for (const file of files.trimEnd().split('\n'))
    if (existsSync(join(root, file)) && !/(?<!^packages\/quorum)\/test\//u.test(file)) cpSync(join(root, file), join(copy, file));
  for (const { folder, manifest } of workspacePackages(copy)) {
    if (folder !== 'packages/quorum') delete manifest.scripts?.test;
    const isPublic = published.includes(folder.replace('packages/', ''));
    writeJson(join(copy, folder, 'package.json'), { ...manifest, version: '0.0.0', private: !isPublic });
  }
  for (const name of waitingChangesets(copy)) rmSync(join(copy, '.changeset', name));
  for (const name of published)
    writeFileSync(join(copy, `.changeset/${name}.md`), `---\n'@quorate/${name}': minor\n---\n\nFirst.\n`);
  await run('git init --quiet --initial-branch=main');
  await commit();
  await run('pnpm install --frozen-lockfile --prefer-offline');
});

afterAll(() => rmSync(scratch, { recursive: true, force: true }));

test('the install generates the codecs, which editors need', () => {
  expect(existsSync(join(copy, 'packages/codec-protobuf/src/generated/raft.ts'))).toBe(true);
});

// The tests of coverage and of turbo show that the same scripts succeed with sound sources.
test.each([
  ['pnpm -r test', '.'],
  [`pnpm ${filter} test`, '.'],
  ['pnpm test', '.'],
  ['pnpm vitest run', '.'],
  ['pnpm vitest related --run src/majority.ts', 'packages/quorum'],
  ['npm test', 'packages/quorum'],
])('"%s" in %s runs the tests, and fails with one', async (line, folder) => {
  breakMajority();
  await expect(run(line, { cwd: join(copy, folder) })).rejects.toThrow(/Tests +\d+ failed \| \d+ passed/u);
});

test.each(['--root', '--dir'])('%s selects a package', async (flag) => {
  const files = await run(`pnpm vitest list --filesOnly ${flag} packages/quorum`, { cwd: root });
  expect(files).toContain('test/tally.test.ts');
  expect(files).not.toContain('raft/');
});

test('watch mode runs the tests again when a source changes', async () => {
  const args = [join(copy, 'node_modules/vitest/vitest.mjs'), '--watch'];
  const child = spawn(process.execPath, args, { cwd: quorum, env: { ...env, NO_COLOR: '1' }, stdio: ['pipe', 'pipe', 'ignore'] });
  const closed = once(child, 'close');
  let output = '';
  child.stdout.on('data', (chunk) => (output += chunk));
  try {
    await expect.poll(() => output, { timeout: 80_000 }).toContain('Waiting for file changes');
    breakMajority();
    await expect.poll(() => output, { timeout: 80_000 }).toContain('Tests failed');
  } finally {
    child.kill();
    await closed;
  }
});

test('coverage finds the line that no test reaches', async () => {
  edit('src/majority.ts', (text) => `export function untested(): number {\n  return 1;\n}\n${text}`);
  for (const cwd of [quorum, copy])
    expect(await run('pnpm vitest run --coverage', { cwd })).toMatch(/^ majority\.ts .*\| 2 *$/mu);
});

test('turbo runs each task once, and again after a change', async () => {
  await run(`pnpm build ${filter}`);
  expect(existsSync(join(quorum, 'dist/index.js'))).toBe(true);
  const all = `pnpm turbo run build test typecheck lint ${filter} --continue`;
  expect(await run(all)).toMatch(/Tests +\d+ passed/u);
  expect(await run(all)).toContain('FULL TURBO');
  const affected = async (): Promise<string[]> =>
    JSON.parse(await run('pnpm turbo run test --affected --dry=json')).tasks.map(({ taskId }: { taskId: string }) => taskId);
  expect(await affected()).toEqual([]);

  breakMajority();
  edit('src/tally.ts', (text) => `${text}debugger;\n`);
  const tasks = await affected();
  expect(tasks).toEqual(expect.arrayContaining(['@quorate/quorum#test', '@quorate/raft#test', '@quorate/kv#test']));
  expect(tasks).not.toContain('@quorate/interface#test');
  await expect(run(all)).rejects.toThrow(/Failed: +@quorate\/quorum#lint, @quorate\/quorum#test/u);
});

test('a type error fails the build and the type check', async () => {
  edit('src/tally.ts', (text) => `${text}export const wrong: string = 1;\n`);
  await expect(run(`pnpm build ${filter}`)).rejects.toThrow('TS2322');
  await expect(run(`pnpm ${filter} typecheck`)).rejects.toThrow('TS2322');
});

test('changesets publishes to the named registry, and the same tarballs as release:publish', async () => {
  const usual = await startRegistry(join(scratch, 'usual'));
  const named = await startSecondRegistry(usual, join(scratch, 'named'));
  onTestFinished(() => [usual, named].forEach((registry) => registry.close()));
  const naming = (variable: string) => ({ env: { ...usual.env, [variable]: named.url } });
  await expect(run('pnpm publish --no-git-checks', { env: usual.env, cwd: quorum })).rejects.toThrow('has no version yet');
  await expect(run('npm pack', { cwd: quorum })).rejects.toThrow('use pnpm');
  await run('pnpm changeset version');
  await commit();
  expect(readManifest(quorum).version).toBe('0.1.0');
  writeFileSync(join(quorum, 'dist/of-a-deleted-source.js'), '');
  const misnamed = naming('npm_config_registry');
  await expect(run('pnpm publish', { ...misnamed, cwd: quorum })).rejects.toThrow('set pnpm_config_registry');
  await expect(run('pnpm changeset publish', misnamed)).rejects.toThrow('prepack');
  await run('pnpm changeset publish', naming('pnpm_config_registry'));
  expect(existsSync(join(usual.storage, '@quorate'))).toBe(false);
  const manifest = await (await fetch(`${named.url}@quorate/replicated-log/0.1.0`)).text();
  expect(manifest).toContain('"^0.1.0"');
  expect(manifest).not.toMatch(/vitest|workspace:|@quorate\/source|\.cache\/package/u);

  const stage = join(scratch, 'stage');
  expect((await stageRelease(copy, stage)) ?? (await packAll(stage, join(scratch, 'tarballs')))).toBeUndefined();
  await run(`npm run release:publish -- --tarballs ../tarballs ${published.join(' ')}`, { env: usual.env });
  for (const name of published) {
    const tarball = ({ storage }: typeof usual) => readFileSync(join(storage, `@quorate/${name}/${name}-0.1.0.tgz`));
    expect(tarball(named).equals(tarball(usual)), name).toBe(true);
  }
  expect(await run('git status --porcelain')).toBe('');
});
