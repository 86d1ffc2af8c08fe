import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { assemble } from '../setup/one-package.mjs';
import { runChild } from './child.mjs';
import { publicPackages } from './public-packages.mjs';
import { writePublishedBundle, writePublishedPackage } from './published-form.mjs';
import { readTarball } from './tar.mjs';

const limitMs = 180_000;

/** Packs the public packages of a stage, with `workspace:` and `catalog:` replaced. Returns the problem, if there is one. */
export async function packAll(stage, tarballs, packages = publicPackages(stage)) {
  mkdirSync(tarballs, { recursive: true });
  const folders = packages.map(({ folder }) => folder);
  for (const folder of folders) writePublishedPackage(stage, folder);
  return pack(stage, tarballs, ['-r', ...folders.flatMap((folder) => ['--filter', `./${folder}`])]);
}

/** Combines the packages of a stage into the root's package, and packs it. Returns the problem, if there is one. */
export async function packBundle(stage, tarballs) {
  const folders = publicPackages(stage).map(({ folder }) => folder);
  await assemble(stage, folders);
  writePublishedBundle(stage);
  return pack(stage, tarballs, []);
}

async function pack(stage, tarballs, selection) {
  // The stage was just built from nothing, so that the scripts `prepack` and `prepare`, which build again, are not needed.
  const args = [...selection, '--config.ignore-scripts=true', 'pack', '--pack-destination', tarballs];
  const { problem } = await runChild('pnpm', args, { cwd: stage, limitMs });
  return problem;
}

/** Unpacks a tarball below a directory, and returns the package's folder. */
export function unpack(tarball, directory) {
  mkdirSync(directory, { recursive: true });
  readTarball(tarball, ['-x'], directory);
  return join(directory, 'package');
}

/** The path of a package's tarball. */
export function tarballOf(tarballs, { name, version }) {
  return join(tarballs, `${name.replace('@', '').replace('/', '-')}-${version}.tgz`);
}
