import process from 'node:process';
import { run } from '../child.mjs';
import { say } from '../progress.mjs';
import { root } from '../repository.mjs';
import { describeCounts, totalLine } from './test-reports.mjs';

/**
 * Runs scripts below `tooling` one after the other, also after a failure. Prints the counts and the time of each, and returns the
 * exit code.
 *
 * @param {readonly { name: string, script: string, args: readonly string[], env?: NodeJS.ProcessEnv }[]} steps
 */
export async function runSteps(steps) {
  const results = [];
  for (const { name, script, args, env } of steps) {
    say(name);
    const startMs = performance.now();
    let [passed, failed] = [0, 0];
    const onLine = (line) => {
      [passed, failed] = /^(\d+) passed, (\d+) failed$/u.exec(line)?.slice(1).map(Number) ?? [passed, failed];
    };
    const options = { cwd: root, env: { ...process.env, ...env }, onLine };
    const { code } = await run(process.execPath, [`tooling/${script}`, ...args], options);
    const seconds = (performance.now() - startMs) / 1000;
    results.push({ name, passed, failed: Math.max(failed, code === 0 ? 0 : 1), skipped: 0, seconds });
  }
  const sum = (key) => results.reduce((total, result) => total + result[key], 0);
  const lines = results.map((result) => describeCounts(result.name, result));
  process.stdout.write(`\n${lines.join('\n')}\n\n${totalLine(sum('passed'), sum('failed'))}\n`);
  return sum('failed') > 0 ? 1 : 0;
}
