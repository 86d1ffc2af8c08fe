import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import process from 'node:process';
import { run } from '../child.mjs';
import { runTurbo } from '../prepare.mjs';
import { Problem } from '../problem.mjs';
import { cacheFolder, root, workspaceFolders } from '../repository.mjs';
import { describeLeftOut, filesOfTests, lostFiles, shortenedFiles } from './left-out.mjs';

/** The projects of vitest.config.ts that each `--phase` runs. */
const phases = { long: '--project=library', timed: '--project=!library' };

/**
 * Separates the filters, which are turbo's and select packages, from the arguments for vitest. Turbo's flags for its cache and its output
 * are accepted and dropped: only `turbo run test` caches tests.
 */
export function splitArguments(args) {
  const filters = [];
  const vitest = [];
  for (let i = 0; i < args.length; i++) {
    const [, name, value] = /^(--filter|-F|--concurrency|--output-logs|--phase)(?:=(.*))?$/u.exec(args[i]) ?? [];
    const given = name === undefined ? undefined : (value ?? args[++i]);
    if (name === '--filter' || name === '-F') filters.push(`--filter=${given}`);
    else if (name === '--phase') vitest.push(projectsOf(given));
    else if (args[i] === '--affected') filters.push(args[i]);
    else if (name === undefined && !['--', '--force', '--thorough', '--rest'].includes(args[i])) vitest.push(args[i]);
  }
  return { filters, vitest };
}

function projectsOf(phase) {
  if (Object.hasOwn(phases, phase)) return phases[phase];
  throw new Problem(`There is no phase "${phase}".`, 'use --phase=long or --phase=timed.');
}

/** Runs the tests that the arguments select, printing their progress. Returns vitest's report, and what a quick run has left out. */
export async function runTests(env, args) {
  const { filters, vitest } = splitArguments(args);
  const folders =
    filters.length > 0 ? await foldersOf(filters, env) : (env.QUORATE_TEST_FOLDERS?.split(',') ?? workspaceFolders());
  const size = sizeOf(args);
  const options = { env: { ...env, QUORATE_TEST_FOLDERS: folders.join(','), TEST_SIZE: size } };
  const runWith = async (...more) => (await runVitest(['--reporter=dot', ...more, ...vitest], options)).report;
  const files = filesOfTests(folders);
  if (args.includes('--rest')) return runRest(shortenedFiles(files), runWith);
  if (size === 'thorough') return { report: await runWith(), notes: '' };
  const report = await runWith('--tagsFilter=!large');
  const shortened = shortenedFiles(files);
  const lost = lostFiles(report, shortened);
  if (lost.length > 0)
    throw new Problem(`--rest would miss the large tests of ${lost.join(', ')}.`, 'write the tag in the test file itself.');
  return { report, notes: describeLeftOut(report, files, shortened) };
}

async function runRest({ scaled, large }, runWith) {
  const whole = scaled.length === 0 ? [] : [await runWith(...scaled)];
  const tagged = large.length === 0 ? [] : [await runWith('--tagsFilter=large', ...large)];
  // The other tests of those files belong to the quick run, and do not count as skipped.
  for (const file of tagged.flatMap(({ testResults }) => testResults))
    file.assertionResults = file.assertionResults.filter(({ tags }) => tags.includes('large'));
  const reports = [...whole, ...tagged];
  const report = {
    testResults: reports.flatMap(({ testResults }) => testResults),
    success: reports.every(({ success }) => success),
  };
  return { report, notes: reports.length === 0 ? 'npm test already runs all quick tests of these packages in full.' : '' };
}

/** A quick run has fewer seeds and cases, and no tests with the tag `large`. Whoever names a tier, a test or a file gets all of it. */
export function sizeOf(args) {
  const isChosen = (arg) => /^(?:--thorough|--rest$|--mode|--tagsFilter|--testNamePattern|-t$)/u.test(arg);
  const hasFile = splitArguments(args).vitest.some((arg) => !arg.startsWith('-'));
  return args.some(isChosen) || hasFile ? 'thorough' : 'quick';
}

async function foldersOf(filters, env) {
  const { code, output } = await runTurbo(['ls', '--output=json', ...filters], env, { capture: true });
  if (code !== 0) throw new Problem(output.trim(), 'name a package of the workspace, as in --filter=@quorate/raft.');
  const { packages } = JSON.parse(output.slice(output.indexOf('{'), output.lastIndexOf('}') + 1));
  return packages.items.map(({ path }) => path.replaceAll('\\', '/'));
}

let runs = 0;

/** Runs vitest once. The report is vitest's JSON with paths relative to the root; it has `success: false` if vitest wrote none. */
export async function runVitest(args, options) {
  const file = join(cacheFolder, `vitest-${process.pid}-${runs++}.json`);
  const program = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const all = [program, 'run', '--reporter=json', `--outputFile.json=${file}`, ...args];
  const { code, output } = await run(process.execPath, all, { cwd: root, ...options });
  const { testResults } = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { testResults: [] };
  rmSync(file, { force: true });
  for (const result of testResults) result.name = relative(root, result.name).replaceAll('\\', '/');
  return { output, report: { testResults, success: code === 0 } };
}
