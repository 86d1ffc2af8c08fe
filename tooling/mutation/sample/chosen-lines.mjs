import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../options.mjs';

const isProduct = (file) => /^(?:packages|apps)\/[^/]+\/src\/.+(?<!\.d)\.ts$/u.test(file);
const isTooling = (file) => /^tooling\/[^/]+\/(?!test\/|repository\/).+\.(?:ts|mjs)$/u.test(file);

/**
 * Returns the source files below `paths`, each with its ranges of lines that differ from the commit `since`. Without either, these are
 * all lines of the packages and apps.
 *
 * @param {string} root
 * @param {{ paths: readonly string[], since?: string | undefined }} choice
 * @returns {{ file: string, ranges: [first: number, last: number][] }[]}
 */
export function chosenLines(root, { paths, since }) {
  const isSource = (file) => isProduct(file) || ((paths.length > 0 || since !== undefined) && isTooling(file));
  const list = (...args) =>
    git(root, 'ls-files', '--others', '--exclude-standard', ...args)
      .split('\n')
      .filter((file) => isSource(file) && existsSync(join(root, file)));
  const empty = paths.find((path) => list('--cached', '--', path).length === 0);
  if (empty !== undefined) throw new UsageError(`there is no source file at ${empty}`);
  const files = list('--cached', '--', ...paths).toSorted();
  const changed = since === undefined ? new Map() : changedLines(root, since);
  for (const file of since === undefined ? files : list()) changed.set(file, [[1, Infinity]]);
  return files.map((file) => ({ file, ranges: changed.get(file) ?? [] })).filter(({ ranges }) => ranges.length > 0);
}

function changedLines(root, since) {
  const diff = git(
    root,
    'diff',
    '--unified=0',
    '--no-prefix',
    '--no-color',
    '--no-ext-diff',
    '--find-renames',
    '--merge-base',
    since,
    '--',
  );
  return new Map(
    diff.split(/^diff --git /mu).map((part) => {
      const hunks = [...part.matchAll(/^@@ \S+ \+(\d+)(?:,([1-9]\d*))? @@/gmu)];
      return [
        /^\+\+\+ (.+)$/mu.exec(part)?.[1],
        hunks.map(([, first, count = 1]) => [Number(first), Number(first) + Number(count) - 1]),
      ];
    }),
  );
}

function git(cwd, ...args) {
  try {
    return execFileSync('git', ['-c', 'core.quotePath=off', ...args], {
      cwd,
      encoding: 'utf8',
      stdio: 'pipe',
      maxBuffer: 1 << 28,
    });
  } catch (error) {
    throw new UsageError(`git ${args[0]} failed: ${String(error.stderr ?? error).trim()}`);
  }
}
