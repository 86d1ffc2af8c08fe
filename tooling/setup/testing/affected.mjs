import { execFileSync, spawnSync } from 'node:child_process';
import { services } from '../../interop/plan.mjs';
import { Problem } from '../problem.mjs';
import { packageOf, readJson, root, withDependents, workspaceFolders } from '../repository.mjs';

const lines = (text) => text.split('\n').filter((line) => line !== '');

/** The files that differ from the commit at which this branch left `base`, including those that are not committed. */
export function changedFiles(base) {
  const git = (...args) =>
    lines(execFileSync('git', ['-c', 'core.quotePath=off', ...args], { cwd: root, encoding: 'utf8', stdio: 'pipe' }));
  try {
    return [
      ...git('diff', '--name-only', '--no-renames', '--merge-base', base),
      ...git('ls-files', '--others', '--exclude-standard'),
    ];
  } catch (error) {
    throw new Problem(`git cannot compare with "${base}": ${error.stderr ?? error}`.trim(), 'name a commit with --since.');
  }
}

/**
 * Returns the packages with a changed file, and those that depend on them. A page of the manual affects the packages whose tests
 * read it, and any other file outside the packages, like a setting of Vitest, affects all.
 */
export function affectedFolders(files) {
  const folders = workspaceFolders();
  const folderOf = (file) => packageOf(file, folders);
  const outside = files.filter((file) => [undefined, 'tooling/vitest'].includes(folderOf(file)));
  if (outside.some((file) => !file.endsWith('.md'))) return folders;
  const changed = new Set(withDependents(files.flatMap((file) => folderOf(file) ?? [])));
  const readers = new Set(outside.flatMap(testsThatName).map(folderOf));
  return folders.filter((folder) => changed.has(folder) || readers.has(folder));
}

function testsThatName(page) {
  const args = ['grep', '--files-with-matches', '--fixed-strings', page.replace(/^docs\//u, ''), '--', '*/test/*'];
  return lines(spawnSync('git', args, { cwd: root, encoding: 'utf8' }).stdout);
}

/** What CI runs, reduced to these packages. The checks are of the whole repository. */
export function stepsFor(folders) {
  const env = { QUORATE_TEST_FOLDERS: folders.join(',') };
  const served = services.filter((name) => folders.includes(`apps/${name}`));
  const isPacked = folders.some((folder) => folder === 'tooling/pack-check' || readJson(folder, 'package.json').private !== true);
  return [
    { name: 'checks', script: 'setup/check.mjs', args: ['format', 'typecheck', 'lint', 'knip', 'sherif', 'tidy'] },
    folders.length > 0 && { name: 'tests', script: 'setup/test.mjs', args: ['--mode=all', '--passWithNoTests'], env },
    served.length > 0 && {
      name: 'clients',
      script: 'interop/test-interop.mjs',
      args: ['--quick', `--service=${served.join(',')}`],
    },
    isPacked && { name: 'packing', script: 'setup/check.mjs', args: ['pack-check'] },
  ].filter((step) => step !== false);
}
