import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { bundleCommand } from './bundle-command.mjs';

/**
 * Combines the built packages of a tree into the package `quorate` in `dist/`. Each package keeps its own folder with its programs and
 * data, and imports between packages become relative paths.
 *
 * @param {string} tree
 * @param {readonly string[]} folders the packages, such as `packages/raft`
 */
export async function assemble(tree, folders) {
  const dist = join(tree, 'dist');
  const parts = folders.map((folder) => ({ folder, manifest: readManifest(join(tree, folder)) }));
  const files = new Map(parts.flatMap(({ manifest }) => entries(manifest).map(([name, file]) => [name, join(dist, file)])));
  rmSync(dist, { recursive: true, force: true });
  for (const { folder, manifest } of parts) {
    const directory = join(dist, partName(manifest));
    const { name, version, type, browser } = manifest;
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'package.json'), `${JSON.stringify({ name, version, private: true, type, browser })}\n`);
    for (const part of ['dist', 'bin', 'cjs', 'native', 'page'])
      if (existsSync(join(tree, folder, part))) copyLinked(join(tree, folder, part), join(directory, part), files);
  }
  for (const { manifest } of parts) await bundleCommand(join(dist, partName(manifest)), { isAssembled: true });
}

/**
 * The exports of the combined package: `quorate/raft` for `@quorate/raft`, and the runtime of members as `quorate` itself.
 *
 * @param {string} tree
 * @param {readonly string[]} folders
 */
export function exportsOf(tree, folders) {
  const result = {};
  for (const folder of folders) {
    const manifest = readManifest(join(tree, folder));
    const name = partName(manifest);
    for (const [subpath, target] of Object.entries(manifest.exports)) {
      if (typeof target === 'string' || subpath === './internal') continue;
      const inside = (file) => `./dist/${name}/${file.slice(2)}`;
      result[`./${name}${subpath.slice(1)}`] = { types: inside(target.types), default: inside(target.default) };
    }
  }
  return { '.': result['./server'], ...result, './package.json': './package.json' };
}

function readManifest(folder) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

/** The name of a part: `raft` for `@quorate/raft`. */
function partName({ name }) {
  return name.slice(name.indexOf('/') + 1);
}

/** Every name that a package can be imported by, with its file below dist/. */
function entries(manifest) {
  return Object.entries(manifest.exports).map(([subpath, target]) => [
    `${manifest.name}${subpath.slice(1)}`,
    join(partName(manifest), typeof target === 'string' ? target : target.default),
  ]);
}

/** Source maps are left out, because the package does not contain the sources. */
function isForUsers(path) {
  return !/\.(map|tsbuildinfo)$/.test(path);
}

/** Copies a folder, and rewrites the imports on the way, because writing thousands of files twice takes seconds. */
function copyLinked(source, target, files) {
  mkdirSync(target);
  for (const name of readdirSync(source).filter(isForUsers)) {
    const [from, to] = [join(source, name), join(target, name)];
    const stats = statSync(from);
    if (stats.isDirectory()) copyLinked(from, to, files);
    else if (/\.(m?js|d\.ts)$/.test(name)) writeFileSync(to, linked(readFileSync(from, 'utf8'), to, files), { mode: stats.mode });
    else copyFileSync(from, to);
  }
}

function linked(text, file, files) {
  return text
    .replace(/\n\/\/# sourceMappingURL=\S+\s*$/, '\n')
    .replaceAll(/(['"])(@quorate\/[\w./-]+)\1/g, (all, quote, name) => {
      const target = files.get(name);
      if (target === undefined) return all;
      const path = relative(dirname(file), target).replaceAll('\\', '/');
      return `${quote}${path.startsWith('.') ? path : `./${path}`}${quote}`;
    });
}
