import { existsSync, mkdirSync, readFileSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { isAbsolute, join, relative } from 'node:path';

/** The child processes of the bench, of which a short comparison starts dozens. */
const childPrograms = [
  './dist/systems/member/member-program.js',
  './dist/measure/load/load-process.js',
  './dist/studies/virtual/trial-process.js',
];

/**
 * Bundles the compiled command of a package, with the workspace packages that it imports, into `dist/bundle`. Loading their hundreds
 * of modules one by one is half the cost of starting a member. Does nothing for a package without a command.
 *
 * The bundle refers to pages, workers and third-party packages where they are, so it works only within the tree that it was made in.
 *
 * @param {string} folder
 * @param {{ isAssembled?: boolean }} options `isAssembled`: the folder is part of the package `quorate`, which imports its parts by
 *   relative paths and depends on all third-party packages itself
 */
export async function bundleCommand(folder, { isAssembled = false } = {}) {
  if (!hasCommand(folder)) return;
  // This module is loaded before the dependencies are installed.
  const { build } = await import('rolldown');
  const cwd = realpathSync(folder);
  const dir = join(cwd, 'dist', 'bundle');
  const { output } = await build({
    cwd,
    input: ['./dist/main.js', ...childPrograms.filter((path) => !isAssembled && existsSync(join(cwd, path)))],
    platform: 'node',
    tsconfig: false,
    checks: { bundlerTimings: false, ineffectiveDynamicImport: false, ineffectiveChunkOptimization: false },
    makeAbsoluteExternalsRelative: false,
    plugins: [externalThirdParty(dir, isAssembled), originalLocations(dir, isAssembled)],
    write: false,
    // Without minifying, stack traces have the names of the functions, and each module begins with its path.
    output: { dir, minify: false, comments: false, sourcemap: !isAssembled, sourcemapExcludeSources: true },
  });
  replaceFiles(dir, new Map(output.map(({ fileName, code, source }) => [fileName, code ?? source])));
}

/** True if a compiled package has a command. */
export function hasCommand(folder) {
  return existsSync(join(folder, 'dist', 'main.js'));
}

/** Leaves third-party packages out. In the workspace only the importing package can find them by name, so they get a path. */
function externalThirdParty(dir, isAssembled) {
  const handler = async function (name, importer) {
    if (isAbsolute(name)) return null;
    if (isAssembled || isBuiltin(name)) return { id: name, external: true };
    const found = await this.resolve(name, importer);
    return { id: found === null ? name : relativeUrl(dir, found.id), external: true };
  };
  return { name: 'external-third-party', resolveId: { filter: { id: { exclude: /^(?:\.|@quorate\/)/u } }, handler } };
}

/** Gives each module the `import.meta.url` of its compiled file, and its source map. */
function originalLocations(dir, isAssembled) {
  const name = 'original-locations';
  const id = /[\\/]dist[\\/].+\.js$/u;
  const withUrl = (code, file) =>
    code.replaceAll('import.meta.url', `new URL(${JSON.stringify(relativeUrl(dir, file))}, import.meta.url).href`);
  // Without source maps, only a few modules need the slow call from the bundler into JavaScript.
  if (isAssembled) return { name, transform: { filter: { id, code: 'import.meta.url' }, handler: withUrl } };
  const handler = (file) => ({
    code: withUrl(readFileSync(file, 'utf8'), file),
    map: existsSync(`${file}.map`) ? readFileSync(`${file}.map`, 'utf8') : undefined,
  });
  return { name, load: { filter: { id }, handler } };
}

function relativeUrl(dir, file) {
  return encodeURI(relative(dir, file).replaceAll('\\', '/'));
}

/** Writes only the files that differ, because another test run may be starting members from this folder. */
function replaceFiles(dir, files) {
  mkdirSync(dir, { recursive: true });
  for (const [name, text] of files) {
    const path = join(dir, name);
    if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
  }
  for (const name of readdirSync(dir)) if (!files.has(name)) rmSync(join(dir, name));
}
