import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { inParallel, runChild } from './child.mjs';
import { loadWithImport, loadWithRequire, typeScriptSettings, typesOfAll, typesOfAllFromCommonJs } from './consumer-programs.mjs';
import { firstExample } from './first-example.mjs';
import { entriesOf, writeJson } from './public-packages.mjs';
import { tarballOf } from './tarballs.mjs';
import { installed, thirdParties } from './third-party.mjs';

const here = dirname(fileURLToPath(import.meta.url));
const toolLimitMs = 120_000;
/** An example prints its output and ends within a second or two. The limit is much longer for the sake of busy machines. */
const exampleLimitMs = 60_000;

/**
 * Installs three consumers that have only the tarballs: one with ECMAScript modules, one with CommonJS, one with TypeScript. They are
 * outside the workspace, so that they cannot find any of its files. Returns the problem, if there is one.
 *
 * @param {{ stage: string, tarballs: string, place: string, packages: readonly { folder: string, manifest: any }[] }} setup
 */
export async function installConsumers({ stage, tarballs, directory, packages }) {
  const names = packages.map(({ manifest }) => manifest.name);
  const ours = packages.map(({ manifest }) => [manifest.name, `file:${tarballOf(tarballs, manifest)}`]);
  const folders = packages.map(({ folder }) => join(stage, folder));
  // Our declarations use types of Node, which TypeScript programs for Node have installed.
  const types = installed('@types/node', join(here, 'node_modules'));
  const others = [...thirdParties(folders, (name) => names.includes(name)), ...types];
  // pnpm would look up even a dependency for another platform. The override "-" removes it.
  const sourceOf = (folder) => (folder === undefined ? '-' : `file:${folder}`);
  const overrides = Object.fromEntries([...ours, ...others.map(([name, folder]) => [name, sourceOf(folder)])]);
  mkdirSync(directory, { recursive: true });
  writeJson(join(directory, 'package.json'), { private: true });
  // JSON is also YAML. With an empty cache, the result does not depend on what this machine has installed before.
  const cacheDir = join(directory, 'empty-cache');
  writeJson(join(directory, 'pnpm-workspace.yaml'), { packages: ['esm', 'commonjs', 'typescript'], overrides, cacheDir });
  const dependencies = Object.fromEntries(names.map((name) => [name, '*']));
  for (const [name, type] of Object.entries({ esm: 'module', commonjs: 'commonjs', typescript: 'module' })) {
    mkdirSync(join(directory, name));
    const more = name === 'typescript' ? { '@types/node': '*' } : {};
    writeJson(join(directory, name, 'package.json'), { name, private: true, type, dependencies: { ...dependencies, ...more } });
  }
  // Without hoisting, a package finds only its own dependencies, not those of its neighbours.
  const args = ['install', '--offline', '--config.hoist=false', '--ignore-scripts', '--no-frozen-lockfile'];
  const { problem } = await runChild('pnpm', args, { cwd: directory, limitMs: toolLimitMs });
  return problem;
}

/**
 * Uses the packages like their users: loads and type-checks every entry, starts every program and runs every first example.
 * An example is left out if it imports one of the `absent` packages, which a release of single packages has not built.
 *
 * @param {{ root: string, stage: string, directory: string, packages: readonly { folder: string, manifest: any }[], absent: readonly string[] }} setup
 * @returns {Promise<{ title: string, problem?: string | undefined, note?: string }[]>}
 */
export async function tryConsumers({ root, stage, directory, packages, absent }) {
  const entries = packages.flatMap(({ manifest }) => entriesOf(manifest));
  const examples = packages
    .map(({ folder }) => ({ folder, example: readExample(stage, folder) }))
    .filter(({ example }) => !absent.some((name) => example !== undefined && imports(example.code, name)));
  writeFileSync(join(directory, 'esm', 'main.js'), loadWithImport(entries));
  writeFileSync(join(directory, 'commonjs', 'main.js'), loadWithRequire(entries));
  writeFileSync(join(directory, 'typescript', 'main.ts'), typesOfAll(entries));
  writeFileSync(join(directory, 'typescript', 'legacy.cts'), typesOfAllFromCommonJs(entries));
  for (const { folder, example } of examples)
    if (example !== undefined) writeFileSync(join(directory, 'typescript', `${nameOf(folder)}.ts`), example.code);
  writeJson(join(directory, 'typescript', 'tsconfig.json'), typeScriptSettings);
  const tsc = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  const node =
    (title, cwd, args, limitMs = toolLimitMs) =>
    async () => ({
      title,
      ...(await runChild(process.execPath, args, { cwd, limitMs })),
    });
  const first = [
    node('TypeScript consumer', join(directory, 'typescript'), [tsc, '-p', '.', '--pretty', 'false']),
    node('ESM consumer', join(directory, 'esm'), ['main.js']),
    node('CommonJS consumer', join(directory, 'commonjs'), ['main.js']),
    ...packages.flatMap(({ manifest }) =>
      Object.entries(manifest.bin ?? {}).map(([name, file]) =>
        node(`${name} --help`, join(directory, 'esm'), [join('node_modules', manifest.name, file), '--help'], exampleLimitMs),
      ),
    ),
  ];
  const results = await inParallel(first, 2, (run) => run());
  // The compiler writes the JavaScript of the examples even if it reports errors.
  return [...results, ...(await inParallel(examples, 2, (one) => tryExample(directory, one)))];
}

async function tryExample(directory, { folder, example }) {
  const title = `${folder}: first example`;
  if (example === undefined) return { title, problem: 'README.md has no `ts` block below "## Example"' };
  if (example.reason !== undefined) return { title, note: `type-checked, but not run alone: ${example.reason}` };
  // Each example runs in a folder of its own, because it may write files.
  const cwd = join(directory, 'typescript', 'runs', nameOf(folder));
  mkdirSync(cwd, { recursive: true });
  const program = join(directory, 'typescript', 'out', `${nameOf(folder)}.js`);
  return { title, ...(await runChild(process.execPath, [program], { cwd, limitMs: exampleLimitMs })) };
}

function imports(code, name) {
  return new RegExp(`['"]${RegExp.escape(name)}['"/]`, 'u').test(code);
}

function readExample(stage, folder) {
  return firstExample(readFileSync(join(stage, folder, 'README.md'), 'utf8'));
}

function nameOf(folder) {
  return `example-${folder.replaceAll('/', '-')}`;
}
