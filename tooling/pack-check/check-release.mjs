import { join } from 'node:path';
import { tryBundles } from './bundles.mjs';
import { installConsumers, tryConsumers } from './consumers.mjs';
import { documentProblems, inspectTarball } from './inspect-tarball.mjs';
import { tryJest } from './jest-recipes.mjs';
import { writeLocalTarballs } from './local-tarballs.mjs';
import { tryGitUrl, tryOnePackage } from './one-package.mjs';
import { tryPackageManagers } from './package-managers.mjs';
import { publicPackages, readManifest } from './public-packages.mjs';
import { publishOrder } from './publish-order.mjs';
import { trySmallMember } from './small-member.mjs';
import { stageRelease } from './stage.mjs';
import { packAll, packBundle, tarballOf } from './tarballs.mjs';
import { tryTwoReleases } from './two-releases.mjs';
import { tryWalkthroughs } from './walkthroughs.mjs';

/**
 * Runs all checks before a release, for the public packages of a tree. `directory` is an empty folder outside the tree.
 *
 * @param {string} root
 * @param {string} directory
 * @param {readonly string[]} [pages] selects the checks that read these pages
 * @returns {Promise<{ title: string, problems: readonly string[], files?: readonly string[], note?: string | undefined }[]>}
 */
export async function checkRelease(root, directory, pages) {
  if (pages !== undefined)
    return (await checkTarballs(root, directory, (within) => tryPages(within, pages), { pages })).map(withProblemList);
  // These run in parallel, because they are independent and most of their steps use one core.
  const parts = [checkTarballs(root, directory, tryWithNpm)];
  if (hasBundle(root)) parts.push(tryGitUrl(root, join(directory, 'git URL')));
  return (await Promise.all(parts)).flat().map(withProblemList);
}

/**
 * Runs the checks that need no registry. Like {@link checkRelease}, it leaves the tarballs in the folder `tarballs` of `directory`.
 *
 * @param {string} root
 * @param {string} directory
 * @param {readonly string[]} names only these packages and their dependencies are built, but all if the bundle is among them
 * @returns {ReturnType<typeof checkRelease>}
 */
export async function checkOffline(root, directory, names) {
  const only = names.includes(readManifest(root).name) ? undefined : withDependencies(publicPackages(root), names);
  return (await checkTarballs(root, directory, () => [], { only })).map(withProblemList);
}

function withDependencies(packages, names) {
  const manifests = packages.map(({ manifest }) => manifest);
  const named = manifests.filter(({ name }) => names.includes(name));
  const needed = publishOrder(manifests, named);
  return packages.filter(({ manifest }) => needed.includes(manifest));
}

function withProblemList({ problem, ...result }) {
  return { problems: problem === undefined ? [] : [problem], ...result };
}

/** The checks of Quorate's own packages need its root, which is the bundle. */
function hasBundle(root) {
  return readManifest(root).private !== true;
}

async function checkTarballs(root, directory, laterChecks, { pages, only } = {}) {
  const stage = join(directory, 'stage');
  const tarballs = join(directory, 'tarballs');
  const packages = only ?? publicPackages(root);
  const chosen = packages.filter(({ folder }) => pages?.some((page) => page.startsWith(`${folder}/`)) ?? true);
  const results = [];
  // The later checks have no meaning if one of these steps failed.
  const step = async (title, work) => {
    const started = performance.now();
    const problem = await work;
    const note = `${((performance.now() - started) / 1000).toFixed(1)} s`;
    results.push({ title, note, problem });
    return problem === undefined;
  };
  if (!(await step('builds from an empty dist', stageRelease(root, stage, pages && ['--noCheck'], packages)))) return results;
  if (!(await step(`packs ${packages.length} packages`, packAll(stage, tarballs, packages)))) return results;
  if (hasBundle(root) && only === undefined && (pages?.some((page) => !page.includes('/')) ?? true)) {
    if (!(await step('packs the bundle', packBundle(stage, tarballs)))) return results;
    results.push({ title: 'the documents of the bundle', problems: documentProblems(tarballOf(tarballs, readManifest(stage))) });
  }
  for (const { folder, manifest } of chosen) {
    const { packed, problems } = await inspectTarball(stage, folder, tarballOf(tarballs, manifest));
    results.push({ title: `${manifest.name} ${manifest.version}`, note: `${packed.length} files`, files: packed, problems });
  }
  const within = (name) => ({ root, stage, tarballs, packages, directory: join(directory, name) });
  if (chosen.length > 0) {
    if (!(await step('installs into empty consumers', installConsumers(within('consumers'))))) return results;
    const built = new Set(packages.map(({ manifest }) => manifest.name));
    const absent = publicPackages(root)
      .map(({ manifest }) => manifest.name)
      .filter((name) => !built.has(name));
    results.push(...(await tryConsumers({ ...within('consumers'), packages: chosen, absent })));
  }
  return hasBundle(root) ? [...results, ...(await laterChecks(within))] : results;
}

async function tryPages(within, pages) {
  const setup = within('member');
  writeLocalTarballs(setup, join(setup.directory, 'packed'));
  const ofJest = (pages?.includes('docs/guides/testing.md') ?? true) ? await tryJest(setup) : [];
  return [...ofJest, ...(await tryWalkthroughs(setup, pages))];
}

async function tryWithNpm(within) {
  const installWithNpm = async () => [
    ...(await tryOnePackage(within('npm'))),
    ...(await tryPages(within)),
    ...(await trySmallMember(within('member'))),
    ...(await tryPackageManagers(within('member'))),
  ];
  const others = async () => [...(await tryTwoReleases(within('registry'))), ...(await tryBundles(within('consumers')))];
  return (await Promise.all([installWithNpm(), others()])).flat();
}
