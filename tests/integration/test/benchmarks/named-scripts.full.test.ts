import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../../../tooling/setup/repository.mjs';
import { scripts } from './scripts.ts';

const paths = Object.keys(scripts);

test('every benchmark script that a page names runs at night', () => {
  const words = ['grep', '-h', '--only-matching', '--extended-regexp', String.raw`[[:alnum:]/-]+\.bench\.mjs`, '--', '*.md'];
  const named = execFileSync('git', words, { cwd: root, encoding: 'utf8' }).trim().split('\n');
  expect(named.filter((name) => !paths.some((path) => `/${path}`.endsWith(`/${name}`)))).toEqual([]);
});

test('every script of the nightly run exists', () => {
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
