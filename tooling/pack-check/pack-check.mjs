// npm run release:dry: builds, packs, inspects, installs and uses the packages of a release. Publishes nothing.
//   --list     the files of every tarball
//   --keep     leaves the stage and the consumers where they are, and says where
//   PAGE…      only the checks that read these pages, such as docs/tutorial.md; leaves no tarballs to publish
import { cpSync, existsSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { prepare } from '../setup/prepare.mjs';
import { root } from '../setup/repository.mjs';
import { totalLine } from '../setup/testing/test-reports.mjs';
import { pathWithLatestNpm } from './package-managers.mjs';

Object.assign(process.env, await prepare());
// It imports tools that a fresh clone has only now.
const { checkRelease } = await import('./check-release.mjs');
const pages = process.argv.slice(2).filter((arg) => !arg.startsWith('--'));
const keep = process.argv.includes('--keep');
// Node resolves symbolic links, so the real path is needed.
const directory = mkdtempSync(join(realpathSync(tmpdir()), 'quorate-release-'));
for (const name of ['tarballs', 'failed-tarballs']) rmSync(join(root, '.cache', name), { recursive: true, force: true });
try {
  process.env.PATH = await pathWithLatestNpm(join(directory, 'latest-npm'));
  const results = await checkRelease(root, directory, pages.length > 0 ? pages : undefined);
  const failed = results.filter((result) => result.problems.length > 0).length;
  for (const { title, files = [], problems, note } of results) {
    process.stdout.write(`${problems.length === 0 ? '✓' : '✗'} ${title}${note === undefined ? '' : ` (${note})`}\n`);
    if (process.argv.includes('--list')) for (const file of files) process.stdout.write(`    ${file}\n`);
    for (const text of problems) process.stdout.write(`    ${text.replaceAll('\n', '\n    ')}\n`);
  }
  process.stdout.write(`${totalLine(results.length - failed, failed)}\n`);
  process.exitCode = failed > 0 ? 1 : 0;
  // The workflow publishes what is in .cache/tarballs, so tarballs that failed go elsewhere.
  const kept = join(root, '.cache', failed === 0 ? 'tarballs' : 'failed-tarballs');
  if (pages.length === 0 && existsSync(join(directory, 'tarballs')))
    cpSync(join(directory, 'tarballs'), kept, { recursive: true });
} finally {
  if (keep) process.stdout.write(`kept: ${directory}\n`);
  else rmSync(directory, { recursive: true, force: true });
}
