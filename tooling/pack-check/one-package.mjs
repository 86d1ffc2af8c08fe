import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { exportsOf } from '@quorate/setup/one-package.mjs';
import { runChild } from './child.mjs';
import { publicPackages, readManifest } from './public-packages.mjs';
import { tarballOf } from './tarballs.mjs';

/** An installation from a git URL fetches the tools and builds all packages. */
const limitMs = 600_000;
const version = ['quorate-kv', '--', '--version'];
const view = ['--call', `node "${fileURLToPath(new URL('view-installed.mjs', import.meta.url))}"`];
/** A short measurement of one protocol. It starts real members and clients from the place where npm installed them. */
const measure = ['compare', '--protocols=raft', '--transports=tcp', '--storages=file', '--workloads=put', '--loops=closed'];
const briefly = '--quick --repeats=1 --seconds=1 --warm-up=1 --failover-trials=0 --detector-seconds=0 --load-steps=2'.split(' ');

/**
 * Installs the root as the package `quorate` with npm alone, from its tarball, and uses it. That needs the registry.
 *
 * @param {{ stage: string, tarballs: string, place: string }} setup
 * @returns {Promise<{ title: string, problem: string | undefined }[]>}
 */
export async function tryOnePackage({ stage, tarballs, directory }) {
  const manifest = readManifest(stage);
  const folders = publicPackages(stage).map(({ folder }) => folder);
  const tarball = tarballOf(tarballs, manifest);
  const commands = [version, view, ['quorate-bench', '--', ...measure, ...briefly]];
  return [
    { title: `${manifest.name} exports every package`, problem: exportsProblem(manifest, exportsOf(stage, folders)) },
    { title: `${manifest.name} from its tarball, with npm alone`, problem: await tryInstalled(directory, tarball, commands) },
  ];
}

/**
 * Installs it from a git URL of the last commit, which npm builds itself into the same files.
 *
 * @param {string} root
 * @param {string} place
 * @returns {Promise<{ title: string, problem: string | undefined }[]>}
 */
export async function tryGitUrl(root, directory) {
  const manifest = readManifest(root);
  const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim();
  const problem = await tryInstalled(directory, `git+${pathToFileURL(root).href}#${commit}`, [
    version,
    view,
    ['quorate-bench', '--', '--version'],
  ]);
  return [{ title: `${manifest.name} from its git URL, with npm alone`, problem }];
}

function exportsProblem({ exports }, expected) {
  if (JSON.stringify(exports) === JSON.stringify(expected)) return undefined;
  return `write this into the package.json of the root:\n"exports": ${JSON.stringify(expected, undefined, 2)}`;
}

async function tryInstalled(cwd, source, commands) {
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, 'package.json'), '{ "private": true }\n');
  for (const args of [
    ['install', '--no-audit', '--no-fund', '--prefer-offline', '--allow-git=root', source],
    ...commands.map((command) => ['exec', '--offline', ...command]),
  ]) {
    const { problem } = await npm(args, cwd);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function npm(args, cwd) {
  // npm would otherwise pass on the name of the package manager that started this check.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_config_user_agent$/i.test(name)));
  return runChild('npm', args, { cwd, env, limitMs });
}
