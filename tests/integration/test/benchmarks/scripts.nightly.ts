import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { root } from '../../../../tooling/setup/repository.mjs';
import { scripts } from './scripts.ts';

// The first run of a script may install its rival.
const timeoutMs = 600_000;

test.for(Object.entries(scripts))('%s runs to its end', { timeout: timeoutMs }, async ([path, run], { signal }) => {
  const rival = run.rival === undefined ? [] : [await run.rival()];
  const words = [...(run.nodeFlags ?? []), path, ...rival, ...(run.args?.split(' ') ?? [])];
  const { error, output } = await new Promise<{ error: Error | null; output: string }>((resolve) => {
    execFile(process.execPath, words, { cwd: root, signal }, (failure, stdout) => resolve({ error: failure, output: stdout }));
  });
  expect(error, output).toBeNull();
});

test('release.bench.mjs reports the worst start of each side', { timeout: timeoutMs }, async ({ signal }) => {
  const words = 'tests/support/processes/bench/release.bench.mjs --release . --parts put-1000 --starts 2 --scale 0.005'.split(
    ' ',
  );
  const { stdout } = await promisify(execFile)(process.execPath, words, { cwd: root, signal });
  // With two starts, the parentheses hold the lowest and the highest figure.
  const ranges = (figure: string) =>
    new RegExp(String.raw`put-1000: ${figure}\n.*\((\S+) to (\S+)\)\n.*\((\S+) to (\S+)\)`, 'u').exec(stdout) ?? [];
  const worst = (figure: string) =>
    new RegExp(String.raw`worst start: ${figure}\n +this +(\S+)\n +release +(\S+)\n +this ÷ release +\d`, 'u')
      .exec(stdout)
      ?.slice(1);
  const [cpu, rate] = [ranges('CPU µs each'), ranges('per second')];
  expect(worst('CPU µs each'), stdout).toEqual([cpu[2], cpu[4]]);
  expect(worst('per second'), stdout).toEqual([rate[1], rate[3]]);
});
