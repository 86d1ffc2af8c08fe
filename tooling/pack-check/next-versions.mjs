import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { run } from '../setup/child.mjs';
import { Problem } from '../setup/problem.mjs';
import { publicPackages, readManifest, workspacePackages } from './public-packages.mjs';
import { versionProblems } from './version-problems.mjs';

/** The names of the changesets that no release has used yet. */
export function waitingChangesets(root) {
  return readdirSync(join(root, '.changeset')).filter((name) => name.endsWith('.md') && name !== 'README.md');
}

/** The path of the command `changeset`. */
export function changesetsProgram(root) {
  return join(root, 'node_modules', '@changesets', 'cli', 'bin.js');
}

/**
 * Turns the waiting changesets into versions and changelogs, and returns the changes. changesets ignores the root, which is the bundle of
 * all packages, so that gets its version here. If a step fails or a signal arrives, all files are restored when the process exits.
 *
 * @param {string} root
 * @returns {Promise<{ name: string, from: string, to: string }[]>}
 */
export async function applyChangesets(root) {
  const before = workspacePackages(root);
  const files = ['.', ...before.map(({ folder }) => folder)].flatMap((folder) => [
    `${folder}/package.json`,
    `${folder}/CHANGELOG.md`,
  ]);
  const notes = readdirSync(join(root, '.changeset'), { withFileTypes: true }).filter((entry) => entry.isFile());
  const restore = saveFiles([...files, ...notes.map(({ name }) => `.changeset/${name}`)].map((file) => join(root, file)));
  process.on('exit', restore);
  const { code, output } = await run(process.execPath, [changesetsProgram(root), 'version'], { cwd: root, capture: true });
  if (code !== 0) throw failure(output.trim());
  const after = workspacePackages(root);
  const problems = versionProblems(before, after, (folder) => textOf(join(root, folder, 'CHANGELOG.md')) ?? '');
  if (problems.length > 0) throw failure(problems.join('\n'));
  const changes = after
    .map(({ manifest: { name, version } }, i) => ({ name, from: before[i].manifest.version, to: version }))
    .filter(({ from, to }) => from !== to);
  changes.push(...raiseBundle(root));
  process.off('exit', restore);
  return changes;
}

function failure(cause) {
  return new Problem(`${cause}\nNo file has changed.`, 'fix that and run the command again.');
}

/** Returns a function that gives files their present content again, and removes those that do not exist now. */
function saveFiles(files) {
  const saved = files.map((file) => [file, textOf(file)]);
  return () => {
    for (const [file, text] of saved) {
      if (text === undefined) rmSync(file, { force: true });
      else if (text !== textOf(file)) writeFileSync(file, text);
    }
  };
}

function textOf(file) {
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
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

/** The packages whose version is not the newest that the bundle's changelog lists, as after a plain "changeset version". */
export function changesSinceBundle(root) {
  const lines = [...(textOf(join(root, 'CHANGELOG.md')) ?? '').matchAll(/^- `(\S+)` (\S+)$/gmu)];
  return publicPackages(root)
    .map(({ manifest: { name, version } }) => ({
      name,
      from: lines.find((line) => line[1] === name)?.[2] ?? '0.0.0',
      to: version,
    }))
    .filter(({ from, to }) => from !== to);
}

/** Gives the bundle a new version if a package has one. Returns that change, or none. */
export function raiseBundle(root) {
  const changes = changesSinceBundle(root);
  if (changes.length === 0) return [];
  const { name, version: present } = readManifest(root);
  const version = bundleVersion(present, changes);
  const manifest = join(root, 'package.json');
  writeFileSync(manifest, readFileSync(manifest, 'utf8').replace(/"version": "[^"]+"/, `"version": "${version}"`));
  const changelog = join(root, 'CHANGELOG.md');
  const list = changes.map((change) => `- \`${change.name}\` ${change.to}\n`).join('');
  writeFileSync(changelog, withRelease(textOf(changelog) ?? `# ${name}\n`, version, list));
  return [{ name, from: present, to: version }];
}

/**
 * Adds a version to the bundle's changelog. The steps under "Unreleased" become those of that version, and follow its list of packages.
 *
 * @param {string} changelog
 * @param {string} version
 * @param {string} list
 */
export function withRelease(changelog, version, list) {
  const unreleased = '\n## Unreleased\n';
  const start = changelog.search(/\n## |$/u);
  const [introduction, sections] = [changelog.slice(0, start), changelog.slice(start)];
  const earlier = sections.startsWith(unreleased) ? sections.slice(unreleased.length) : sections;
  return `${introduction}${unreleased}\n## ${version}\n\n${list}${earlier}`;
}
