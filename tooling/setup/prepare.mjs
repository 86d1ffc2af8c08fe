import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import process from 'node:process';
import { buildProblem, generate } from './compile.mjs';
import { checkNode } from './node-version.mjs';
import { linkCommands } from './own-commands.mjs';
import { environmentWithPnpm, explainFetch, pinnedVersion, runPnpm, settingIn } from './pnpm.mjs';
import { Problem } from './problem.mjs';
import { during, say } from './progress.mjs';
import { cacheFolder, readJson, root, workspaceFolders } from './repository.mjs';

const stampFile = join(cacheFolder, 'installed');

/**
 * Prepares everything that a command needs: checks Node's version, and provides the pinned pnpm, the dependencies and the generated codecs.
 * Returns the environment in which `pnpm` and `turbo` run. Steps that are up to date are skipped.
 */
export async function prepare() {
  const manifest = readJson('package.json');
  checkNode(manifest.engines.node);
  mkdirSync(cacheFolder, { recursive: true });
  const env = await environmentWithPnpm(manifest.packageManager, say);
  await install(env);
  await generate();
  return env;
}

/** Runs turbo from the root, with the given arguments. */
export function runTurbo(args, env, options = {}) {
  return runPnpm(['exec', 'turbo', ...args], { cwd: root, env, ...options });
}

/** Builds all packages, or those that turbo's arguments select, and prints the current one. */
export async function build(env, args = []) {
  const built = await during('building', (at) => {
    const onLine = (line) => {
      const task = /^(\S+):build: cache (?:hit|miss)/.exec(line);
      if (task !== null) at(task[1]);
    };
    return runTurbo(['run', 'build', '--output-logs=new-only', ...args], env, { capture: true, onLine });
  });
  if (built.code !== 0) throw buildProblem(built.output);
  linkCommands(root, readJson('package.json').bin);
}

/** A hash that changes whenever an install could have a different result: over the lockfile, the workspace settings and all manifests. */
export function installStamp(folders = workspaceFolders()) {
  const hash = createHash('sha256').update(`${process.version} ${process.platform} ${process.arch}\n`);
  const files = ['pnpm-lock.yaml', 'pnpm-workspace.yaml', 'package.json', ...folders.map((folder) => `${folder}/package.json`)];
  for (const file of files) hash.update(`${file}\n`).update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

/**
 * True if a tree needs no install. "npm install" removes packages that the root does not list, while pnpm's .modules.yaml still
 * records them as installed. That file is therefore deleted if the tools or zeromq's dependencies are missing.
 */
export function isInstalled(tree, stamp) {
  const notes = join(tree, 'node_modules', '.modules.yaml');
  if (!existsSync(join(tree, 'node_modules', 'turbo')) || lacksZeromqLoader(tree)) {
    rmSync(notes, { force: true });
    return false;
  }
  const noted = join(tree, '.cache', 'installed');
  return existsSync(notes) && existsSync(noted) && readFileSync(noted, 'utf8') === stamp;
}

/**
 * True if zeromq's loader, cmake-ts, is missing. Only a member with --transport zeromq loads it, so nothing else would notice.
 */
function lacksZeromqLoader(tree) {
  const zeromq = join(tree, 'packages', 'transport-zeromq', 'node_modules', 'zeromq');
  if (!existsSync(zeromq)) return false;
  const folders = createRequire(join(realpathSync(zeromq), 'package.json')).resolve.paths('cmake-ts') ?? [];
  return !folders.some((folder) => folder.startsWith(realpathSync(tree)) && existsSync(join(folder, 'cmake-ts')));
}

async function install(env) {
  const stamp = installStamp();
  if (isInstalled(root, stamp)) return;
  await installLocked(root, env);
  writeFileSync(stampFile, stamp);
}

/** Installs what the lockfile of a workspace lists. Only packages that pnpm has never fetched need a network. */
export async function installLocked(cwd, env) {
  // pnpm has checked the age of each release when it wrote the lockfile. To check again, it would fetch the metadata of every package.
  const args = ['install', '--frozen-lockfile', '--trust-lockfile', '--prefer-offline', '--reporter=append-only'];
  // pnpm has no variable for this setting.
  const cafile = settingIn(env, 'npm', 'cafile');
  if (cafile !== undefined) args.push(`--config.cafile=${cafile}`);
  const result = await during('installing dependencies', () => runPnpm(args, { cwd, env, capture: true }));
  if (result.code !== 0) {
    process.stderr.write(result.output);
    throw new Problem('pnpm could not install the dependencies.', explainInstall(result.output));
  }
}

/** Explains why pnpm could not install, with a remedy. */
export function explainInstall(output) {
  if (!output.includes('OUTDATED_LOCKFILE')) return explainFetch(output);
  const pnpm = `pnpm@${pinnedVersion(readJson('package.json').packageManager)}`;
  return `a package.json changed without the lockfile. Run "npx ${pnpm} install" and commit pnpm-lock.yaml.`;
}
