import { mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import process from 'node:process';
import { runChild } from './child.mjs';
import { writeJson } from './public-packages.mjs';

const limitMs = 300_000;
/** Users have the latest releases, whatever this repository pins. */
const latest = (name, command) => ['npm', 'exec', '--yes', `--package=${name}@latest`, '--', command];
const managers = { pnpm: latest('pnpm', 'pnpm'), Yarn: latest('@yarnpkg/cli-dist', 'yarn') };
const program = `import assert from 'node:assert/strict';
import { testCluster } from '@quorate/testing';
import '@quorate/transport-zeromq';

const cluster = await testCluster({ state: { name: 'counter', initial: { total: 1 }, apply: (state, n) => (state.total += n) } });
assert.equal(await cluster.members.n1.execute(2), 3);
await cluster.close();
`;

/**
 * Installs the latest npm, which is newer than the one that comes with Node, and returns a PATH on which it comes first.
 *
 * @param {string} directory
 */
export async function pathWithLatestNpm(directory) {
  mkdirSync(directory, { recursive: true });
  const args = ['install', `--prefix=${directory}`, '--no-save', '--no-audit', '--no-fund', '--ignore-scripts', 'npm@latest'];
  const { problem } = await runChild('npm', args, { cwd: directory, limitMs });
  if (problem !== undefined) throw new Error(problem);
  return `${join(directory, 'node_modules', '.bin')}${delimiter}${process.env.PATH}`;
}

/**
 * Installs a package with pnpm and with Yarn as the manual says, and runs it. `directory` has the folder `packed`.
 *
 * @param {{ directory: string }} setup
 */
export async function tryPackageManagers({ directory }) {
  // Yarn does not read npm's settings, and pnpm does not read its variables.
  const registry = await runChild('npm', ['config', 'get', 'registry'], { cwd: directory, limitMs });
  const env = {
    YARN_HTTPS_CA_FILE_PATH: process.env.npm_config_cafile,
    ...process.env,
    YARN_NPM_REGISTRY_SERVER: registry.output.trim(),
    pnpm_config_registry: registry.output.trim(),
    YARN_GLOBAL_FOLDER: join(directory, 'yarn-cache'),
    YARN_ENABLE_TELEMETRY: '0',
  };
  const results = [];
  for (const [name, manager] of Object.entries(managers)) {
    const cwd = join(directory, name);
    mkdirSync(cwd);
    writeJson(join(cwd, 'package.json'), { private: true });
    writeFileSync(join(cwd, 'main.mjs'), program);
    const run = async (command, ...args) => (await runChild(command, args, { cwd, env, limitMs })).problem;
    const problem =
      (await run(process.execPath, '../packed/add-resolutions.mjs')) ??
      (await run(...manager, 'add', '../packed/testing.tgz', '../packed/transport-zeromq.tgz')) ??
      (await run(...manager, 'node', 'main.mjs'));
    results.push({ title: `the packed folder installs with ${name}`, problem });
  }
  return results;
}
