import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { SourceFile } from './source-file.ts';

/** The root of the checkout. */
export const root: string = dirname(dirname(dirname(dirname(fileURLToPath(import.meta.url)))));

/** All files that git tracks or would add; pictures have an empty text. Ignored files and the frozen fixtures are not checked. */
export function repositoryFiles(): readonly SourceFile[] {
  const isText = (path: string): boolean => !/\.(png|svg|gif|ico|webp|woff2)$/.test(path);
  return repositoryPaths().map((path) => ({ path, text: isText(path) ? readFileSync(join(root, path), 'utf8') : '' }));
}

/** The sizes of all files, including binary ones. */
export function repositorySizes(): readonly { readonly path: string; readonly bytes: number }[] {
  return repositoryPaths().map((path) => ({ path, bytes: lstatSync(join(root, path)).size }));
}

function repositoryPaths(): readonly string[] {
  const list = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    cwd: root,
    encoding: 'utf8',
  });
  return list
    .split('\0')
    .filter((path) => path !== '' && !path.startsWith('tests/compat/fixtures/') && existsSync(join(root, path)))
    .toSorted();
}
