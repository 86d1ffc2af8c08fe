import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { services } from '../../interop/plan.mjs';
import { root } from '../repository.mjs';
import { chooseParts, nightlyParts } from '../testing/nightly-parts.mjs';

const git = (...args: string[]): string[] => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim().split('\n');
const valuesOf = (flag: string): string[] =>
  nightlyParts.flatMap(({ args }) => (args[0]?.startsWith(flag) ? args[0].slice(flag.length).split(',') : [])).toSorted();
const names = (...args: string[]): string[] => chooseParts(args).map(({ name }) => name);

/** Vitest runs a file if its path contains one of the arguments. */
const partsWith = (mode: string, file: string) =>
  nightlyParts.filter(({ args: [first, ...paths] }) => first === mode && paths.some((path) => file.includes(path)));

test('every nightly file is in one part', () => {
  expect(git('ls-files', '*.nightly.ts').filter((file) => partsWith('--mode=nightly', file).length !== 1)).toEqual([]);
});

test('every test that CI runs on one protocol runs on the others at night', () => {
  const files = git('grep', '--files-with-matches', 'import { storyProtocols }', '--', ':!*.oracle.ts', ':!tooling');
  expect(files.filter((file) => partsWith('--mode=all', file).length !== 1)).toEqual([]);
});

test('the clients of every service and the mutants of every package are in one part', () => {
  expect(valuesOf('--service=')).toEqual(services.toSorted());
  const areas = readdirSync(join(root, 'tooling/mutation/catalogue')).map((file) => file.replace('.diff', ''));
  expect(valuesOf('--area=')).toEqual(areas.toSorted());
});

test('parts are chosen by name, and a run is resumed from one', () => {
  expect(names()).toHaveLength(nightlyParts.length);
  expect(names('--part', 'redis,nodes')).toEqual(['nodes', 'redis']);
  expect(names('--from=mutants-runtime')).toEqual(['mutants-runtime', 'mutants-services']);
  expect(chooseParts(['fuzz'])).toMatchObject([{ args: ['--mode=nightly', 'fuzz'] }]);
  expect(() => names('--part=reddis')).toThrow('no part called "reddis"');
  expect(() => names('--part=redis', 'fuzz')).toThrow('fuzz');
});
