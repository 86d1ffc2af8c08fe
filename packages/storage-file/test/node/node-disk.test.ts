import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { crc32, isFailure } from '@quorate/interface';
import type { Failure, Identity, Recovered, SnapshotMeta, SnapshotWriter, Storage } from '@quorate/interface';
import { sampleEntries as entries, sampleIdentity as expected, sampleMeta } from '@quorate/conformance/internal';
import { fileStorage, nodeDisk } from '../../src/index.ts';
import type { NodeDiskOptions } from '../../src/index.ts';
import { nodeHost as host } from '../fixtures/node-host.ts';
import { localThreads } from '../fixtures/local-threads.ts';
import { WatchedCalls } from '../fixtures/watched-calls.ts';

let root = '';
beforeEach(() => {
  root = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-disk-'));
});
afterEach(async () => {
  vi.restoreAllMocks();
  // A disk closes its files in the background, and Windows may not remove their folder before that.
  await fs.promises.rm(root, { recursive: true, force: true, maxRetries: 10 });
});

/** The data that was reported as durable. */
interface Acknowledged {
  incarnation: number;
  peer: boolean;
  last: number;
  snapshot: boolean;
}

class Refused extends Error {}

/** Resolves with the result of a call. A failure ends the incarnation. */
async function ask<T>(call: (done: (result: T | Failure) => void) => void): Promise<T> {
  const result = await new Promise<T | Failure>(call);
  if (isFailure(result)) throw new Refused(result.text);
  return result;
}

const snapshotBytes = new Uint8Array(100_000).fill(7);
const sizes = [10, 600_000, 10];

/** Runs one incarnation that makes all kinds of data durable. It ends at the first failed call. */
async function runIncarnation(storage: Storage, acknowledged: Acknowledged): Promise<void> {
  acknowledged.incarnation = (await ask<Identity>((done) => storage.open(expected, done))).incarnation;
  const { journal, snapshots } = storage;
  const recovered = await ask<Recovered>((done) => journal.open(done));
  acknowledged.last = recovered.runs.at(-1)?.to ?? 0;
  for (const size of sizes) {
    const index = acknowledged.last + 1;
    await ask((done) => {
      journal.onFailure = done;
      journal.onDurable = () => done(undefined);
      journal.append({ entries: [entries(index, ['x'.repeat(size)])], commit: 0 });
      journal.flush();
    });
    acknowledged.last = index;
  }
  await ask((done) => storage.rememberPeer(7, 'disk-7', done));
  acknowledged.peer = true;
  const writer = await ask<SnapshotWriter>((done) => snapshots.writer(sampleMeta(3), false, done));
  await ask((done) => writer.write(snapshotBytes, done));
  await ask<SnapshotMeta>((done) => writer.finish(crc32(snapshotBytes, 0), done));
  acknowledged.snapshot = true;
}

const open = (directory: string, options: NodeDiskOptions): Storage =>
  fileStorage({ directory, disk: nodeDisk(options), host, segmentBytes: 65_536 });

/**
 * Runs one incarnation with a failing call and cuts the power. Returns the data that was reported as durable, and the data that
 * the next start finds.
 */
async function runAndCutPower(
  options: NodeDiskOptions,
  failing: number,
): Promise<{ acknowledged: Acknowledged; found: Acknowledged; calls: readonly string[] }> {
  const directory = path.join(root, `${failing}`);
  const acknowledged: Acknowledged = { incarnation: 0, peer: false, last: 0, snapshot: false };
  const watched = new WatchedCalls(failing);
  const storage = open(directory, options);
  try {
    await runIncarnation(storage, acknowledged);
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
  }
  const calls = [...watched.calls];
  const left = `${directory}-left`;
  watched.failing = 0;
  watched.cutPower(directory, left);
  await new Promise((resolve) => storage.close(resolve));
  const next = open(left, options);
  const identity = await ask<Identity>((done) => next.open(expected, done));
  const recovered = await ask<Recovered>((done) => next.journal.open(done));
  const metas = await ask<readonly SnapshotMeta[]>((done) => next.snapshots.list(done));
  await new Promise((resolve) => next.close(resolve));
  watched.end();
  const found = {
    incarnation: identity.incarnation - 1,
    peer: identity.peerDisks.get(7) === 'disk-7',
    last: recovered.runs.at(-1)?.to ?? 0,
    snapshot: metas.length > 0,
  };
  return { acknowledged, found, calls };
}

describe.each([
  ['inline', { syncLimits: { stallMs: Number.POSITIVE_INFINITY, slowMs: Number.POSITIVE_INFINITY } }, /./u],
  // The other calls behave as in the case above.
  ['on the thread', { syncLimits: { stallMs: 0, fastMs: 0 } }, /^(?:write|fdatasync|fsync)/u],
] as const)('with syncs %s', (_name, options, failing) => {
  it('never reports data as durable that a power failure loses, whichever system call fails', { tags: 'large' }, async () => {
    localThreads();
    const whole = await runAndCutPower(options, 0);
    expect(whole.found).toEqual(whole.acknowledged);
    expect(whole.acknowledged).toEqual({ incarnation: 1, peer: true, last: sizes.length, snapshot: true });
    for (const [i, call] of whole.calls.entries()) {
      if (!failing.test(call)) continue;
      const { acknowledged, found } = await runAndCutPower(options, i + 1);
      const kept = {
        incarnation: found.incarnation >= acknowledged.incarnation,
        peer: found.peer || !acknowledged.peer,
        last: found.last >= acknowledged.last,
        snapshot: found.snapshot || !acknowledged.snapshot,
      };
      expect(kept, `call ${i + 1}, ${call}`).toEqual({ incarnation: true, peer: true, last: true, snapshot: true });
    }
  });
});

const refused = (code: string): Error => Object.assign(new Error(code), { code });

it('opens files from its reserve when the process has no free descriptors, and refills the reserve', async () => {
  const disk = nodeDisk();
  const lock = path.join(root, 'lock');
  await ask((done) => disk.lock(lock, done));
  // The only free descriptors are those that this disk gives up.
  let free = 0;
  const { openSync, closeSync, close } = fs;
  vi.spyOn(fs, 'open').mockImplementation((...given) => {
    const done = given.at(-1) as fs.NoParamCallback;
    setImmediate(() => done(refused('EMFILE')));
  });
  vi.spyOn(fs, 'openSync').mockImplementation((...given) => {
    if (free === 0) throw refused('EMFILE');
    free--;
    return openSync(...given);
  });
  vi.spyOn(fs, 'closeSync').mockImplementation((descriptor) => {
    closeSync(descriptor);
    free++;
  });
  vi.spyOn(fs, 'close').mockImplementation((descriptor, done) => {
    free++;
    close(descriptor, done);
  });
  const create = (name: string): Promise<number | Failure> =>
    new Promise((resolve) => disk.open(path.join(root, name), 'create', resolve));
  const opened: (number | Failure)[] = [];
  while (!isFailure(opened.at(-1)) && opened.length < 100) opened.push(await create(`${opened.length}`));
  expect(opened.length).toBeGreaterThan(8);
  expect(opened.pop()).toMatchObject({ code: 'E_DISK_FILES', exit: 74 });
  for (const file of opened) disk.close(file as number);
  await vi.waitFor(() => expect(free).toBe(0));
  const again = await create('again');
  expect(again).toEqual(expect.any(Number));
  disk.close(again as number);
  vi.restoreAllMocks();
  await ask((done) => disk.unlock(lock, done));
});

it('on Windows, continues with one warning if directories cannot be synced, but fails on a real I/O error', async () => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  vi.spyOn(fs, 'open').mockImplementation((...given: unknown[]) =>
    (given.at(-1) as (error: null, file: number) => void)(null, fs.openSync(root, 'r')),
  );
  const reports: string[] = [];
  const disk = nodeDisk({ report: (text) => reports.push(text) });
  let code = 'EINVAL';
  vi.spyOn(fs, 'fsync').mockImplementation((_descriptor, done) => {
    setImmediate(() => done(refused(code)));
  });
  const sync = (): Promise<Failure | undefined> => new Promise((resolve) => disk.syncDirectory(root, resolve));
  expect(await sync()).toBeUndefined();
  expect(await sync()).toBeUndefined();
  expect(reports).toEqual([expect.stringContaining(`${root}, got EINVAL`)]);
  code = 'EIO';
  expect(await sync()).toMatchObject({ code: 'E_DISK_IO' });
  vi.mocked(fs.fsync).mockRestore();
  const local = nodeDisk({ report: (text) => reports.push(text) });
  await ask((done) => local.syncDirectory(root, done));
  expect(reports).toEqual([expect.stringContaining('Use a local disk')]);
  // On Windows a directory may not be openable as a file.
  vi.spyOn(fs, 'open').mockImplementation((...given: unknown[]) => {
    const done = given.at(-1) as (error: Error) => void;
    setImmediate(() => done(refused('EISDIR')));
  });
  expect(await sync()).toBeUndefined();
});
