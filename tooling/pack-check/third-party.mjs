import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * The installed third-party packages that some packages of the workspace depend on: their folders by name. Consumers get the same versions
 * without a registry, so that the check works offline and does not depend on new releases. An optional dependency for another
 * platform is not installed, and has no folder.
 *
 * @param {readonly string[]} folders of packages, each with its own `node_modules`
 * @param {(name: string) => boolean} isOurs
 * @returns {Map<string, string | undefined>}
 */
export function thirdParties(folders, isOurs) {
  const found = new Map();
  for (const folder of folders) look(namesIn(folder), join(folder, 'node_modules'), isOurs, found);
  return found;
}

/** Adds one package by its name, with all packages that it depends on. */
export function installed(name, modules, found = new Map()) {
  look([name], modules, () => false, found);
  return found;
}

function namesIn(folder) {
  const { dependencies, optionalDependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return Object.keys({ ...dependencies, ...optionalDependencies });
}

function look(names, modules, isOurs, found) {
  for (const name of names) {
    if (isOurs(name)) continue;
    if (!existsSync(join(modules, name))) {
      found.getOrInsert(name, undefined);
      continue;
    }
    const real = realpathSync(join(modules, name));
    const known = found.get(name);
    if (known === real) continue;
    if (known !== undefined) throw new Error(`two versions of ${name} are installed: ${known} and ${real}`);
    found.set(name, real);
    look(namesIn(real), modulesAround(real, name), isOurs, found);
  }
}

/** pnpm puts the dependencies of a package beside it: those of `…/node_modules/@types/node` are in `…/node_modules`. */
function modulesAround(real, name) {
  return name.startsWith('@') ? dirname(dirname(real)) : dirname(real);
}
