import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import { bundleCommand, hasCommand } from './bundle-command.mjs';
import { bundleOutdated } from './bundle-stamps.mjs';
import { compilerEnvironment } from './compiler-environment.mjs';
import { Problem } from './problem.mjs';
import { cacheFolder, readJson, root } from './repository.mjs';
import { withLock } from './with-lock.mjs';

/**
 * Generates the codecs, and builds some packages with one run of the compiler. Where turbo has nothing cached, that is much faster.
 * Callers take turns, because pnpm and changesets start the scripts of several packages at once.
 *
 * @param {readonly string[]} folders
 * @param {readonly string[]} flags further arguments for the compiler
 */
export function compile(folders, flags = []) {
  const built = folders.filter((folder) => readJson(folder, 'package.json').scripts?.build !== undefined);
  return withLock(join(cacheFolder, 'compile.lock'), async () => {
    await runTool('packages/codec-protobuf/scripts/generate.mjs', []);
    if (built.length > 0) await runTool('node_modules/typescript/bin/tsc', ['-b', ...flags, ...built]);
    await bundle(built);
  });
}

/** Bundles the commands and pages of compiled packages, unless they are up to date. */
export function bundle(folders) {
  const bundled = folders.filter((folder) => hasCommand(join(root, folder)) || hasPage(folder));
  return bundleOutdated(root, bundled, async (folder) => {
    await bundleCommand(join(root, folder));
    if (hasPage(folder)) await runTool('node_modules/vite/bin/vite.js', ['build'], join(root, folder));
  });
}

/** Generates the codecs, without which editors and tests cannot load the sources. */
export function generate() {
  return compile([]);
}

function hasPage(folder) {
  return existsSync(join(root, folder, 'vite.config.ts'));
}

async function runTool(script, args, cwd = root) {
  // Vitest sets NODE_ENV, with which Vite would build another page than for users.
  const env = { ...compilerEnvironment(), NODE_ENV: 'production' };
  try {
    await promisify(execFile)(process.execPath, [join(root, script), ...args], { cwd, env, maxBuffer: 1 << 26 });
  } catch ({ stdout, stderr }) {
    throw buildProblem(`${stdout}${stderr}`);
  }
}

/** The failure of a build that has printed `output`. */
export function buildProblem(output) {
  return new Problem(`${output}The build failed.`, 'fix the errors above and run the command again.');
}
