import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { loadBinding } from '../src/binding.ts';
import { failureOf } from '../src/failure-of.ts';
import { rocksdb } from '../src/index.ts';

const failing = (message: string) => (): never => {
  throw new Error(message);
};

test.each(['20.19.0', '22.17.1', '23.11.0'])('refuses Node %s before it loads the binding', (node) => {
  expect(() => loadBinding(node, failing('loaded'))).toThrow(/^E_ENGINE: RocksDB needs Node 22\.18 .* Upgrade Node/u);
});

test.each(['22.18.0', '24.0.0'])('tells a missing package from a missing binary on Node %s', (node) => {
  expect(() => loadBinding(node, failing("Cannot find module '@harperfast/rocksdb-js'\nRequire stack:"))).toThrow(
    /^E_ENGINE: the package @harperfast\/rocksdb-js is not installed/u,
  );
  expect(() => loadBinding(node, failing('Unable to locate rocksdb-js native binding'))).toThrow(
    /^E_ENGINE: RocksDB's binary for/u,
  );
});

test('lists all invalid options', () => {
  expect(() => rocksdb({ directory: '', cacheBytes: 1 })).toThrow(/E_USAGE.*directory.*cacheBytes/u);
});

test('a wrong path is no damage, even if its error is of another realm', () => {
  expect(failureOf('/a', runInNewContext('new Error("ENOENT: no such file or directory")')).code).toBe('E_DATA_DIR');
});
