import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { failureOf } from '../src/failure-of.ts';
import { RocksDatabase } from '../src/rocks-database.ts';

/** A binding whose commits are visible at once, and survive a power loss only after a sync, which no test of the real one can show. */
function modelBinding(keys: readonly string[] = []) {
  const disk = { written: new Set(keys), synced: new Set(keys), syncErrors: [] as Error[] };
  const syncWalSync = (): void => {
    const error = disk.syncErrors.shift();
    if (error !== undefined) throw error;
    disk.synced = new Set(disk.written);
  };
  const native = Object.assign(new EventEmitter(), {
    getRange: ({ start }) => [...disk.written].toSorted().flatMap((key) => (key >= start ? { key } : [])),
    getDBIntProperty: () => 0,
    getLastError: () => null,
    syncWal: () => Promise.resolve().then(syncWalSync),
    syncWalSync,
    close() {},
  });
  class Transaction {
    readonly #keys = new Set(disk.written);
    putSync = (key: string) => void this.#keys.add(key);
    removeSync = (key: string) => void this.#keys.delete(key);
    commitSync = () => void (disk.written = this.#keys);
    commit = () => Promise.resolve().then(this.commitSync);
    abort(): void {}
  }
  const binding = { RocksDatabase: { open: () => native }, Transaction };
  const open = (mode: string) => new RocksDatabase(binding, 'engine', { mode, warn() {}, onFailure() {} });
  return { disk, open };
}

function store(database: RocksDatabase, key: string) {
  const batch = database.batch();
  batch.put(key, Uint8Array.of(1));
  return new Promise((resolve) => batch.commit(resolve));
}

test('a batch is reported as stored only once it would survive a power loss', async () => {
  const { disk, open } = modelBinding();
  expect(await store(open('create'), 'key')).toBeUndefined();
  expect(disk.synced).toContain('dkey');
});

test('a failed sync fails its batch, even for lack of space, because a second one may succeed without the pages', async () => {
  const { disk, open } = modelBinding();
  const database = open('create');
  disk.syncErrors.push(new Error('No space left on device'));
  expect(await store(database, 'key')).toMatchObject({ code: 'E_DISK_FULL' });
});

test('a database that the node has used, and that has lost all its batches, is not taken for a new one', () => {
  expect(() => modelBinding().open('write')).toThrow('batches are missing');
});

test('a database that has lost a batch between two others is refused', async () => {
  const { disk, open } = modelBinding();
  const database = open('create');
  const older = [...disk.synced];
  for (const key of ['lost', 'kept']) await store(database, key);
  expect(() => modelBinding([...older, ...disk.synced]).open('write')).toThrow('batches are missing');
});

test("a word in the database's path does not turn an I/O error into damage, for which the node would be replaced", () => {
  const path = '/data/was-corrupt/engine';
  expect(failureOf(path, new Error(`IO error: While appending to ${path}/1.log: Input/output error`)).code).toBe('E_DISK_IO');
});
