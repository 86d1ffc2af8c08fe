import { existsSync, mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import process from 'node:process';
import { run } from './child.mjs';
import { removeWhenFree, renameWhenFree } from './held-files.mjs';
import { Problem } from './problem.mjs';
import { cacheFolder } from './repository.mjs';

// By default, pnpm and corepack may fetch other versions of themselves. Here they must only report their version.
const quiet = {
  pnpm_config_pm_on_fail: 'ignore',
  COREPACK_ENABLE_NETWORK: '0',
  COREPACK_ENABLE_STRICT: '0',
};

/** The exact version in a `packageManager` field such as `pnpm@12.32.0+sha512.…`. */
export function pinnedVersion(packageManager) {
  const found = /^pnpm@(\d+\.\d+\.\d+)(?:\+.*)?$/.exec(packageManager ?? '');
  if (found === null)
    throw new Problem(
      `packageManager is "${packageManager}", not an exact pnpm version.`,
      'write "pnpm@X.Y.Z" in the root package.json.',
    );
  return found[1];
}

/** Explains an error in the output of npm or pnpm, with a remedy. */
export function explainFetch(output) {
  // This comes first, because pnpm also calls a refused certificate a network error.
  if (/SELF_SIGNED|UNABLE_TO_GET_ISSUER|CERT_|UnknownIssuer|invalid peer certificate/.test(output)) {
    return 'the registry\'s certificate is not trusted. Set npm\'s "cafile" to the certificate of your proxy, then run the command again.';
  }
  if (/ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|network|error sending request/i.test(output)) {
    return 'the package registry cannot be reached. Connect this machine (or set npm\'s "proxy" and "registry"), then run the command again: the first run fetches the tools, later ones need no network.';
  }
  if (/ENOSPC|No space left/.test(output)) return 'the disk is full. Make room, then run the command again.';
  return 'read the output above, fix what it names, then run the command again.';
}

/**
 * The variables that send pnpm to npm's registry, through npm's proxy. pnpm reads the user's .npmrc, but neither npm's variables nor its
 * global settings, which npm passes to a script as variables. A variable that the user has set for pnpm is kept.
 *
 * @param {Readonly<Record<string, string | undefined>>} env
 * @returns {Record<string, string>}
 */
export function registryVariables(env) {
  const variables = {};
  for (const name of ['registry', 'proxy', 'https_proxy', 'noproxy']) {
    const value = settingIn(env, 'npm', name);
    if (value !== undefined && settingIn(env, 'pnpm', name) === undefined) variables[`pnpm_config_${name}`] = value;
  }
  return variables;
}

/**
 * A setting that the environment gives to npm or to pnpm. Both accept lower and upper case, and ignore an empty value.
 *
 * @param {Readonly<Record<string, string | undefined>>} env
 * @param {'npm' | 'pnpm'} manager
 * @param {string} name
 */
export function settingIn(env, manager, name) {
  const variable = `${manager}_config_${name}`;
  return env[variable] || env[variable.toUpperCase()] || undefined;
}

/** Returns an environment in which `pnpm` is the pinned version: the installed one if it matches exactly, otherwise our own copy. */
export async function environmentWithPnpm(packageManager, say) {
  const version = pinnedVersion(packageManager);
  const environment = {
    ...process.env,
    ...registryVariables(process.env),
    ...quiet,
    TURBO_TELEMETRY_DISABLED: '1',
    DO_NOT_TRACK: '1',
    TURBO_NO_UPDATE_NOTIFIER: '1',
  };
  if ((await versionOnPath(environment)) === version) return environment;
  const folder = join(cacheFolder, `pnpm-${version}`);
  const binaries = join(folder, 'node_modules', 'pnpm');
  if (!existsSync(join(binaries, 'pnpm'))) await fetchPnpm(version, folder, say);
  const pathName = Object.keys(environment).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
  return { ...environment, [pathName]: `${binaries}${delimiter}${environment[pathName] ?? ''}` };
}

/** Runs the pnpm that `environment` contains. */
export function runPnpm(args, options) {
  return run('pnpm', args, options);
}

async function versionOnPath(environment) {
  try {
    const answer = await run('pnpm', ['--version'], { cwd: tmpdir(), env: environment, capture: true });
    return answer.code === 0 ? answer.output.trim() : undefined;
  } catch {
    return undefined;
  }
}

/** Fetches pnpm into a temporary folder and renames it, so that an interrupted fetch leaves no incomplete copy. */
async function fetchPnpm(version, folder, say) {
  say(`fetching pnpm ${version} into .cache (once)`);
  const partial = `${folder}.${process.pid}`;
  mkdirSync(partial, { recursive: true });
  try {
    const args = [
      'install',
      '--prefix',
      partial,
      '--no-save',
      '--no-package-lock',
      '--ignore-scripts',
      '--include=optional',
      '--no-audit',
      '--no-fund',
      '--loglevel',
      'error',
    ];
    const npm = await runNpm([...args, `pnpm@${version}`]);
    if (npm.code !== 0) {
      process.stderr.write(npm.output);
      throw new Problem(`npm could not fetch pnpm ${version}.`, explainFetch(npm.output));
    }
    // pnpm is a native program in an optional dependency, which this script puts in place. npm 12 would not run it without approval.
    const placed = await run(process.execPath, [join(partial, 'node_modules', 'pnpm', 'install.js')], { capture: true });
    if (placed.code !== 0) {
      process.stderr.write(placed.output);
      throw new Problem(`pnpm ${version} could not be set up.`, explainFetch(placed.output));
    }
    removeWhenFree(folder);
    await renameWhenFree(partial, folder);
  } finally {
    removeWhenFree(partial);
  }
}

function runNpm(args) {
  const script = process.env.npm_execpath;
  if (script !== undefined && /npm-cli\.c?js$/.test(script))
    return run(process.execPath, [script, ...args], { cwd: cacheFolder, capture: true });
  return run('npm', args, { cwd: cacheFolder, env: process.env, capture: true });
}
