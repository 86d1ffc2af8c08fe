// npm run release:publish: publishes the tarballs that "npm run release:dry" has made and checked, dependencies first, and tags them
// in git. Versions that the registry has are skipped, so that only changed packages are released, and a failed run can be repeated.
// The tarballs are published, not the packages: changesets would pack up to ten at a time, and each packing empties a `dist` that the
// next one's compiler reads.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { commandLine } from '@quorate/setup/child.mjs';
import { Problem, runMain } from '@quorate/setup/problem.mjs';
import { runChild } from './child.mjs';
import { runChangesets, waitingChangesets } from './next-versions.mjs';
import { provenanceFlags, publicRegistry } from './provenance.mjs';
import { publicPackages, readManifest } from './public-packages.mjs';
import { publishOrder } from './publish-order.mjs';
import { publishedVersions } from './published-versions.mjs';
import { tarballOf } from './tarballs.mjs';

const root = process.cwd();
const tarballs = join(root, '.cache', 'tarballs');
const limitMs = 300_000;
const scopeSetting = '@quorate:registry';
const again = 'fix that and run the command again. It skips what is published.';

await runMain(async () => {
  const options = readOptions();
  const manifests = [...publishOrder(publicPackages(root).map(({ manifest }) => manifest)), readManifest(root)];
  const missing = manifests.find((manifest) => !existsSync(tarballOf(tarballs, manifest)));
  if (missing !== undefined)
    throw new Problem(`There is no tarball of ${missing.name} ${missing.version}.`, 'run "npm run release:dry" first.');
  if (waitingChangesets(root).length > 0)
    print('Changesets are waiting. Only "npm run release:version" gives their packages new versions.');
  // The bundle has no scope, but must not go to the public registry while its parts go to a private one.
  const registry = options.registry ?? (await npmSetting(scopeSetting)) ?? (await npmSetting('registry'));
  await publishMissing(manifests, { ...options, registry });
  if (options['dry-run']) return 0;
  // The workflow's action reads the lines "New tag: …" and creates a release for each.
  const { output, problem } = await runChangesets(root, 'tag');
  if (problem !== undefined) throw new Problem(`Everything is published, but not tagged in git: ${problem}`, again);
  process.stdout.write(output);
  return 0;
});

function readOptions() {
  const usage = 'write "npm run release:publish -- [--registry URL] [--tag DIST-TAG] [--dry-run]".';
  let values;
  try {
    ({ values } = parseArgs({
      options: { registry: { type: 'string' }, tag: { type: 'string' }, 'dry-run': { type: 'boolean' } },
    }));
  } catch (error) {
    throw new Problem(error.message, usage);
  }
  // npm ignores an invalid address with a warning, and would publish to its default registry.
  if (values.registry !== undefined && !(/^https?:\/\//.test(values.registry) && URL.canParse(values.registry)))
    throw new Problem(`The registry "${values.registry}" is not an http or https URL.`, usage);
  // npm takes the flag for itself if the "--" before it is missing.
  return { ...values, 'dry-run': values['dry-run'] === true || process.env.npm_config_dry_run === 'true' };
}

async function npmSetting(key) {
  const { output, problem } = await runChild('npm', ['config', 'get', key], { cwd: root, limitMs });
  if (problem !== undefined) throw new Problem(problem, again);
  return output.trim() === 'undefined' ? undefined : output.trim();
}

async function publishMissing(manifests, { registry, tag, 'dry-run': dryRun }) {
  // A scope's registry in an .npmrc takes precedence over --registry.
  const where = [`--registry=${registry}`, `--${scopeSetting}=${registry}`];
  const provenance = provenanceFlags(registry, await publicRegistry(), process.env);
  const flags = [...where, ...provenance, ...(tag === undefined ? [] : [`--tag=${tag}`])];
  const { names, problem } = await publishedVersions(manifests, { root, flags: where });
  if (problem !== undefined) throw new Problem(`The registry did not say which versions it has: ${problem}`, again);
  for (const manifest of manifests) {
    const title = `${manifest.name}@${manifest.version}`;
    if (names.includes(manifest.name)) print(`${title} is there already`);
    else if (dryRun) print(`would publish ${title} to ${registry}`);
    else if (publish(manifest, flags)) print(`published ${title}`);
    // The answer may have been lost, or a setting such as min-release-age may have hidden the version.
    else if (await isPublished(title, where)) print(`${title} is there already`);
    else throw new Problem(`npm could not publish ${title} to ${registry}, for the reason above.`, again);
  }
}

function publish(manifest, flags) {
  const args = ['publish', tarballOf(tarballs, manifest), '--loglevel=warn', ...flags];
  // npm gets the terminal, because it may ask for a second factor.
  return spawnSync(...commandLine('npm', args), { cwd: root, stdio: 'inherit' }).status === 0;
}

async function isPublished(title, where) {
  const { output, problem } = await runChild('npm', ['view', title, 'version', ...where], { cwd: root, limitMs });
  return problem === undefined && output.trim() !== '';
}

function print(line) {
  process.stdout.write(`${line}\n`);
}
