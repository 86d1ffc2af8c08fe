import { readFileSync, readdirSync, existsSync } from 'node:fs';
import os from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The root of the checkout. `import.meta.dirname` is missing in old versions of Node, which still have to print our messages. */
export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

/** The folder for generated files that are kept between runs and ignored by git. */
export const cacheFolder = join(root, '.cache');

/** How many tests with clusters of processes run at once. Each gets two cores, but they wait so much that any machine sustains two. */
export const clustersAtATime = Math.max(2, (os.availableParallelism?.() ?? 0) >> 1);

/** Reads a JSON file below the root. */
export function readJson(...path) {
  return JSON.parse(readFileSync(join(root, ...path), 'utf8'));
}

/** All folders of the workspace that contain a package, in a fixed order. */
export function workspaceFolders(tree = root) {
  const folders = [];
  for (const area of ['packages', 'apps', 'tests', 'tests/support', 'tooling']) {
    if (!existsSync(join(tree, area))) continue;
    for (const name of readdirSync(join(tree, area)).toSorted()) {
      if (existsSync(join(tree, area, name, 'package.json'))) folders.push(`${area}/${name}`);
    }
  }
  return folders;
}

/** The folder of the package that contains a path, which is absolute or relative to the root. */
export function packageOf(path, folders = workspaceFolders()) {
  const inside = `${relative(root, resolve(root, path)).replaceAll('\\', '/')}/`;
  return folders.find((folder) => inside.startsWith(`${folder}/`));
}

/** These packages and all that they or their tests depend on. */
export function withDependencies(folders) {
  return closure(folders, dependsOn);
}

/** These packages and all that depend on them, the nearest first. */
export function withDependents(folders) {
  return closure(folders, (manifest, other) => dependsOn(other, manifest));
}

function dependsOn({ dependencies, devDependencies, optionalDependencies }, { name }) {
  return name in { ...dependencies, ...devDependencies, ...optionalDependencies };
}

/** @returns {string[]} */
function closure(folders, isLinked) {
  const manifests = new Map(workspaceFolders().map((folder) => [folder, readJson(folder, 'package.json')]));
  const found = new Set(folders);
  // A Set's iterator also visits what is added meanwhile.
  for (const folder of found)
    for (const [other, manifest] of manifests) if (isLinked(manifests.get(folder), manifest)) found.add(other);
  return [...found];
}
