import { readlinkSync, symlinkSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

/**
 * Copies one of pnpm's links to the same place in a copy of its tree. A link within the tree then leads into the copy. On Windows these
 * links are junctions, whose targets are absolute, and an ordinary user may create no other kind.
 *
 * @param {string} tree
 * @param {string} copy
 * @param {string} path of the link, relative to the tree
 */
export function copyLink(tree, copy, path) {
  const link = join(tree, path);
  const target = resolve(dirname(link), readlinkSync(link));
  const isWithin = target.startsWith(join(tree, sep));
  symlinkSync(isWithin ? relative(dirname(link), target) : target, join(copy, path), 'junction');
}
