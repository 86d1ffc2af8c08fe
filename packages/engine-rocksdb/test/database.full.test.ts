import { Buffer } from 'node:buffer';
import { randomBytes } from 'node:crypto';
import { cpSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import type { DatabaseView, EngineDatabase, EngineRequest } from '@quorate/shards/internal';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { NativeView } from '../src/binding.ts';
import { rocksdb } from '../src/index.ts';
import { filesIn, flip, scratch } from './scratch.ts';

type Changes = readonly (readonly [string, Uint8Array | null])[];

function tryOpen(directory: string, mode: EngineRequest['mode'], owner = 'a'): EngineDatabase | Failure {
  return rocksdb().open({ directory, owner, mode, warn: expect.unreachable, onFailure: ({ text }) => expect.unreachable(text) });
}

function open(directory: string, mode: EngineRequest['mode'] = 'create'): EngineDatabase {
  const database = tryOpen(directory, mode);
  if (isFailure(database)) throw new Error(database.text);
  return database;
}

function close(database: EngineDatabase): void {
  database.close((failed) => expect(failed).toBeUndefined());
}

function stage(database: EngineDatabase, changes: Changes): () => Promise<unknown> {
  const batch = database.batch();
  for (const [key, value] of changes) {
    if (value === null) batch.delete(key);
    else batch.put(key, value);
  }
  return () => new Promise((resolve) => batch.commit(resolve));
}

const hex = (value: Uint8Array | null | undefined): string | undefined =>
  value ? Buffer.from(value).toString('hex') : undefined;

function expectSame(view: DatabaseView, model: ReadonlyMap<string, Uint8Array | null>, bounds: readonly string[]): void {
  for (const key of [...model.keys(), ...bounds]) expect(hex(view.get(key))).toBe(hex(model.get(key)));
  const [start = '', end = ''] = bounds.toSorted();
  if (start === end) return;
  const keys = [...model.keys()].filter((key) => model.get(key) !== null && start <= key && key < end).toSorted();
  const expected = keys.map((key) => [key, hex(model.get(key))]);
  const read = (isReverse: boolean) => [...view.range(start, end, isReverse)].map(([key, value]) => [key, hex(value)]);
  expect(read(false)).toEqual(expected);
  expect(read(true)).toEqual(expected.toReversed());
}

test('behaves like a sorted map, with pins, staged batches and restarts', async () => {
  const letters = fc.array(fc.constantFrom('\0', 'a', 'n', '\u00FF'), { maxLength: 2 });
  const key = fc.tuple(fc.constantFrom('', 'a'.repeat(1098)), letters).map(([long, rest]) => long + rest.join(''));
  const value = fc.oneof(
    fc.uint8Array(),
    fc.constant(null),
    fc.constantFrom(3000, 70_000).map((size) => Buffer.alloc(size, size)),
  );
  const step = fc.record({ changes: fc.array(fc.tuple(key, value)), bounds: fc.tuple(key, key), restarts: fc.boolean() });
  const run = fc.property(fc.array(step, { minLength: 4 }), async (steps) => {
    const directory = scratch();
    let database = open(directory);
    let model = new Map<string, Uint8Array | null>();
    for (const { changes, bounds, restarts } of steps) {
      const [before, pin] = [model, database.pin()];
      const commit = stage(database, changes);
      expectSame(database, before, bounds);
      expect(await commit()).toBeUndefined();
      model = new Map([...model, ...changes]);
      expectSame(pin, before, bounds);
      if (restarts) {
        stage(database, [[bounds[0], Uint8Array.of(1)]]);
        close(database);
        database = open(directory, 'write');
      }
      expectSame(database, model, bounds);
    }
    close(database);
  });
  await fc.assert(run, { numRuns: 4, seed: 1 });
});

test("refuses another node's database, and a missing one, without changing a file", () => {
  const directory = scratch();
  close(open(directory));
  const contents = () => filesIn(directory).map((path) => [path, hex(readFileSync(path))]);
  const before = contents();
  expect(tryOpen(directory, 'create', 'b')).toMatchObject({ code: 'E_MEMBER_ID' });
  close(open(directory, 'read'));
  expect(contents()).toEqual(before);
  rmSync(filesIn(directory, /CURRENT/u).join());
  expect(tryOpen(directory, 'write')).toMatchObject({ code: 'E_DATA_DAMAGED' });
  expect(contents()).toEqual(before.filter(([path]) => !path?.endsWith('CURRENT')));
});

test.each([
  ['sst', 100],
  ['blob', 3000],
])('throws instead of passing over a corrupt %s file', async (kind, size) => {
  const directory = scratch();
  const written = open(directory);
  const keys = Array.from({ length: 300 }, (_, i) => `k${i}`);
  await stage(
    written,
    keys.map((key) => [key, randomBytes(size)]),
  )();
  close(written);
  flip(filesIn(directory, new RegExp(`${kind}$`, 'u')).join(), (bits) => bits / 2);
  const database = open(directory, 'write');
  for (const view of [database, database.pin()]) {
    const reads = [
      () => [...view.range('k', 'l', false)],
      () => [...view.range('k', 'l', true)],
      () => keys.map((key) => view.get(key)),
    ];
    for (const read of reads)
      expect(read).toThrow(expect.toSatisfy((error: unknown) => database.failureOf(error).code === 'E_DATA_DAMAGED') as Error);
  }
  close(database);
});

test('refuses a database whose manifest has forgotten a file, although newer batches are in the log', async () => {
  const [directory, copy] = [scratch(), scratch()];
  const database = open(directory);
  await stage(database, [['old', Uint8Array.of(1)]])();
  const manifestBytes = statSync(filesIn(directory, /MANIFEST/u).join()).size;
  database.reclaim(0);
  await expect.poll(() => filesIn(directory, /^0+4\.log$/u), { timeout: 30_000 }).toEqual([]);
  await stage(database, [['new', Uint8Array.of(2)]])();
  await expect.poll(() => cpSync(directory, copy, { recursive: true }), { timeout: 30_000 }).toBeUndefined();
  close(database);
  truncateSync(filesIn(copy, /MANIFEST/u).join(), manifestBytes + 3);
  expect(tryOpen(copy, 'write')).toMatchObject({
    code: 'E_DATA_DAMAGED',
    text: expect.stringContaining('batches are missing') as string,
  });
});

test('refuses a record type on which RocksDB would hang', () => {
  const directory = scratch();
  close(open(directory));
  const manifest = filesIn(directory, /MANIFEST/u).join();
  const secondRecord = 7 + readFileSync(manifest).readUInt16LE(4);
  flip(manifest, () => 8 * (secondRecord + 6) + 2);
  expect(tryOpen(directory, 'write')).toMatchObject({ code: 'E_DATA_DAMAGED' });
});

test('reports at once that a compaction has met damage, and fails the next commit', async () => {
  const directory = scratch();
  const written = open(directory);
  await stage(written, [['key', randomBytes(5000)]])();
  close(written);
  flip(filesIn(directory, /blob$/u).join(), (bits) => bits / 2);
  const [warnings, failures]: [string[], Failure[]] = [[], []];
  const listeners = { warn: (text: string) => warnings.push(text), onFailure: (failed: Failure) => failures.push(failed) };
  const database = rocksdb().open({ directory, owner: 'a', mode: 'write', ...listeners }) as EngineDatabase;
  database.reclaim(0);
  await expect.poll(() => warnings, { timeout: 30_000 }).toHaveLength(1);
  await expect.poll(() => failures, { timeout: 30_000 }).toMatchObject([{ code: 'E_DATA_DAMAGED' }]);
  expect(await stage(database, [])()).toMatchObject({ code: 'E_DATA_DAMAGED' });
  database.close(() => undefined);
});

test('a range that was read to its end keeps no deleted file', async () => {
  const directory = scratch();
  const written = open(directory);
  await stage(written, [['key', randomBytes(5000)]])();
  close(written);
  const database = open(directory, 'write');
  // The spy holds the iterator, which a garbage collection would otherwise close.
  const ranges = vi.spyOn((database as unknown as { native: NativeView }).native, 'getRange');
  expect([[...database.range('k', 'l', false)].length, filesIn(directory, /blob$/u).length]).toEqual([1, 1]);
  await stage(database, [['key', null]])();
  database.reclaim(0);
  await expect.poll(() => filesIn(directory, /blob$/u), { timeout: 30_000 }).toEqual([]);
  expect(ranges).toHaveBeenCalledOnce();
  close(database);
});

test('a relative directory is resolved when rocksdb() is called', () => {
  const [first, second] = [scratch(), scratch()];
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(first);
  onTestFinished(() => cwd.mockRestore());
  const engine = rocksdb({ directory: 'records' });
  cwd.mockReturnValue(second);
  expect(engine.directory).toBe(join(first, 'records'));
});
