import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { runChild } from '../child.mjs';
import { startRegistry } from '../loopback-registry.mjs';
import { readManifest } from '../public-packages.mjs';
import { tarballOf } from '../tarballs.mjs';
import { startSecondRegistry } from './second-registry.ts';

// The real commands in a small workspace, with a registry on loopback. pack-check releases the real packages.
const limitMs = 180_000;
const near = (path: string) => fileURLToPath(new URL(path, import.meta.url));
const ownName = ['--scope=@acme', '--repository=https://git.example/acme/r'];
const repository = { type: 'git', url: 'git+https://git.example/sample/r.git' };
const manifest = (name: string, more: object = {}) =>
  JSON.stringify({ name, version: '0.0.0', type: 'module', repository, ...more }, undefined, 2);
const changeset = (name: string, step: string) => `---\n'@sample/${name}': ${step}\n---\n\nA ${step} change.\n`;
const sources = {
  '.gitignore': 'node_modules\n',
  'package.json': manifest('sample'),
  'pnpm-workspace.yaml': "packages: ['packages/*']\n",
  '.changeset/config.json': readFileSync(near('../../../.changeset/config.json'), 'utf8'),
  '.changeset/low.md': changeset('low', 'minor'),
  '.changeset/high.md': changeset('high', 'minor'),
  'packages/low/package.json': manifest('@sample/low'),
  'packages/low/index.js': "export const brand = '@sample/low.Brand';\n",
  'packages/high/package.json': manifest('@sample/high', { dependencies: { '@sample/low': 'workspace:*' } }),
  'packages/high/index.js': "export { brand } from '@sample/low';\n",
};

let directory: string;
let registry: Awaited<ReturnType<typeof startRegistry>>;
const inTree = (...path: string[]) => join(directory, 'tree', ...path);
const run = (command: string, args: string[], cwd = inTree()) => runChild(command, args, { cwd, env: registry.env, limitMs });
const version = () => run(process.execPath, [near('../version.mjs')]);
const publish = (...args: string[]) =>
  run(process.execPath, [near('../publish.mjs'), `--registry=${registry.url}`, `--tarballs=${directory}`, ...args]);

async function outputOf(running: ReturnType<typeof run>): Promise<string> {
  const { output, problem } = await running;
  if (problem !== undefined) throw new Error(problem);
  return output;
}

const git = (...args: string[]) => outputOf(run('git', args));

function write(files: Record<string, string>, below = inTree()): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(below, path)), { recursive: true });
    writeFileSync(join(below, path), text);
  }
}

async function commit(): Promise<void> {
  await git('add', '.');
  await git('commit', '-m', 'A change');
}

async function pack(): Promise<void> {
  for (const name of ['low', 'high'] as const) {
    const text = JSON.stringify(readManifest(inTree('packages', name)));
    const packed = text.replace('workspace:*', readManifest(inTree('packages', 'low')).version);
    write({ 'package/package.json': packed, 'package/index.js': sources[`packages/${name}/index.js`] }, directory);
    await outputOf(run('tar', ['-czf', tarballOf('.', JSON.parse(packed)), 'package'], directory));
  }
}

beforeEach(async () => {
  directory = mkdtempSync(join(realpathSync(tmpdir()), 'quorate-release-commands-'));
  registry = await startRegistry(join(directory, 'registry'));
  // The guide asks only for Node and npm.
  const folders = (registry.env.PATH ?? '').split(delimiter);
  registry.env.PATH = folders.filter((folder) => !folder.includes(join('node_modules', 'pnpm'))).join(delimiter);
  write(sources);
  symlinkSync(near('../../../node_modules'), inTree('node_modules'), 'junction');
  await git('init', '--initial-branch=main');
  await commit();
}, limitMs);

afterEach(() => {
  registry.close();
  rmSync(directory, { recursive: true, force: true });
});

describe('the release commands', { timeout: limitMs }, () => {
  test('leave the tree as it was if a version is wrong', async () => {
    write({ '.changeset/high.md': changeset('high', 'patch') });
    await commit();
    expect((await version()).problem).toMatch(/high would be released as 0\.0\.1[^]*No file has changed/);
    expect(await git('status', '--porcelain')).toBe('');
    expect((await publish(...ownName)).problem).toContain('has no version yet');
  });

  test('give the bundle its version after a plain "changeset version"', async () => {
    const plainVersion = () => outputOf(run(process.execPath, [near('../../../node_modules/@changesets/cli/bin.js'), 'version']));
    await plainVersion();
    expect(await outputOf(version())).toBe('sample 0.1.0\n');
    write({ '.changeset/patch.md': changeset('high', 'patch') });
    await commit();
    await plainVersion();
    expect((await publish('--dry-run')).problem).toContain('The bundle has no version for its newest packages');
    expect(await outputOf(publish('--dry-run', 'high'))).toContain('would publish @sample/high@0.1.1');
    expect(await outputOf(version())).toBe('sample 0.1.1\n');
    expect(await outputOf(version())).toContain('all versions stay');
  });

  test.each(['notice', 'silent'])('a missing login is named before anything is built, at the log level %s', async (level) => {
    await version();
    const env = { ...registry.env, npm_config_userconfig: join(directory, 'no-login'), npm_config_loglevel: level };
    const args = [near('../publish.mjs'), `--registry=${registry.url}`, ...ownName];
    expect((await runChild(process.execPath, args, { cwd: inTree(), env, limitMs })).problem).toMatch(
      /not logged in.*npm login/su,
    );
  });

  test('publish to the registry that the user has named, whatever the settings say', async () => {
    const named = await startSecondRegistry(registry, join(directory, 'named'));
    onTestFinished(named.close);
    appendFileSync(registry.env.npm_config_userconfig, `@acme:registry=${registry.url}\n`);
    await version();
    await pack();
    const args = [near('../publish.mjs'), `--tarballs=${directory}`, ...ownName, 'low'];
    const env = { ...registry.env, pnpm_config_registry: named.url };
    const unclear = await runChild(process.execPath, args, { cwd: inTree(), env, limitMs });
    expect(unclear.problem).toContain('choose one with --registry');
    await outputOf(run(process.execPath, [...args, `--registry=${named.url}`]));
    expect(readdirSync(join(named.storage, '@acme'))).toEqual(['low']);
    expect(existsSync(join(registry.storage, '@acme'))).toBe(false);
  });

  test('publish one package under another scope, and then a patch of what it pins', async () => {
    expect(await outputOf(version())).toBe('@sample/high 0.1.0\n@sample/low 0.1.0\nsample 0.1.0\n');
    await pack();
    expect((await publish(...ownName)).problem).toMatch(/There is no tarball .*sample-0\.1\.0\.tgz/);
    expect(existsSync(join(registry.storage, '@acme'))).toBe(false);
    const first = await outputOf(publish(...ownName, 'high'));
    expect(first.match(/^(published|No tags).*?(?=:|$)/gm)).toEqual([
      'published @acme/low@0.1.0',
      'published @acme/high@0.1.0',
      'No tags',
    ]);

    await commit();
    write({ '.changeset/patch.md': changeset('low', 'patch') });
    await commit();
    expect(await outputOf(version())).toBe('@sample/high 0.1.1\n@sample/low 0.1.1\nsample 0.1.1\n');
    await commit();
    await pack();
    const second = await outputOf(publish(...ownName, 'low'));
    expect(second.match(/^published .*|^\S+ was not named/gm)).toEqual([
      'published @acme/low@0.1.1',
      '@acme/high@0.1.1 was not named',
    ]);
    expect(await git('tag', '--format=%(contents)')).toMatch(
      /^@acme\/low@0\.1\.1\n\n### Patch Changes\n\n.*A patch change\.\s*$/,
    );
    expect(await git('status', '--porcelain')).toBe('');

    const project = join(directory, 'project');
    write({ 'package.json': '{}', 'main.mjs': "import { brand } from '@acme/high';\nconsole.log(brand);\n" }, project);
    await outputOf(run('npm', ['install', '@acme/high', `--registry=${registry.url}`], project));
    expect(await outputOf(run(process.execPath, ['main.mjs'], project))).toBe('@sample/low.Brand\n');
    expect(readManifest(join(project, 'node_modules/@acme/high'))).toMatchObject({
      repository: { url: 'git+https://git.example/acme/r.git' },
      dependencies: { '@acme/low': '0.1.0' },
    });
  });
});
