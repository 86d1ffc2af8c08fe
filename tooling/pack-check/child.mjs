import { execFile } from 'node:child_process';
import { basename } from 'node:path';
import process from 'node:process';
import { commandLine } from '../setup/child.mjs';

/**
 * Runs a program until it ends or reaches its time limit. Returns a failure as `problem` and does not throw.
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ cwd: string, env?: NodeJS.ProcessEnv, limitMs: number, killSignal?: NodeJS.Signals }} options
 * @returns {Promise<{ output: string, problem: string | undefined }>}
 */
export function runChild(command, args, { cwd, env = process.env, limitMs, killSignal = 'SIGKILL' }) {
  const options = {
    cwd,
    // The output is compared as plain text, but some tools add colours in CI. Below "npm run --silent", npm would fail without a reason.
    env: { ...env, NO_COLOR: '1', FORCE_COLOR: '0', npm_config_loglevel: 'notice' },
    timeout: limitMs,
    killSignal,
    maxBuffer: 1 << 26,
  };
  return new Promise((resolve) => {
    execFile(...commandLine(command, args), options, (error, stdout, stderr) => {
      if (error === null) {
        resolve({ output: stdout, problem: undefined });
        return;
      }
      const why = error.killed === true ? `did not end within ${limitMs / 1000} s` : (error.signal ?? `exit code ${error.code}`);
      const title = [basename(command), ...args.map((arg) => basename(arg))].join(' ');
      resolve({ output: stdout, problem: `${title}: ${why}\n${stdout}${stderr}`.trim() });
    });
  });
}

/**
 * Processes at most `atATime` items at the same time. Resolves with the results in the order of the items.
 *
 * @template T, R
 * @param {readonly T[]} items
 * @param {number} atATime
 * @param {(item: T) => Promise<R>} work
 * @returns {Promise<R[]>}
 */
export async function inParallel(items, atATime, work) {
  const results = [];
  const waiting = [...items.entries()];
  const worker = async () => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) results[next[0]] = await work(next[1]);
  };
  await Promise.all(Array.from({ length: atATime }, worker));
  return results;
}
