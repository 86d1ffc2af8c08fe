import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { compile, runTurbo } from './prepare.mjs';
import { Problem } from './problem.mjs';
import { say } from './progress.mjs';
import { readJson, root, workspaceFolders } from './repository.mjs';
import { describeCounts, readReport, removeReports, reportPath } from './test-reports.mjs';
import { failedFolders, removeTurboSummaries } from './turbo-summary.mjs';

const turboFlags = /^(--filter|-F|--force|--concurrency|--affected|--output-logs)(=|$)/;
const pollMs = 300;

/** Separates turbo's arguments from those for vitest. */
export function splitArguments(args) {
  const turbo = [];
  const vitest = [];
  for (let place = 0; place < args.length; place++) {
    const list = turboFlags.test(args[place]) ? turbo : vitest;
    list.push(args[place]);
    // The value may be a separate argument: --filter NAME.
    if (/^(--filter|-F|--concurrency|--output-logs)$/.test(args[place]) && place + 1 < args.length) list.push(args[++place]);
  }
  return { turbo, vitest };
}

/** Runs the tests, except for those in `*.full.test.ts`; with `full`, only those, and with `only` just one of their two phases. */
export async function runTests(env, args, { full = false, only = '' } = {}) {
  const { turbo, vitest } = splitArguments(args);
  const folders = workspaceFolders().filter((folder) => readJson(folder, 'package.json').scripts?.test !== undefined);
  const progress = createProgress(folders);
  removeReports(root, folders);
  removeTurboSummaries(root);
  const mode = full ? ['--mode=full'] : [];
  // vitest leaves one core free, which is half of a small machine while the simulator's tests run alone.
  if (only === 'long') mode.push('--maxWorkers=2');
  const handedOn = [...mode, '--reporter=default', '--reporter=json', `--outputFile.json=${reportPath}`, ...vitest];
  let code = 0;
  const chosen = phasesCalled(only, phases(turbo, folders, full));
  // In a tree that was never built turbo has nothing cached, and one run of the compiler is much faster than one per package.
  const isFirstRun = turbo.length === 0 && !existsSync(join(root, 'packages', 'interface', 'dist'));
  if (only !== '' || isFirstRun) turbo.push(...(await compileAhead(env)));
  for (const phase of chosen) {
    say(phase.title);
    const timer = setInterval(progress.look, pollMs);
    const common = ['run', 'test', '--continue=always', '--output-logs=errors-only', '--log-order=grouped', '--summarize'];
    const result = await runTurbo([...common, ...phase.flags, ...turbo, '--', ...handedOn], env);
    clearInterval(timer);
    progress.look();
    if (result.code !== 0) code = result.code;
  }
  const silent = progress.countSilent(failedFolders(root));
  const { passed, failed } = progress.total();
  // A failed run must show at least one failure, even where no test failed.
  return { passed, failed: code !== 0 && failed + silent === 0 ? 1 : failed + silent, code };
}

/**
 * vitest's arguments are part of the hash of every task, so turbo would repeat each build of `npm test`. Returns the flags with which it
 * runs the tests alone. Their hashes then know nothing of other packages, so no cached result may be used.
 */
async function compileAhead(env) {
  const folders = workspaceFolders().filter((folder) => readJson(folder, 'package.json').scripts?.build !== undefined);
  await compile(env, folders);
  return ['--only', '--force'];
}

function phasesCalled(only, all) {
  const chosen = all.filter(({ name }) => only === '' || name === only);
  if (chosen.length > 0) return chosen;
  throw new Problem(`This run has no phase "${only}".`, 'give test:full --phase=long or --phase=timed, without a filter.');
}

function phases(turbo, folders, full) {
  const chosen = turbo.some((flag) => /^(--filter|-F|--affected)/.test(flag));
  if (chosen) return [{ title: 'running tests', flags: ['--concurrency=1'] }];
  if (!full) return [{ title: 'running tests', flags: ['--concurrency=2'] }];
  const filters = (wanted) =>
    folders.filter((folder) => hasFullTests(folder) && wanted(folder)).map((folder) => `--filter=./${folder}`);
  return [
    {
      name: 'long',
      title: 'running the tests that take long',
      flags: ['--concurrency=2', ...filters((folder) => !startsProcesses(folder))],
    },
    {
      name: 'timed',
      title: 'running those that start processes and measure time, one at a time',
      flags: ['--concurrency=1', ...filters(startsProcesses)],
    },
  ];
}

/** True where a package has tests that `--mode=full` runs. tooling/vitest uses the same file names. */
function hasFullTests(folder) {
  const tests = join(root, folder, 'test');
  return existsSync(tests) && readdirSync(tests, { recursive: true }).some((path) => path.endsWith('.full.test.ts'));
}

/** True for packages whose tests start members or browsers. They would be too slow beside other tests on two cores. */
function startsProcesses(folder) {
  return readJson(folder, 'package.json').scripts.test.includes('process.config.ts');
}

/** Prints the line of each package as soon as its report exists. */
function createProgress(folders) {
  const seen = new Map();
  const look = () => {
    for (const folder of folders) {
      if (seen.has(folder)) continue;
      const counts = readReport(root, folder);
      if (counts === undefined) continue;
      seen.set(folder, counts);
      process.stdout.write(`${describeCounts(folder, counts)}\n`);
    }
  };
  const total = () => {
    const sum = { passed: 0, failed: 0 };
    for (const counts of seen.values()) {
      sum.passed += counts.passed;
      sum.failed += counts.failed;
    }
    return sum;
  };
  /** A package that failed without a failed test counts as one failure: it had no tests, or an earlier task failed. */
  const countSilent = (failedTasks) => {
    const silent = failedTasks.filter((folder) => (seen.get(folder)?.failed ?? 0) === 0);
    for (const folder of silent) process.stdout.write(`✗ ${folder.padEnd(32)} failed outside its tests; see its output above\n`);
    return silent.length;
  };
  return { look, total, countSilent };
}
