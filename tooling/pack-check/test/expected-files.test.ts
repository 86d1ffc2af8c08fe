import { expect, test } from 'vitest';
import { compareFiles, expectedFiles } from '../expected-files.mjs';

test('a source brings its JavaScript and its declarations', () => {
  expect(expectedFiles(['index.ts', 'etcd/range.ts'], ['bin/quorate-kv.mjs'])).toEqual([
    'LICENSE',
    'README.md',
    'bin/quorate-kv.mjs',
    'dist/etcd/range.d.ts',
    'dist/etcd/range.js',
    'dist/index.d.ts',
    'dist/index.js',
    'package.json',
  ]);
});

test('names an orphan of an old build and a file that was forgotten', () => {
  expect(compareFiles(['dist/old.js', 'package.json'], ['README.md', 'package.json'])).toEqual([
    'packed, but not expected: dist/old.js',
    'expected, but not packed: README.md',
  ]);
});
