import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { expect, test } from 'vitest';
import { example, scratch } from './example.ts';

const root = join(example, '../../..');

function run(cwd: string, program: string, ...words: string[]): string {
  const { status, stdout, stderr } = spawnSync(program, words, { cwd, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

const guide = readFileSync(join(root, 'docs/guides/plug-ins.md'), 'utf8');

test('the plug-in has the types of the published contract', () => {
  expect(run(example, process.execPath, join(root, 'node_modules/typescript/bin/tsc'))).toBe('');
});

test('the packed plug-in keeps a counter for a program in another project', async () => {
  const project = scratch();
  const installed = join(project, 'node_modules/quorate-storage-sqlite');
  for (const folder of [installed, join(project, 'node_modules/@quorate')]) mkdirSync(folder, { recursive: true });
  const tarball = run(project, 'npm', 'pack', '--silent', example).trim();
  run(project, 'tar', '--extract', '--file', tarball, '--strip-components=1', '--directory=node_modules/quorate-storage-sqlite');
  for (const name of ['@quorate/interface', '@quorate/server', 'better-sqlite3'])
    symlinkSync(join(example, '../node_modules', name), join(project, 'node_modules', name));
  copyFileSync(join(example, 'counter.mjs'), join(project, 'counter.mjs'));
  const [port] = await freePorts(1);
  for (const total of [1, 2])
    expect(run(project, process.execPath, 'counter.mjs', `tcp://127.0.0.1:${port}`)).toBe(`The total is ${total}.\n`);
});

test('the command of the guide compares the plug-in with files', () => {
  const words = /(?<=^npx quorate-bench ).*/mu.exec(guide)?.[0].split(' ') ?? [];
  const json = join(scratch(), 'result.json');
  const briefly =
    '--members 1 --repeats 1 --seconds 1 --warm-up 1 --loops open --rate 100 --keys 100 --failover-trials 0 --detector-seconds 0 --load-steps 0'.split(
      ' ',
    );
  run(root, process.execPath, 'apps/bench/bin/quorate-bench.mjs', ...words, ...briefly, '--json', json);
  const { cells } = JSON.parse(readFileSync(json, 'utf8')) as {
    cells: { system: { label: string }; latency: { count: number } }[];
  };
  expect(Object.fromEntries(cells.map(({ system, latency }) => [system.label, latency.count > 0]))).toEqual({
    files: true,
    sqlite: true,
  });
}, 180_000);
