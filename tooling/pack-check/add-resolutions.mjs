// "npm run pack:folder" copies this program beside the tarballs. Run it in the root of a project that uses pnpm or Yarn. Unlike npm, they do
// not look for a tarball's dependencies beside it, so the project must name the files. Nothing is installed yet, so it imports only Node.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import process from 'node:process';

const workspaceFile = 'pnpm-workspace.yaml';
/** These come with their binaries, or only print a notice. pnpm refuses to install them until it is told whether to run their scripts. */
const needNoScripts = ['msgpackr-extract', 'protobufjs', 'zeromq'];

if (!existsSync('package.json')) fail('There is no package.json here. Run this program in the root of your project.');
const text = readFileSync('package.json', 'utf8').trimStart();
const manifest = JSON.parse(text);
const tarballs = readdirSync(import.meta.dirname)
  .filter((name) => name.endsWith('.tgz'))
  .map((file) => [
    `@quorate/${file.replace(/\.tgz$/u, '')}`,
    `file:${relative('.', join(import.meta.dirname, file)).replaceAll('\\', '/')}`,
  ]);

const uses = (manager, lockfile) => existsSync(lockfile) || manifest.packageManager?.startsWith(`${manager}@`) === true;
const [usesPnpm, usesYarn] = [uses('pnpm', 'pnpm-lock.yaml'), uses('yarn', 'yarn.lock')];
// A new project does not show yet which of the two it will use.
if (usesPnpm || !usesYarn) addForPnpm();
if (usesYarn || !usesPnpm) addForYarn();

function addForYarn() {
  manifest.resolutions = { ...manifest.resolutions, ...Object.fromEntries(tarballs) };
  const indent = /^[ \t]+/mu.exec(text)?.[0] ?? 2;
  writeFileSync('package.json', `${JSON.stringify(manifest, undefined, indent)}\n`);
  process.stdout.write('Added "resolutions" to package.json. Now add the tarballs that you need with Yarn.\n');
}

function addForPnpm() {
  const before = existsSync(workspaceFile) ? readFileSync(workspaceFile, 'utf8').replace(/^\uFEFF/u, '') : '';
  const lines = before.split(/\r?\n/u).filter((line) => !/^\s+['"]@quorate\/[\w-]+['"]: ['"]?file:/u.test(line));
  if (lines.at(-1) === '') lines.pop();
  addEntries(lines, 'overrides', tarballs);
  addEntries(
    lines,
    'allowBuilds',
    needNoScripts.map((name) => [name, false]),
  );
  writeFileSync(workspaceFile, [...lines, ''].join(before.includes('\r\n') ? '\r\n' : '\n'));
  process.stdout.write(
    `Added "overrides" and "allowBuilds" to ${workspaceFile}. Now add the tarballs that you need with pnpm.\n`,
  );
}

/** Adds to a map at the top level of a YAML file those entries whose keys it lacks. */
function addEntries(lines, name, entries) {
  let start = lines.findIndex((line) => line.startsWith(`${name}:`));
  if (start < 0) start = lines.push(`${name}:`) - 1;
  if (!/^\w+:\s*(?:#.*)?$/u.test(lines[start])) fail(`In ${workspaceFile}, give each entry of "${name}" a line of its own.`);
  const end = lines.findIndex((line, i) => i > start && /^[^\s#]/u.test(line));
  const present = lines.slice(start + 1, end < 0 ? undefined : end).filter((line) => /^\s+[^\s#]/u.test(line));
  const indent = /^\s+/u.exec(present[0] ?? '  ')[0];
  const missing = entries.filter(([key]) => !present.some((line) => line.trim().replaceAll(/['"]/gu, '').startsWith(`${key}:`)));
  lines.splice(start + 1, 0, ...missing.map((entry) => indent + entry.map((part) => JSON.stringify(part)).join(': ')));
}

function fail(problem) {
  process.stderr.write(`${problem}\n`);
  process.exit(1);
}
