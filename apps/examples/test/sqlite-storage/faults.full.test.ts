import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sampleEntries, sampleIdentity, sampleMeta } from '@quorate/conformance/internal';
import { crc32 } from '@quorate/interface';
import type { Failure, SnapshotWriter } from '@quorate/interface';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, test } from 'vitest';
import { sqliteStorage } from '../../sqlite-storage/src/storage.mjs';
import { example, scratch } from './example.ts';

// What the conformance suite cannot see from outside: syncs, failed writes and corrupt bytes.
/** Returns what a call passes to its callback, which this storage does at once. */
function result<T>(call: (done: (value: T) => void) => void): T {
  let found: T | undefined;
  call((value) => (found = value));
  return found as T;
}

function open(directory: string) {
  const storage = sqliteStorage({ directory });
  onTestFinished(() => storage.close(() => {}));
  const identity = result((done) => storage.open(sampleIdentity, done));
  const { journal, snapshots } = storage;
  const recovered = result((done) => journal.open(done));
  const reported: (number | Failure)[] = [];
  journal.onDurable = journal.onFailure = (event: number | Failure) => void reported.push(event);
  const write = (index: number, commit = 0): void => {
    journal.append({ entries: [sampleEntries(index, ['a'])], commit });
    journal.flush();
  };
  return { storage, identity, recovered, journal, snapshots, reported, write };
}

const tamper = (directory: string, text: string): void => void new Sqlite(join(directory, 'member.db')).exec(text).close();

const lacksStrace = process.env['CI'] !== 'true' && spawnSync('strace', ['true']).status !== 0;

test.skipIf(lacksStrace /* needs strace */)('syncs the log before it reports a write as durable', () => {
  const directory = scratch();
  const program = `
    import { writeSync } from 'node:fs';
    import { sqliteStorage } from 'quorate-storage-sqlite';
    const storage = sqliteStorage({ directory: ${JSON.stringify(join(directory, 'data'))} });
    storage.open(${JSON.stringify(sampleIdentity)}, () => storage.journal.open(() => {}));
    storage.journal.onDurable = () => writeSync(1, 'durable');
    for (const vote of [1, 2, 3]) {
      storage.journal.append({ entries: [], commit: 0, hardState: Uint8Array.of(vote) });
      storage.journal.flush();
    }`;
  const trace = ['-y', '-o', join(directory, 'trace'), '-e', 'trace=write,pwrite64,fsync,fdatasync'];
  spawnSync('strace', [...trace, process.execPath, '--input-type=module', '--eval', program], { cwd: example });
  const calls = readFileSync(join(directory, 'trace'), 'utf8').split('\n');
  const beforeReports = calls.filter((_, i) => calls[i + 1]?.includes('"durable"'));
  expect(beforeReports).toEqual(
    Array.from({ length: 3 }, () => expect.stringMatching(/^f(?:data)?sync\(.*member\.db-wal>\)/u) as string),
  );
});

test('reports a failed write once, and no later write as durable', () => {
  const directory = scratch();
  const { write, reported, storage } = open(directory);
  write(1);
  tamper(directory, `CREATE TRIGGER broken BEFORE INSERT ON entries BEGIN SELECT raise(FAIL, 'broken disk'); END`);
  write(2);
  tamper(directory, 'DROP TRIGGER broken');
  write(3);
  expect(reported).toMatchObject([1, { code: 'E_DISK_IO', exit: 74 }]);
  storage.close(() => {});
  expect(open(directory).recovered).toMatchObject({ runs: [{ from: 1, to: 1 }] });
});

test('returns no corrupt entry, snapshot or record', () => {
  const directory = scratch();
  const damaged = { code: 'E_DATA_DAMAGED', exit: 65 };
  const { write, journal, snapshots, storage } = open(directory);
  write(1);
  const writer = result<unknown>((done) => snapshots.writer(sampleMeta(1), false, done)) as SnapshotWriter;
  writer.write(Uint8Array.of(1), () => writer.finish(crc32(Uint8Array.of(1), 0), () => {}));
  tamper(directory, `UPDATE entries SET bytes = x'00'; UPDATE chunks SET bytes = x'00'`);
  expect(result((done) => journal.read({ from: 1, to: 1 }, 100, done))).toMatchObject(damaged);
  expect(result((done) => snapshots.read('snap-1', 0, 100, done))).toMatchObject(damaged);
  storage.close(() => {});
  const second = open(directory);
  expect(second.recovered).toMatchObject(damaged);
  second.storage.close(() => {});
  tamper(directory, `UPDATE records SET bytes = x'00'`);
  expect(open(directory).identity).toMatchObject(damaged);
});

test('refuses a file that is no database, and leaves it as it is', () => {
  const directory = scratch();
  const text = 'not a database'.repeat(100);
  writeFileSync(join(directory, 'member.db'), text);
  expect(open(directory).identity).toMatchObject({ code: 'E_DATA_DAMAGED' });
  expect(readFileSync(join(directory, 'member.db'), 'utf8')).toBe(text);
});
