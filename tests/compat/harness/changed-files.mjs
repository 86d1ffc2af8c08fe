import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Returns the files of a folder that are gone, or that differ from the commit which first added them. The reference is git's history,
 * because a list of checksums could be edited together with a file. Throws if that history is incomplete.
 *
 * @param {string} folder
 * @returns {string[]}
 */
export function changedFiles(folder) {
  const git = (...words) => execFileSync('git', words, { cwd: folder, encoding: 'utf8' }).trim();
  if (git('rev-parse', '--is-shallow-repository') !== 'false')
    throw new Error('The stored data is compared with its first commits. Run "git fetch --unshallow".');

  const additions = ['--full-history', '--topo-order', '-m', '--root', '--no-renames', '--diff-filter=A'];
  const log = git('log', ...additions, '--format=', '--raw', '--no-abbrev', '--relative', '-z', '--', '.');
  // The log ends with the oldest commit, so that one counts if a file was removed and added again.
  const firstHashes = new Map([...log.replaceAll('\0', '\n').matchAll(/ (\w+) A\n(.+)/gu)].map(([, hash, path]) => [path, hash]));
  if (firstHashes.size === 0) throw new Error(`No commit has added a file to ${folder}.`);

  const paths = [...firstHashes.keys()];
  const present = paths.filter((path) => existsSync(join(folder, path)));
  const hashes = git('hash-object', '--no-filters', '--', ...present).split('\n');
  return paths.filter((path) => hashes[present.indexOf(path)] !== firstHashes.get(path));
}
