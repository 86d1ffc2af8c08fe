import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { runChild } from './child.mjs';
import { publicPackages, readManifest } from './public-packages.mjs';

/** The names of the changesets that no release has used yet. */
export function waitingChangesets(root) {
  return readdirSync(join(root, '.changeset')).filter((name) => name.endsWith('.md') && name !== 'README.md');
}

/** Runs a command of changesets. */
export function runChangesets(root, command) {
  const program = join(root, 'node_modules', '@changesets', 'cli', 'bin.js');
  return runChild(process.execPath, [program, command], { cwd: root, limitMs: 300_000 });
}

/**
 * Turns the waiting changesets into versions and changelogs. changesets ignores the root, which is the bundle of all packages, so that
 * gets its version here. Returns the problem, if there is one.
 */
export async function applyChangesets(root) {
  const before = new Map(publicPackages(root).map(({ manifest }) => [manifest.name, manifest.version]));
  const { problem } = await runChangesets(root, 'version');
  if (problem !== undefined) return problem;
  const changes = publicPackages(root)
    .map(({ manifest: { name, version } }) => ({ name, from: before.get(name), to: version }))
    .filter(({ from, to }) => from !== to);
  if (changes.length > 0) raiseBundle(root, changes);
  return undefined;
}

/**
 * The bundle's next version. It is outside the caret range of the present one if any package left its own; otherwise it takes the
 * largest step that keeps it inside.
 *
 * @param {string} version
 * @param {readonly { from: string, to: string }[]} changes
 */
export function bundleVersion(version, changes) {
  const steps = changes.map(({ from, to }) => {
    const [old, next] = [numbersOf(from), numbersOf(to)];
    const position = next.findIndex((number, i) => number !== old[i]);
    return { position, breaks: position <= (old[0] === 0 ? 1 : 0) };
  });
  const [major, minor, patch] = numbersOf(version);
  const breaks = steps.some((step) => step.breaks);
  if (major === 0) return breaks ? `0.${minor + 1}.0` : `0.${minor}.${patch + 1}`;
  if (breaks) return `${major + 1}.0.0`;
  return steps.some(({ position }) => position === 1) ? `${major}.${minor + 1}.0` : `${major}.${minor}.${patch + 1}`;
}

function numbersOf(version) {
  return version.split(/[.-]/, 3).map(Number);
}

function raiseBundle(root, changes) {
  const { name, version: present } = readManifest(root);
  const version = bundleVersion(present, changes);
  const manifest = join(root, 'package.json');
  writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(/"version": "[^"]+"/, `"version": "${version}"`));
  const changelog = join(root, 'CHANGELOG.md');
  const title = `# ${name}\n`;
  const earlier = existsSync(changelog) ? readFileSync(changelog, 'utf8').slice(title.length) : '';
  const list = changes.map((change) => `- \`${change.name}\` ${change.to}\n`).join('');
  writeFileSync(changelog, `${title}\n## ${version}\n\n${list}${earlier}`);
}
