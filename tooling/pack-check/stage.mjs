import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { compilerEnvironment } from '../setup/compiler-environment.mjs';
import { copyLink } from '../setup/copy-link.mjs';
import { runChild } from './child.mjs';
import { publicPackages, workspacePackages } from './public-packages.mjs';

const rootFiles = [
  'package.json',
  'pnpm-workspace.yaml',
  'tsconfig.base.json',
  'LICENSE',
  'README.md',
  'CHANGELOG.md',
  '.changeset',
];
/** Folders that are not copied to the staging directory: builds, installed packages, caches and tests. */
const leftOut = new Set(['dist', 'node_modules', 'test', 'bench', '.turbo', '.cache']);

/**
 * Copies the public packages to an empty place and builds them there, because the compiler never removes the output of deleted files, and
 * because members of tests that run at the same time use the workspace's `dist`. Returns the problem, if there is one.
 *
 * @param {string} root
 * @param {string} stage
 * @param {readonly string[]} flags further arguments for the compiler
 * @param {readonly { folder: string }[]} packages those to build, which must include their dependencies
 */
export async function stageRelease(root, stage, flags = [], packages = publicPackages(root)) {
  mkdirSync(stage, { recursive: true });
  for (const file of rootFiles)
    if (existsSync(join(root, file))) cpSync(join(root, file), join(stage, file), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(stage, 'node_modules'), 'junction');
  const folders = packages.map(({ folder }) => folder);
  // pnpm also has to know the other packages and their versions, so their manifests are copied.
  for (const { folder } of workspacePackages(root)) {
    mkdirSync(join(stage, folder), { recursive: true });
    cpSync(join(root, folder, 'package.json'), join(stage, folder, 'package.json'));
  }
  for (const folder of folders) {
    for (const name of readdirSync(join(root, folder)))
      if (!leftOut.has(name)) cpSync(join(root, folder, name), join(stage, folder, name), { recursive: true });
    if (existsSync(join(root, folder, 'node_modules'))) copyDependencies(root, stage, join(folder, 'node_modules'));
  }
  return buildStage(stage, folders, flags);
}

/** Compiles packages of a stage, and bundles their pages. Returns the problem, if there is one. */
export async function buildStage(stage, folders, flags = []) {
  const tsc = join(stage, 'node_modules', 'typescript', 'bin', 'tsc');
  const { problem } = await runChild(process.execPath, [tsc, '-b', ...flags, ...folders], {
    cwd: stage,
    env: compilerEnvironment(),
    limitMs: 300_000,
  });
  if (problem !== undefined) return problem;
  const vite = join(stage, 'node_modules', 'vite', 'bin', 'vite.js');
  for (const cwd of folders.map((folder) => join(stage, folder)).filter((folder) => existsSync(join(folder, 'vite.config.ts')))) {
    const page = await runChild(process.execPath, [vite, 'build'], { cwd, limitMs: 300_000 });
    if (page.problem !== undefined) return page.problem;
  }
  return undefined;
}

/** Copies the links of a `node_modules` folder and of its scopes, so that those between packages lead to the copies. */
function copyDependencies(root, stage, folder) {
  mkdirSync(join(stage, folder));
  for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
    if (entry.isSymbolicLink()) copyLink(root, stage, join(folder, entry.name));
    else if (entry.name.startsWith('@')) copyDependencies(root, stage, join(folder, entry.name));
  }
}
