// No path of the machine is passed to tar as an argument. GNU tar, which Git Bash has, takes the "C:" of a path for the name of a host, and
// its backslashes for escapes. The tar of Windows and macOS has no flag --force-local.
import { execFileSync } from 'node:child_process';
import { closeSync, copyFileSync, openSync } from 'node:fs';
import { join } from 'node:path';

/** Runs tar with `args` on a gzipped tarball, in the folder `cwd`. Returns its output. */
export function readTarball(tarball, args, cwd = '.') {
  const file = openSync(tarball, 'r');
  try {
    return execFileSync('tar', ['-z', '-f', '-', ...args], { cwd, stdio: [file, 'pipe', 'pipe'], encoding: 'utf8' });
  } finally {
    closeSync(file);
  }
}

/** Packs the folder `package` of a scratch folder into a gzipped tarball. */
export function writeTarball(tarball, scratch) {
  execFileSync('tar', ['-czf', 'package.tgz', 'package'], { cwd: scratch });
  copyFileSync(join(scratch, 'package.tgz'), tarball);
}
