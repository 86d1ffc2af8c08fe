import { existsSync } from 'node:fs';
import { basename } from 'node:path';

/**
 * Returns the bundle of a child's module if the build has one, because it starts much sooner. It is not for a process that imports a
 * config, whose parts would then run on second copies of our packages.
 */
export function bundled(module: string): string {
  const bundle = `bundle/${basename(module)}`;
  return existsSync(new URL(`../../../dist/${bundle}.js`, import.meta.url)) ? bundle : module;
}
