import assert from 'node:assert/strict';
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { runChild } from './child.mjs';
import { repack } from './local-tarballs.mjs';
import { startRegistry } from './loopback-registry.mjs';
import { waitingChangesets } from './next-versions.mjs';
import { filesBelow, publicPackages, readManifest, writeJson } from './public-packages.mjs';
import { publishOrder } from './publish-order.mjs';
import { publishDirectory } from './published-form.mjs';
import { buildStage } from './stage.mjs';
import { packAll, packBundle, tarballOf, unpack } from './tarballs.mjs';

const limitMs = 600_000;
const patched = ['interface', 'storage-file'];
const ownName = ['--scope', '@acme', '--repository', 'https://git.example/acme/consensus'];

/**
 * Makes releases of a copy of the stage with the real commands, under another scope and to a registry on loopback: one of everything,
 * and then patches of single packages.
 *
 * @param {{ stage: string, directory: string }} setup
 * @returns {Promise<{ title: string, problem?: string, note?: string }[]>}
 */
export async function tryTwoReleases({ stage, directory }) {
  const copy = join(directory, 'checkout');
  // Packing writes these folders anew, and they have thousands of files.
  const packed = new Set([
    join(stage, 'dist'),
    ...publicPackages(stage).map(({ folder }) => publishDirectory(join(stage, folder))),
  ]);
  cpSync(stage, copy, { recursive: true, verbatimSymlinks: true, filter: (path) => !packed.has(path) });
  const registry = await startRegistry(join(directory, 'verdaccio'));
  const trial = { copy, registry, tarballs: join(copy, '.cache', 'tarballs'), project: join(directory, 'project') };
  const results = [];
  try {
    for (const [title, step] of [
      ['the waiting changesets give versions and changelogs', firstVersions],
      ['a release to a registry on loopback continues after a failure', publishEverything],
      ['no published file names the old scope or repository', readPublished],
      ...patched.map((name) => [
        `a patch to ${name} publishes only that package and the bundle`,
        () => publishPatch(trial, `packages/${name}`),
      ]),
      ['the patches run beside the older versions of the other packages', installPatches],
    ]) {
      const started = performance.now();
      try {
        await step(trial);
      } catch (error) {
        return [...results, { title, problem: error.message }];
      }
      results.push({ title, note: `${((performance.now() - started) / 1000).toFixed(1)} s` });
    }
    return results;
  } finally {
    registry.close();
  }
}

async function firstVersions(trial) {
  await run(trial, 'git', ['init', '--quiet']);
  await versionAndPack(trial);
}

async function publishEverything(trial) {
  const { copy, tarballs, registry } = trial;
  const manifests = [...publishOrder(publicPackages(copy).map(({ manifest }) => manifest)), readManifest(copy)];
  const third = tarballOf(tarballs, manifests[2]);
  const intact = readFileSync(third);
  // npm refuses to publish a private package.
  repack(third, third, (manifest) => (manifest.private = true));
  const failed = await publish(trial);
  assert.match(failed.problem ?? 'it succeeded', /could not publish/);
  assert.deepEqual(failed.published, manifests.slice(0, 2).map(titleOf));
  writeFileSync(third, intact);
  const repeated = await publish(trial);
  succeeded(repeated.problem);
  assert.deepEqual(repeated.published, manifests.slice(2).map(titleOf));
  for (const { name, version } of manifests) assert.deepEqual(await versionsAt(registry, name), [version]);
}

async function readPublished({ copy, project, registry }) {
  const manifests = [...publicPackages(copy).map(({ manifest }) => manifest), readManifest(copy)];
  const parts = manifests.map(({ name }) => name).filter((name) => name.startsWith('@'));
  // The brands of objects are the same in every scope.
  const oldName = `(?<!--filter[= ])(?:${parts.join('|')})(?![\\w-]|\\.\\w)`;
  const outdated = new RegExp(`${oldName}|https://github.com/quorate/quorate|on npm yet|^import .* from 'quorate`, 'm');
  for (const manifest of manifests) {
    const name = publishedName(manifest.name);
    const tarball = join(registry.storage, name, `${name.replace('@acme/', '')}-${manifest.version}.tgz`);
    const folder = unpack(tarball, join(`${project}-published`, name));
    for (const path of filesBelow(folder)) {
      const found = outdated.exec(readFileSync(join(folder, path), 'utf8'))?.[0];
      assert.equal(found, undefined, `${path} of ${name} says "${found}"`);
    }
  }
}

async function publishPatch(trial, folder) {
  const { copy, registry } = trial;
  const { name } = readManifest(join(copy, folder));
  appendFileSync(join(copy, folder, 'src', 'index.ts'), "export const patch = 'applied';\n");
  writeFileSync(join(copy, '.changeset', 'patch.md'), `---\n'${name}': patch\n---\n\nA patch.\n`);
  succeeded(await buildStage(copy, [folder]));
  const all = () => [...publicPackages(copy).map(({ manifest }) => manifest), readManifest(copy)];
  const countVersions = async () => (await Promise.all(all().map((one) => versionsAt(registry, one.name)))).flat().length;
  const before = await countVersions();
  await versionAndPack(trial);
  const { problem, published } = await publish(trial);
  succeeded(problem);
  const expected = [readManifest(join(copy, folder)), readManifest(copy)];
  assert.deepEqual(published, expected.map(titleOf));
  assert.equal(await countVersions(), before + expected.length);
}

/** `server` and its other dependencies were published before the patches, and must accept them. */
async function installPatches(trial) {
  const { project, registry } = trial;
  mkdirSync(project);
  writeJson(join(project, 'package.json'), { private: true, type: 'module', dependencies: { '@acme/server': '0.1.0' } });
  // The registry on loopback has only this scope, so protobufjs comes from the one that npm is set to.
  const args = ['install', '--no-audit', '--ignore-scripts', `--@acme:registry=${registry.url}`];
  succeeded((await runChild('npm', args, { cwd: project, limitMs })).problem);
  const scope = join(project, 'node_modules', '@acme');
  for (const name of readdirSync(scope)) {
    assert.equal(readManifest(join(scope, name)).version, patched.includes(name) ? '0.1.1' : '0.1.0', name);
    assert.ok(!existsSync(join(scope, name, 'node_modules', '@acme')), `${name} has copies of its own`);
  }
  for (const name of patched) assert.match(readFileSync(join(scope, name, 'CHANGELOG.md'), 'utf8'), /A patch\./);
  writeFileSync(join(project, 'main.js'), patchedMember);
  assert.match(await run(trial, process.execPath, ['main.js'], project), /^applied applied 5$/m);
}

const patchedMember = `import { patch as ofInterface } from '@acme/interface';
import { openMember } from '@acme/server';
import { patch as ofStorage } from '@acme/storage-file';

const state = { name: 'counter', initial: { total: 0 }, apply: (own, add) => (own.total += add) };
const open = () => openMember({ name: 'n1', members: { n1: 'memory://n1' }, transport: 'memory', directory: 'data', state });
const first = await open();
await first.execute(2);
await first.close();
const second = await open();
console.log(ofInterface, ofStorage, await second.execute(3));
await second.close();
`;

async function versionAndPack(trial) {
  const { copy, tarballs } = trial;
  // A changelog names the commit that added its changeset.
  await run(trial, 'git', ['add', '.changeset']);
  await run(trial, 'git', ['commit', '--quiet', '-m', 'Add changesets']);
  await run(trial, process.execPath, [script('version.mjs')]);
  assert.deepEqual(waitingChangesets(copy), []);
  const changed = publicPackages(copy).filter(({ manifest }) => !existsSync(tarballOf(tarballs, manifest)));
  succeeded((await packAll(copy, tarballs, changed)) ?? (await packBundle(copy, tarballs)));
}

async function publish({ copy, tarballs, registry: { url, env } }) {
  const args = [script('publish.mjs'), ...ownName, '--tarballs', tarballs, '--registry', url];
  const { output, problem } = await runChild(process.execPath, args, { cwd: copy, env, limitMs });
  return { problem, published: output.match(/(?<=^published ).+/gm) ?? [] };
}

async function versionsAt({ url }, name) {
  return Object.keys((await (await fetch(`${url}${publishedName(name)}`)).json()).versions ?? {});
}

async function run({ copy, registry: { env } }, command, args, cwd = copy) {
  const { output, problem } = await runChild(command, args, { cwd, env, limitMs });
  succeeded(problem);
  return output;
}

function succeeded(problem) {
  if (problem !== undefined) throw new Error(problem);
}

function script(name) {
  return fileURLToPath(new URL(name, import.meta.url));
}

function publishedName(name) {
  return `@acme/${name.replace('@quorate/', '')}`;
}

function titleOf({ name, version }) {
  return `${publishedName(name)}@${version}`;
}
