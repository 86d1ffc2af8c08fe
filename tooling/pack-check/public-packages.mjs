import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { workspaceFolders } from '../setup/repository.mjs';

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
  return workspaceFolders(root).map((folder) => ({ folder, manifest: readManifest(join(root, folder)) }));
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
