// npm run release:publish: builds, packs and checks the packages, gives them the user's scope and repository, publishes them, dependencies
// first, and tags them in git. Versions that the registry has are skipped, so a failed run can be repeated.
// Its static imports need nothing installed: a fresh clone has no node_modules, and neither has the workflow's job that may publish.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { commandLine } from '../setup/child.mjs';
import { settingIn } from '../setup/pnpm.mjs';
import { prepare } from '../setup/prepare.mjs';
import { Problem, runMain } from '../setup/problem.mjs';
import { during } from '../setup/progress.mjs';
import { runChild } from './child.mjs';
import { chosenPackages } from './chosen-packages.mjs';
import { changesSinceBundle, waitingChangesets } from './next-versions.mjs';
import { applyNames, releaseNames } from './own-name.mjs';
import { provenanceFlags, publicRegistry } from './provenance.mjs';
import { publicPackages, readManifest } from './public-packages.mjs';
import { publishOptions } from './publish-options.mjs';
import { publishedVersions } from './published-versions.mjs';
import { tagReleases } from './release-tags.mjs';
import { isSameRegistry } from './same-registry.mjs';
import { scratchFolder } from './scratch-folder.mjs';
import { tarballOf, unpack } from './tarballs.mjs';

const root = process.cwd();
const limitMs = 300_000;
const again = 'fix that and run the command again. It skips what is published.';

await runMain(async () => {
  const options = publishOptions(process.argv.slice(2), process.env);
  const { names, chosen, others } = planRelease(options);
  const scopeSetting = `${names.scope}:registry`;
  // The bundle may have no scope, but must not go to the public registry while its parts go to a private one.
  const registry = options.registry ?? (await configuredRegistry(scopeSetting));
  // A scope's registry in an .npmrc takes precedence over --registry.
  const where = [`--registry=${registry}`, `--${scopeSetting}=${registry}`];
  if (!options.dryRun) await checkLogin(registry, where);
  const missing = await missingAt(where, [...chosen, ...others]);
  const toPublish = chosen.filter((release) => missing.includes(release));
  for (const { title } of chosen.filter((release) => !missing.includes(release))) print(`${title} is there already`);
  if (options.dryRun) for (const { title } of toPublish) print(`would publish ${title} to ${registry}`);
  else if (toPublish.length > 0) await publishAll(toPublish, { ...options, names, registry, where });
  await warnOfOlderVersions(
    where,
    others.filter((release) => missing.includes(release)),
  );
  if (!options.dryRun) for (const line of await tagReleases(root, chosen, names.rewrite)) print(line);
  return 0;
});

function planRelease(options) {
  const parts = publicPackages(root);
  const bundle = readManifest(root);
  const names = releaseNames({ parts: parts.map(({ manifest }) => manifest), bundle }, options);
  const all = [...parts, { folder: '.', manifest: bundle }].map(({ folder, manifest }) => {
    const name = names.nameOf(manifest.name);
    return { folder, manifest, name, version: manifest.version, title: `${name}@${manifest.version}` };
  });
  const manifests = all.map(({ manifest }) => manifest);
  const chosen = chosenPackages(manifests, options.packages, names.nameOf).map((manifest) => all[manifests.indexOf(manifest)]);
  const unversioned = chosen.find(({ version }) => version === '0.0.0');
  if (unversioned !== undefined)
    throw new Problem(`${unversioned.name} has no version yet.`, 'run "npm run release:version", and commit the result.');
  if (chosen.some(({ folder }) => folder === '.') && changesSinceBundle(root).length > 0)
    throw new Problem(
      'The bundle has no version for its newest packages.',
      'run "npm run release:version", and commit the result.',
    );
  if (waitingChangesets(root).length > 0)
    print('Changesets are waiting. Only "npm run release:version" gives their packages new versions.');
  return { names, chosen, others: all.filter((release) => !chosen.includes(release)) };
}

/** The registry of npm's settings. A variable that names another one shows that the user may mean that, so nothing is guessed. */
async function configuredRegistry(scopeSetting) {
  const registry = (await npmSetting(scopeSetting)) ?? (await npmSetting('registry'));
  const ofPnpm = settingIn(process.env, 'pnpm', 'registry');
  if (ofPnpm === undefined || isSameRegistry(ofPnpm, registry)) return registry;
  throw new Problem(
    `pnpm_config_registry names ${ofPnpm}, but npm's settings name ${registry}.`,
    'choose one with --registry URL.',
  );
}

async function npmSetting(key) {
  const { output, problem } = await runChild('npm', ['config', 'get', key], { cwd: root, limitMs });
  if (problem !== undefined) throw new Problem(problem, again);
  return output.trim() === 'undefined' ? undefined : output.trim();
}

async function missingAt(where, releases) {
  const { names, problem } = await publishedVersions(releases, { root, flags: where });
  if (problem !== undefined) throw new Problem(`The registry did not say which versions it has: ${problem}`, again);
  return releases.filter(({ name }) => !names.includes(name));
}

/** The bundle, and a package that pins another's exact version, pass a patch on to their users only with a release of their own. */
async function warnOfOlderVersions(where, leftOut) {
  if (leftOut.length === 0) return;
  const anyVersions = leftOut.map((release) => ({ ...release, version: '*' }));
  const neverPublished = await missingAt(where, anyVersions);
  for (const { title } of anyVersions.filter((release) => !neverPublished.includes(release)))
    print(`${title} was not named, so its users keep an older version, with the packages that it pins or contains`);
}

async function publishAll(releases, { names, registry, where, tag, tarballs: given }) {
  const scratch = scratchFolder();
  // Packing adds settings for pnpm to the environment, of which npm would warn.
  const env = { ...process.env };
  const tarballs = given ?? (await packAndCheck(scratch, releases));
  // All are prepared first, so that a bad tarball is found while nothing is published.
  const packed = releases.map(({ manifest }, i) => named(tarballOf(tarballs, manifest), join(scratch, `package-${i}`), names));
  const provenance = provenanceFlags(registry, await publicRegistry(), process.env);
  const flags = ['--ignore-scripts', '--loglevel=warn', ...where, ...provenance, ...(tag === undefined ? [] : [`--tag=${tag}`])];
  for (const [i, { title }] of releases.entries()) {
    // npm gets the terminal, because it may ask for a second factor.
    const { status } = spawnSync(...commandLine('npm', ['publish', packed[i], ...flags]), { cwd: root, env, stdio: 'inherit' });
    if (status === 0) print(`published ${title}`);
    // The answer may have been lost, or a setting such as min-release-age may have hidden the version.
    else if (await isPublished(title, where)) print(`${title} is there already`);
    else throw new Problem(`npm could not publish ${title} to ${registry}, for the reason above.`, again);
  }
}

/**
 * Notices a missing login before the build, and before a private registry refuses to list its versions. Trusted publishing logs in only
 * during `npm publish`, and some registries lack `npm whoami`, so nothing but a refusal counts.
 */
async function checkLogin(registry, where) {
  if (process.env.ACTIONS_ID_TOKEN_REQUEST_URL || process.env.NPM_ID_TOKEN) return;
  const { problem } = await runChild('npm', ['whoami', ...where], { cwd: root, limitMs });
  if (/\b(?:ENEEDAUTH|E401)\b/u.test(problem ?? ''))
    throw new Problem(
      `You are not logged in to ${registry}.`,
      `run "npm login --registry ${registry}", and then this command again.`,
    );
}

/** Returns the folder of the tarballs. */
async function packAndCheck(directory, releases) {
  Object.assign(process.env, await prepare());
  const { checkOffline } = await import('./check-release.mjs');
  const names = releases.map(({ manifest }) => manifest.name);
  const results = await during('building, packing and checking', () => checkOffline(root, directory, names));
  const problems = results.flatMap(({ title, problems: texts }) => texts.map((text) => `✗ ${title}: ${text}`));
  if (problems.length > 0) throw new Problem(`${problems.join('\n')}\nNothing was published.`, again);
  return join(directory, 'tarballs');
}

function named(tarball, directory, names) {
  const advice = 'leave out --tarballs, or give it the folder .cache/tarballs after "npm run release:dry".';
  if (!existsSync(tarball)) throw new Problem(`There is no tarball ${tarball}.`, advice);
  let folder;
  try {
    folder = unpack(tarball, directory);
  } catch (error) {
    throw new Problem(`${tarball} could not be unpacked: ${error.message}`, advice);
  }
  // Packing again would give other bytes than "changeset publish" does.
  if (!names.isOwn) return tarball;
  applyNames(folder, names);
  return folder;
}

async function isPublished(title, where) {
  const { output, problem } = await runChild('npm', ['view', title, 'version', ...where], { cwd: root, limitMs });
  return problem === undefined && output.trim() !== '';
}

function print(line) {
  process.stdout.write(`${line}\n`);
}
