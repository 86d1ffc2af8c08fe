import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { clients, serviceOf } from '../../interop/plan.mjs';
import { testFiles } from '../../interop/run-client.mjs';
import { Problem } from '../problem.mjs';
import { packageOf, readJson, root, withDependents, workspaceFolders } from '../repository.mjs';
import { withReaders } from './readers.mjs';

const git = (command, ...args) =>
  execFileSync('git', [command, '-z', ...args], { cwd: root, encoding: 'utf8', stdio: 'pipe' })
    .split('\0')
    .slice(0, -1);
const isDocument = (file) => /\.md$|^docs\//u.test(file) && !/\/(?:test|fixtures)\//u.test(file);
const isTestCode = (file) => /(?:\/test\/.+|^tests\/support\/[^/]+)\.(?:ts|mjs)$/u.test(file);
/** No test and no build reads these. */
const isUnread = (file) => /^(?:\.gitignore|\.gitattributes)$/u.test(file);
/** A part knows only its contract, and its own tests include the conformance suite for that. */
const isPart = (folder) => /^packages\/(?:raft|multi-paxos|zab|failure-detector|transport-.*|storage-.*)$/u.test(folder ?? '');
/** A few simulated seeds, and a real cluster of each combination of parts. */
const testsOfParts = ['apps/sim/test/seeds.test.ts', 'tests/integration/test/combinations/matrix.test.ts'];
const isPublic = (folder) => folder !== undefined && readJson(folder, 'package.json').private !== true;
/** These tests read all others. */
const testsOfTests = ['tooling/setup/test/nightly-parts.full.test.ts', 'tooling/vitest/test/turbo-inputs.full.test.ts'];
/** pack-check reads these pages, and those of the public packages. */
const packedPages = new Set([
  'README.md',
  'CHANGELOG.md',
  'docs/tutorial.md',
  'docs/guides/own-loop.md',
  'docs/guides/testing.md',
]);

/** The files that differ from the commit at which this branch left `base`, including those that are not committed. */
export function changedFiles(base) {
  try {
    return [
      ...git('diff', '--name-only', '--no-renames', '--merge-base', base),
      ...git('ls-files', '--others', '--exclude-standard'),
    ];
  } catch (error) {
    throw new Problem(`git cannot compare with "${base}": ${error.stderr ?? error}`.trim(), 'name a commit with --since.');
  }
}

/**
 * The steps of CI, reduced to what the changed files affect. A changed source selects all tests of its own package. Its dependents get only
 * their quick tests, unless `isThorough` asks for their other tests too, and for stock clients, upgrades and packing. The dependents of a part
 * get only a few seeds and clusters.
 */
export function stepsFor(changed, { isThorough = false } = {}) {
  const others = changed.filter((file) => !isDocument(file) && !isTestCode(file) && !isUnread(file));
  const sources = others.filter((file) => !file.includes('/test/'));
  const ofParts = isThorough ? [] : sources.filter((file) => isPart(packageOf(file)));
  const affected = foldersBuiltFrom(sources.filter((file) => !ofParts.includes(file)));
  const rebuilt = isThorough ? affected : [];
  // Tests find data such as golden traces by listing a folder, so all tests of its package run.
  const edited = others.flatMap((file) => packageOf(file) ?? []);
  const whole = [...new Set([...rebuilt, ...edited])];
  const quick = affected.filter((folder) => !whole.includes(folder)).map((folder) => `--filter=./${folder}`);
  const all = git('ls-files', '--cached', '--others', '--exclude-standard').filter((file) => existsSync(join(root, file)));
  const read = [...withReaders(changed, all), ...(changed.some(isTestCode) ? testsOfTests : [])];
  const single = read.filter((file) => /\/test\/.*\.test\.ts$/u.test(file) && !whole.includes(packageOf(file)));
  const tests = [...whole.map((folder) => `${folder}/`), ...single, ...(ofParts.length > 0 ? testsOfParts : [])];
  const isServed = (client) =>
    rebuilt.includes(`apps/${serviceOf(client)}`) ||
    edited.some((folder) => folder.endsWith('/interop')) ||
    read.some((file) => isOf(client, file));
  const served = clients.filter((client) => client.quick.length > 0 && isServed(client)).map(({ name }) => name);
  const isProduct = rebuilt.some(isPublic);
  const isReleased =
    isProduct || whole.includes('tooling/pack-check') || changed.some((file) => /^\.changeset\/(?!README)/u.test(file));
  const compat =
    isProduct || whole.includes('tests/compat') ? ['tests/compat/'] : read.filter((file) => file.endsWith('.compat.ts'));
  const pages = changed.filter((file) => packedPages.has(file) || (isDocument(file) && isPublic(packageOf(file))));
  const ofCode = changed.every(isDocument) ? [] : ['typecheck', 'lint', 'knip', 'sherif'];
  return [
    step('checks', 'setup/check.mjs', 'format', ...ofCode, 'tidy'),
    tests.length > 0 && step('tests', 'setup/test.mjs', '--mode=all', '--passWithNoTests', ...tests),
    quick.length > 0 && step('quick tests of dependents', 'setup/test.mjs', '--passWithNoTests', ...quick),
    served.length > 0 && step('clients', 'interop/test-interop.mjs', '--quick', `--clients=${served.join()}`),
    compat.length > 0 && step('compat', 'setup/test.mjs', '--thorough', '--config=tests/compat/compat.config.ts', ...compat),
    (isReleased || pages.length > 0) && step('packing', 'pack-check/pack-check.mjs', ...(isReleased ? [] : pages)),
  ].filter((chosen) => chosen !== false);
}

const step = (name, script, ...args) => ({ name, script, args });

/** The packages with these sources, and their dependents. A file outside the packages, like a setting of Vitest, affects all. */
function foldersBuiltFrom(sources) {
  const folders = sources.map((file) => packageOf(file));
  return folders.some((folder) => [undefined, 'tooling/vitest'].includes(folder)) ? workspaceFolders() : withDependents(folders);
}

function isOf(client, file) {
  return (client.tests === undefined ? testFiles(client) : [client.tests.pattern]).some((part) => file.includes(part));
}
