import { sampleEntries, sampleIdentity, sampleMeta } from '@quorate/conformance/internal';
import { crc32, isFailure } from '@quorate/interface';
import type { Failure, Identity, SnapshotWriter, Storage } from '@quorate/interface';
import { windowsDisk } from '@quorate/simulator/internal';
import { describe, expect, it } from 'vitest';
import { fileStorage } from '../src/index.ts';
import { unfinishedNames } from '../src/journal/segment.ts';
import { seeded, SimDisk } from './fixtures/sim-disk.ts';
import { now } from './fixtures/sim-node.ts';
import { openNow, simHost } from './fixtures/subject.ts';

/** A Windows machine on which another program never lets go of the files that match. */
function machine(held = /^$/u, reserve = true) {
  const disk = new SimDisk({ random: seeded(1), deferred: true });
  const host = simHost(disk);
  const windows = windowsDisk(disk, { host, refusalsOf: (path) => (held.test(path) ? Infinity : 0) });
  const reports: string[] = [];
  const create = (): Storage =>
    fileStorage({
      directory: 'data',
      disk: windows,
      host,
      segmentBytes: 4096,
      reserve,
      report: (text) => void reports.push(text),
    });
  const open = (storage: Storage) => now<Identity | Failure>(disk, (done) => storage.open(sampleIdentity, done));
  const start = (): Storage => {
    const storage = create();
    expect([open(storage), openNow(disk, storage.journal)].filter(isFailure)).toEqual([]);
    return storage;
  };
  const stop = (storage: Storage) => expect(now(disk, (done) => storage.close(done))).toBeUndefined();
  const leave = (path: string) =>
    windows.close(now<number | Failure>(disk, (done) => windows.open(path, 'create', done)) as number);
  const append = ({ journal }: Storage, index: number): void => {
    journal.append({ entries: [sampleEntries(index, ['x'.repeat(2500)])], commit: index, compactBelow: index });
    journal.flush();
    disk.run();
  };
  return { disk, reports, create, open, start, stop, leave, append };
}

describe('a file that stays held', () => {
  it.each([true, false])('does not fail a stop or the next start, if it is the marker of a shutdown (reserve: %s)', (reserve) => {
    const { start, stop, append } = machine(/clean/u, reserve);
    const storage = start();
    append(storage, 1);
    stop(storage);
    stop(start());
  });

  it('does not fail a start, if it is an unfinished snapshot', () => {
    const { disk, start, stop, leave } = machine(/held\.partial/u);
    stop(start());
    const paths = ['held', 'other'].map((name) => `data/snapshots/s1-m${sampleIdentity.member}-i1-${name}.partial`);
    for (const path of paths) leave(path);
    start();
    expect(paths.map((path) => disk.paths().includes(path))).toEqual([true, false]);
  });

  it('does not fail a start, if it is the copy of an earlier torn batch', () => {
    const { disk, reports, start, stop, leave } = machine(/torn/u);
    stop(start());
    disk.replace('data/journal/clean', undefined);
    leave('data/journal/torn.bin');
    disk.content(String(disk.paths().find((path) => path.endsWith('.seg')))).fill(0x55, 64, 700);
    start();
    expect(reports).toEqual([expect.stringContaining('its bytes could not be kept (E_DISK_ACCESS)')]);
  });

  it('is not reused as a segment', () => {
    const { disk, reports, start, stop, append } = machine(/\.seg$/u);
    const storage = start();
    for (let index = 1; index <= 8; index++) append(storage, index);
    stop(storage);
    expect([reports, disk.openFiles]).toEqual([[], 0]);
    const next = fileStorage({ directory: 'data', disk, host: simHost(disk) });
    now(disk, (done) => next.open(sampleIdentity, done));
    expect(openNow(disk, next.journal)).toMatchObject({ commit: 8 });
  });

  it('fails the journal, if the next segment needs its name', () => {
    const { disk, create, open, leave } = machine(/journal.*\.tmp/u);
    const storage = create();
    open(storage);
    leave(`data/journal/${unfinishedNames.fill}`);
    expect(openNow(disk, storage.journal)).toMatchObject({ code: 'E_DISK_ACCESS' });
  });

  it('is named, if a start cannot do without it', () => {
    const { create, open, leave } = machine(/identity\.tmp/u);
    leave('data/identity.tmp');
    expect(open(create())).toMatchObject({
      code: 'E_DISK_ACCESS',
      text: expect.stringMatching(/remove data.identity\.tmp.*scanner/u),
    });
  });
});

it('replaces a snapshot that is being read, and then reads the new file', () => {
  const { disk, start } = machine();
  const { snapshots } = start();
  const meta = sampleMeta(1);
  const read = () => now(disk, (done) => snapshots.read(meta.id, 0, 1, done));
  for (const bytes of [Uint8Array.of(1), Uint8Array.of(2)]) {
    const writer = now<SnapshotWriter | Failure>(disk, (done) => snapshots.writer(meta, false, done)) as SnapshotWriter;
    now(disk, (done) => writer.write(bytes, done));
    read();
    expect(now(disk, (done) => writer.finish(crc32(bytes, 0), done))).toMatchObject({ id: meta.id });
    expect(read()).toEqual(bytes);
  }
});

it.each([
  ['C:\\data\\n1', 'C:\\data\\n1/..'],
  ['C:/n1', 'C:/n1/..'],
  ['data\\n1', 'data\\n1/..'],
  ['data/n1', 'data'],
])('syncs the entry of %s in its parent', (directory, parent) => {
  const disk = new SimDisk({ random: seeded(1) });
  const synced: string[] = [];
  disk.syncDirectory = (path, done) => done(void synced.push(path));
  now(disk, (done) => fileStorage({ directory, disk, host: simHost(disk) }).open(sampleIdentity, done));
  expect(synced[0]).toBe(parent);
});

it('keeps no piece of the reserve whose sync has failed', () => {
  const { disk, reports, start, leave } = machine();
  leave('data/reserve-1');
  const storage = start();
  disk.failSyncIn = 1;
  storage.freeBytes?.();
  disk.run();
  expect(disk.paths().filter((path) => path.includes('reserve'))).toEqual(['data/reserve-1']);
  expect(reports).toEqual([expect.stringContaining('the reserve for a full disk could not be written')]);
});
