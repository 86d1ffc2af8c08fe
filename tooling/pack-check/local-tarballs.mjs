import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readManifest, writeJson } from './public-packages.mjs';
import { tarballOf, unpack } from './tarballs.mjs';

/**
 * Copies the tarballs of a release into a folder, as `raft.tgz` and so on. Their dependencies on each other name those files, which npm
 * resolves beside the tarball, so any subset installs without a registry that has them. pnpm and Yarn need add-resolutions.mjs first.
 *
 * @param {{ tarballs: string, packages: readonly { manifest: any }[] }} release
 * @param {string} folder
 */
export function writeLocalTarballs({ tarballs, packages }, folder) {
  const files = new Map(packages.map(({ manifest: { name } }) => [name, `${name.split('/')[1]}.tgz`]));
  mkdirSync(folder, { recursive: true });
  cpSync(new URL('add-resolutions.mjs', import.meta.url), join(folder, 'add-resolutions.mjs'));
  for (const { manifest } of packages) {
    repack(tarballOf(tarballs, manifest), join(folder, files.get(manifest.name)), (packed) => {
      for (const ranges of [packed.dependencies ?? {}, packed.optionalDependencies ?? {}])
        for (const name of Object.keys(ranges)) if (files.has(name)) ranges[name] = `file:${files.get(name)}`;
    });
  }
}

/** Copies a tarball with a changed manifest. */
export function repack(source, target, changeManifest) {
  const scratch = mkdtempSync(join(tmpdir(), 'quorate-repack-'));
  try {
    const folder = unpack(source, scratch);
    const manifest = readManifest(folder);
    changeManifest(manifest);
    writeJson(join(folder, 'package.json'), manifest);
    execFileSync('tar', ['-czf', target, '-C', scratch, 'package']);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
