import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const example = fileURLToPath(new URL('../../fixed-leader', import.meta.url));
const root = join(example, '../../..');
// Each offered rate costs seconds of CPU time. On a narrow link, three rates find the limit.
const briefly = '--simulated --failover-trials 1 --bandwidth 1 --load-steps 1'.split(' ');

function run(cwd: string, program: string, ...words: string[]): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(root, program), ...words], { cwd, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

/** Returns the arguments that the guide gives to a command. */
function guideWords(command: string): readonly string[] {
  const guide = readFileSync(join(root, 'packages/conformance/guide.md'), 'utf8');
  return new RegExp(`(?<=^npx ${command} ).*`, 'mu').exec(guide)?.[0].split(' ') ?? [];
}

test('the plug-in has the types of the published contract', () => {
  expect(run(example, 'node_modules/typescript/bin/tsc')).toBe('');
});

test('the plug-in imports only its own files and the main entry of the contract', () => {
  const sources = readdirSync(join(example, 'src')).map((file) => readFileSync(join(example, 'src', file), 'utf8'));
  const imported = sources.join('').match(/(?<=\bfrom ')(?!\.\/[\w-]+\.mjs')[^']+/gu);
  expect(new Set(imported)).toEqual(new Set(['@quorate/interface']));
});

test('the command of the guide fuzzes the plug-in', () => {
  const words = guideWords('quorate-sim').map((word) => (word === '200' ? '1' : word));
  expect(run(root, 'apps/sim/bin/quorate-sim.mjs', ...words)).toMatch(/does not replace a failed leader[^]*clean: 1 seeds/u);
});

test('the command of the guide measures the plug-in beside Raft, and leaves out only its failover', () => {
  const words = guideWords('quorate-bench').filter((word) => word !== '--quick');
  const report = run(root, 'apps/bench/bin/quorate-bench.mjs', ...words, ...briefly);
  expect(report).toMatch(/raft +put +2\sms[^]*fixed leader +put +2\sms/u);
  expect(report).toMatch(/Left out: the failover of fixed leader\. The protocol fixed-leader does\s+not\s+replace/u);
});
