import { spawn } from 'node:child_process';
import { basename, dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

const tooling = dirname(dirname(fileURLToPath(import.meta.url)));
const vitest = join(dirname(tooling), 'node_modules', 'vitest', 'vitest.mjs');
const config = join(tooling, 'vitest', 'mutant.config.ts');
const running = new Set();

process.on('exit', () => {
  for (const child of running) endGroup(child);
});

/**
 * Runs one test file of a package, or all that `npm test` runs, with `mutated` in place of a source file. The verdict is
 * `passed`, `failed`, `broken` if the tests do not load, or `late` after `limitMs`.
 *
 * @param {string} folder
 * @param {{ tests?: string | undefined, mutated?: { path: string, text: string }, limitMs: number }} options
 */
export function runTests(folder, { tests, mutated, limitMs }) {
  const all = ['--config', config, '--bail=1', '--maxWorkers=1'];
  const args = tests === undefined ? all : [...all, '--mode=all', tests];
  return runVitest(args, { cwd: folder, env: { QUORATE_MUTANT: JSON.stringify(mutated ?? {}) }, limitMs });
}

/**
 * Runs Vitest and returns its verdict, for which the configuration must print the JSON report. The limit begins again whenever `progress` returns a new value.
 *
 * @param {readonly string[]} args
 * @param {{ cwd: string, env: NodeJS.ProcessEnv, limitMs: number, progress?: () => number }} options
 */
export function runVitest(args, { cwd, env, limitMs, progress = () => 0 }) {
  return new Promise((resolve) => {
    // The run gets its own process group, so that hanging workers and the tests' child processes are killed with it.
    const child = spawn(process.execPath, [vitest, 'run', ...args], {
      cwd,
      env: { ...process.env, CI: 'true', NO_COLOR: '1', FORCE_COLOR: '0', ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    let output = '';
    let late = false;
    running.add(child);
    const timer = setTimeout(() => {
      late = true;
      endGroup(child);
    }, limitMs);
    let last = progress();
    const watch = setInterval(() => {
      const now = progress();
      if (now !== last) timer.refresh();
      last = now;
    }, 500);
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text));
    child.on('close', (code) => {
      clearTimeout(timer);
      clearInterval(watch);
      running.delete(child);
      endGroup(child);
      resolve(late ? { verdict: 'late', about: `timed out after ${limitMs / 1000} s` } : readReport(code, output));
    });
  });
}

function endGroup(child) {
  try {
    process.kill(-child.pid, 'SIGKILL');
  } catch {
    // The process group is empty, or the system has no groups.
    child.kill('SIGKILL');
  }
}

/** Reads the verdict of a test run from the output of vitest and its exit code. */
export function readReport(code, output) {
  const line = output.split('\n').find((text) => text.startsWith('{"numTotalTestSuites"'));
  if (line === undefined) return { verdict: 'broken', about: output.trim().split('\n').at(-1) };
  const { testResults, numPassedTests } = JSON.parse(line);
  for (const { name, status, message, assertionResults } of testResults) {
    const failed = assertionResults.find((test) => test.status === 'failed');
    if (failed !== undefined) return { verdict: 'failed', about: `${basename(name)}: ${failed.fullName}` };
    if (status === 'failed' && assertionResults.length === 0)
      return { verdict: 'broken', about: `${basename(name)}: ${message}` };
  }
  if (code !== 0) return { verdict: 'failed', about: 'an error outside of the tests' };
  return numPassedTests > 0 ? { verdict: 'passed', about: '' } : { verdict: 'broken', about: 'no test ran' };
}
