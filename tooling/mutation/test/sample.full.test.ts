import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { root } from '../../setup/repository.mjs';
import { parseOptions } from '../options.mjs';
import { chosenLines } from '../sample/chosen-lines.mjs';
import { judgeSample } from '../sample/judge-sample.mjs';
import { mutantsOf } from '../sample/mutants.mjs';
import { runPlan } from '../sample/run-plan.mjs';
import { runSample } from '../sample/sample.mjs';

const file = 'packages/quorum/src/majority.ts';

test('real tests kill a wrong majority, let a harmless change survive, and do not reach dead code', async () => {
  const source = readFileSync(join(root, file), 'utf8');
  const text = `${source.replace('/ 2) + 1', '/ 2) + 1 + 0')}export const dead = (n: number) => n + 7;\n`;
  const mutants = (await mutantsOf(file, text)).filter(({ replacement }) => / - [107]$/u.test(replacement));
  const counts: number[] = [];
  const run: typeof runPlan = async (plan, options) => {
    // The tests of the dependents take minutes.
    if (!plan.folders.includes('packages/quorum')) return { verdict: 'passed', about: '', log: [] };
    const result = await runPlan(plan, options);
    counts.push(result.log.filter((entry) => entry.test !== undefined).length);
    // A probe counts for the test that has reached it, and not for later tests.
    const reaches = result.log
      .filter((entry) => entry.file.endsWith('quorum-system.test.ts') && entry.test !== undefined)
      .map(({ reached }) => Math.sign(reached.length));
    if (plan.tests === undefined) expect(reaches.join('')).toContain('10');
    return result;
  };
  const results = await judgeSample(mutants, {
    texts: new Map([[file, text]]),
    jobs: 1,
    limitMs: 60_000,
    isFull: false,
    run,
    say() {},
  });
  expect(results.map(({ fate }) => fate)).toEqual(['survived', 'killed', 'uncovered']);
  expect(counts[1]).toBe(results[0]?.covering);
  expect(counts[1]).toBeLessThan(counts[0] ?? 0);
});

test('the command lists the catalogue, or a sample', () => {
  const list = (...args: string[]) =>
    execFileSync(process.execPath, ['tooling/mutation/mutate.mjs', '--list', ...args], { cwd: root, encoding: 'utf8' });
  expect(list()).toContain('raft-commit-old-term');
  expect(list('--sample=1', join(root, file))).toContain(`${file}:`);
});

test('a sample is listed, and narrowed by ids', async () => {
  const list = async (...args: string[]) => {
    const lines: string[] = [];
    expect(await runSample(parseOptions(['--sample=2', '--list', join(root, file), ...args]), (line) => lines.push(line))).toBe(
      0,
    );
    return lines.join('\n').match(/(?<=majority\.ts:\d+ \()\w+/gu) ?? [];
  };
  const ids = await list();
  expect(ids).toHaveLength(2);
  expect(await list(`--only=${ids[1]}`)).toEqual([ids[1]]);
  await expect(list('--only=x')).rejects.toThrow('have no mutant x');
});

test('--since chooses the changed and new lines of sources', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-lines-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const git = (line: string) => execFileSync('git', line.split(' '), { cwd, stdio: 'pipe' });
  const write = (path: string, lines: string) => {
    mkdirSync(join(cwd, path, '..'), { recursive: true });
    writeFileSync(join(cwd, path), lines.replaceAll(/./gu, '$&\n'));
  };
  for (const name of ['changed', 'same', 'deleted']) write(`apps/a/src/${name}.ts`, 'abcdefg');
  git('init');
  git('add .');
  git('-c user.name=test -c user.email=test@localhost -c commit.gpgSign=false commit -m First');
  rmSync(join(cwd, 'apps/a/src/deleted.ts'));
  for (const path of ['apps/a/src/changed.ts', 'apps/a/test/new.ts', 'tooling/b/new.mjs']) write(path, 'aXYdfZ');
  expect(chosenLines(cwd, { paths: [], since: 'HEAD' })).toEqual([
    {
      file: 'apps/a/src/changed.ts',
      ranges: [
        [2, 3],
        [6, 6],
      ],
    },
    { file: 'tooling/b/new.mjs', ranges: [[1, Infinity]] },
  ]);
  const files = (...paths: string[]) => chosenLines(cwd, { paths }).map((one) => one.file);
  expect(files()).toEqual(['apps/a/src/changed.ts', 'apps/a/src/same.ts']);
  expect(files('tooling')).toEqual(['tooling/b/new.mjs']);
  expect(() => files('apps', 'apps/a/test')).toThrow('no source file at apps/a/test');
  expect(() => chosenLines(cwd, { paths: [], since: 'nowhere' })).toThrow(/git diff failed.*nowhere/u);
});
