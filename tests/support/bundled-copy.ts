import { execFileSync } from 'node:child_process';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
let copy: string | undefined;

/**
 * Returns the path of a program or config in a copy of the build in which each library is bundled. Loading hundreds of modules one by one
 * is most of the cost of a short-lived process, so this is for tests that start many. The tests of the manual, the runtimes and the
 * tarballs load the modules as they are published.
 */
export function inBundledCopy(path: string): string {
  copy ??= execFileSync(process.execPath, [join(root, 'tooling/setup/testing/copy-bundled.mjs')], { encoding: 'utf8' });
  return join(copy, relative(root, path));
}
