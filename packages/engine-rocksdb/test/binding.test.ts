import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { loadBinding } from '../src/binding.ts';
import { failureOf } from '../src/failure-of.ts';
import { rocksdb } from '../src/index.ts';

const failing = (message: string) => (): never => {
  throw new Error(message);
};

test('tells a missing package from a missing binary', () => {
  expect(() => loadBinding(failing("Cannot find module '@harperfast/rocksdb-js'\nRequire stack:"))).toThrow(
    /^E_ENGINE: the package @harperfast\/rocksdb-js is not installed/u,
  );
  expect(() => loadBinding(failing('Unable to locate rocksdb-js native binding'))).toThrow(/^E_ENGINE: RocksDB's binary for/u);
});

test('lists all invalid options', () => {
  expect(() => rocksdb({ directory: '', cacheBytes: 1 })).toThrow(/E_USAGE.*directory.*cacheBytes/u);
});

test('a wrong path is no damage, even if its error is of another realm', () => {
  expect(failureOf('/a', runInNewContext('new Error("ENOENT: no such file or directory")')).code).toBe('E_DATA_DIR');
});
