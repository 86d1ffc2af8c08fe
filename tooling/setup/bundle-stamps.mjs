import { createHash } from 'node:crypto';
import { existsSync, lstatSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const inputs = ['packages', 'apps', 'tests/support', 'tooling/setup', 'pnpm-lock.yaml', 'tsconfig.base.json', 'tsconfig.json'];
const installRecord = 'node_modules/.modules.yaml';
const outputs = ['dist/bundle', 'dist/site'];
/** No bundler reads these. Other tools write to the hidden ones all the time. */
const noInput =
  /\/(?:node_modules|\.[^/]+|dist\/(?:bundle|site))$|^(?:packages|apps)\/[^/]+\/(?:test|coverage)$|^apps\/examples$/u;

/**
 * Calls `bundle` for each package, unless neither the tree's code nor the package's bundles have changed since the last call. The
 * bundlers are not incremental, and would otherwise take several seconds before every test run.
 *
 * @param {string} tree
 * @param {readonly string[]} folders
 * @param {(folder: string) => Promise<void>} bundle
 */
export async function bundleOutdated(tree, folders, bundle) {
  if (folders.length === 0) return;
  // The inputs are read first, so that a file which is saved meanwhile counts as a change the next time.
  const ofInputs = fingerprint(tree, [...inputs, installRecord]);
  for (const folder of folders) {
    const file = join(tree, '.cache', 'bundled', folder);
    const stamp = () => `${ofInputs} ${fingerprint(join(tree, folder), outputs)}`;
    if (existsSync(file) && readFileSync(file, 'utf8') === stamp()) continue;
    await bundle(folder);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, stamp());
  }
}

/** A hash of the names, sizes and change times of all files at or below some paths. */
function fingerprint(base, paths) {
  const hash = createHash('sha256');
  const add = (path) => {
    const stats = lstatSync(`${base}/${path}`, { throwIfNoEntry: false });
    if (stats === undefined) return;
    if (!stats.isDirectory()) hash.update(`${path} ${stats.size} ${stats.ctimeMs}\n`);
    else for (const name of readdirSync(`${base}/${path}`)) if (!noInput.test(`${path}/${name}`)) add(`${path}/${name}`);
  };
  for (const path of paths) add(path);
  return hash.digest('hex');
}
