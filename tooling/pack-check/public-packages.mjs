import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { byName } from './expected-files.mjs';

/**
 * The packages that a release publishes: all that are not private, in the order of their folders.
 *
 * @param {string} root
 */
export function publicPackages(root) {
  return workspacePackages(root).filter(({ manifest }) => manifest.private !== true);
}

/** All packages of the workspace. */
export function workspacePackages(root) {
  const found = [];
  for (const area of ['packages', 'apps', 'tests', 'tests/support', 'tooling']) {
    if (!existsSync(join(root, area))) continue;
    for (const name of readdirSync(join(root, area)).toSorted(byName)) {
      const folder = `${area}/${name}`;
      if (!existsSync(join(root, folder, 'package.json'))) continue;
      found.push({ folder, manifest: readManifest(join(root, folder)) });
    }
  }
  return found;
}

/** The names that users can import from a package: its own name and its subpaths, without the manifest. */
export function entriesOf({ name, exports }) {
  const subpaths = Object.keys(exports).filter((subpath) => subpath !== './package.json');
  return subpaths.map((subpath) => `${name}${subpath.slice(1)}`);
}

/** All files below a folder, relative to it; an empty list if the folder does not exist. */
export function filesBelow(folder) {
  if (!existsSync(folder)) return [];
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return entries.map((entry) =>
    join(entry.parentPath, entry.name)
      .slice(folder.length + 1)
      .replaceAll('\\', '/'),
  );
}

/** The package.json of a folder. */
export function readManifest(directory) {
  return JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));
}

/** Writes a value as indented JSON. */
export function writeJson(file, value) {
  writeFileSync(file, `${JSON.stringify(value, undefined, 2)}\n`);
}
