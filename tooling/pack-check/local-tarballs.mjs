import { cpSync, mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeWhenFree } from '../setup/held-files.mjs';
import { readManifest, writeJson } from './public-packages.mjs';
import { writeTarball } from './tar.mjs';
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
    writeTarball(target, scratch);
  } finally {
    removeWhenFree(scratch);
  }
}
