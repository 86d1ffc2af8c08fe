import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const example = fileURLToPath(new URL('../../viewstamped', import.meta.url));
const root = join(example, '../../..');
// Each offered rate costs seconds of CPU time. On a narrow link, three rates find the limit.
const briefly = '--simulated --failover-trials 1 --bandwidth 1 --load-steps 1'.split(' ');

function run(cwd: string, program: string, ...words: string[]): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, program), ...words], { cwd, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

test('the protocol has the types of the kit', () => {
  expect(run(example, 'node_modules/typescript/bin/tsc')).toBe('');
});

test('the protocol imports only the kit, and has at most 300 lines of code', () => {
  const code = readFileSync(join(example, 'src/viewstamped.mjs'), 'utf8').replaceAll(/\/\*[^]*?\*\/|\/\/.*/gu, '');
  expect(code.match(/(?<=\bfrom ')[^']+/gu)).toEqual(['@quorate/replicated-log/kit']);
  expect(code.split('\n').filter((line) => line.trim() !== '').length).toBeLessThanOrEqual(300);
});

test('the command of the guide measures the protocol beside the other three', () => {
  const guide = readFileSync(join(root, 'docs/guides/protocol.md'), 'utf8');
  const words = /(?<=^npx quorate-bench ).*(?= --quick)/mu.exec(guide)?.[0].split(' ') ?? [];
  const report = run(root, 'apps/bench/bin/quorate-bench.mjs', ...words, ...briefly);
  expect(report).toMatch(/zab +put +2\sms[^]*viewstamped +put +2\sms/u);
});
