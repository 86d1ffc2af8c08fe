// Finds the code that reads a file by the paths in its text, because a graph of imports has no pages, data or started programs.
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { packageOf, root, workspaceFolders } from '../repository.mjs';

/**
 * Returns the changed files and all code outside `src` that names one, however indirectly.
 *
 * @param {readonly string[]} changed
 * @param {readonly string[]} files all files of the repository
 */
export function withReaders(changed, files) {
  const [known, folders] = [new Set(files), workspaceFolders()];
  const readers = files
    .filter((file) => /\.(?:ts|[cm]?js)$/u.test(file) && !file.includes('/src/'))
    // It reads the whole manual, but only for a release. No test calls it.
    .filter((file) => file !== 'tests/compat/record/record-promised.mjs')
    .map((file) => {
      const bases = [posix.dirname(file), packageOf(file, folders) ?? '.', '.'];
      // The tooling names many files that it only selects, or that are samples. It reads others by relative paths.
      const paths = pathsIn(file).filter((path) => !file.startsWith('tooling/') || path.startsWith('.'));
      return { file, matchers: paths.map((path) => matcher(path, bases, known)) };
    });
  const found = new Set(changed);
  for (const read of found)
    for (const { file, matchers } of readers) if (matchers.some((matches) => matches(read))) found.add(file);
  return [...found];
}

/** What looks like a file's name outside comments, with `*` for each computed part. Below `docs`, a final `*` is any page. */
function pathsIn(file) {
  const code = readFileSync(join(root, file), 'utf8').replaceAll(/^ *(?:\/\/|\/?\*).*/gmu, '');
  const words = `${code} ${code.replaceAll(/\$\{[^{}]*\}/gu, '*')}`.match(/[\w@*./-]+/gu);
  return [...new Set(words)].filter((word) => /[\w*]\.(?:ts|[cm]?js|json|txt|md|svg|png|webp)$|\bdocs\/.*\*$/u.test(word));
}

/** A path means the file that it leads to from the reader, its package or the root. Failing that, it means all files that end like it. */
function matcher(path, bases, known) {
  const exact = bases.map((base) => posix.join(base, path)).filter((file) => known.has(file));
  if (exact.length > 0) return (file) => exact.includes(file);
  const tail = path.replace(/^(?:[.*]*\/)+/u, '').replace(/\*$/u, '*.md');
  const pattern = new RegExp(`/${tail.replaceAll('.', '\\.').replaceAll('*', '.*')}$`, 'u');
  // A bare pattern such as `*.mjs` would otherwise link all packages.
  const scope = /^\*[^/]*(?<!\.md)$/u.test(tail) ? bases[1] : '';
  return (file) => file.startsWith(scope) && pattern.test(`/${file}`);
}
