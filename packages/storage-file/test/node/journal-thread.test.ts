import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { sampleEntries, sampleIdentity, sampleMeta } from '@quorate/conformance/internal';
import { crc32, isFailure } from '@quorate/interface';
import type { Disk, Failure, Recovered, SnapshotWriter, Storage } from '@quorate/interface';
import { refuse } from '../../../../tests/support/refuse-files.ts';
import { fileSharedStorage, fileStorage, nodeDisk } from '../../src/index.ts';
import { CpuWait } from '../../src/node/cpu-wait.ts';
import { WatchedPool } from '../../src/node/file-calls.ts';
import { localThreads } from '../fixtures/local-threads.ts';
import type { LocalThread } from '../fixtures/local-threads.ts';

const fast = { stallMs: Number.POSITIVE_INFINITY, slowMs: Number.POSITIVE_INFINITY };
const slow = { stallMs: 0, fastMs: 0 };

async function ask<T>(call: (done: (result: T | Failure) => void) => void): Promise<T> {
  const result = await new Promise<T | Failure>(call);
  if (isFailure(result)) throw new Error(`${result.code}: ${result.text}`);
  return result;
}

function scratch(): string {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-thread-'));
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await fs.promises.rm(directory, { recursive: true, force: true, maxRetries: 10 });
  });
  return directory;
}

async function opened(disk: Disk, create: typeof fileStorage = fileStorage, directory = scratch()) {
  const syncsMs: number[] = [];
  const storage: Storage = create({ directory, disk, segmentBytes: 65_536, onSync: (ms) => syncsMs.push(ms) });
  await ask((done) => storage.open(sampleIdentity, done));
  let last = (await ask<Recovered>((done) => storage.journal.open(done))).runs.at(-1)?.to ?? 0;
  const append = (bytes = 10): Promise<number> =>
    ask((done) => {
      storage.journal.onFailure = done;
      storage.journal.onDurable = () => done(last);
      storage.journal.append({ entries: [sampleEntries(++last, ['x'.repeat(bytes)])], commit: 0 });
      storage.journal.flush();
    });
  const close = (): Promise<unknown> => new Promise((done) => storage.close(done));
  onTestFinished(async () => void (await close()));
  return { storage, directory, append, close, syncsMs };
}

/** Opens a storage whose thread has finished all that follows from the first write. */
async function settled(disk: Disk) {
  const subject = await opened(disk);
  await subject.append();
  await ask((done) => subject.storage.rememberPeer(7, 'disk-7', done));
  // The first sync always runs in the event loop, so only this write starts the thread for batches.
  await subject.append();
  return subject;
}

/** Returns the first thread that has written a batch of a journal. */
function batchThread(threads: readonly LocalThread[]): LocalThread {
  return threads.find(({ jobs }) => jobs.some(({ thenSync }) => thenSync !== undefined)) ?? expect.fail('no thread has a batch');
}

/** From now on, a call that needs the thread pool throws. Nothing waits for `close`. */
function forbidPool(): void {
  const names = ['open', 'read', 'writev', 'fdatasync', 'fsync', 'rename', 'unlink', 'readdir', 'mkdir', 'ftruncate'] as const;
  for (const name of names)
    vi.spyOn(fs, name).mockImplementation(() => {
      throw new Error(`${name} has used the thread pool`);
    });
}

/** Returns a function that moves the clock on. Otherwise it stands still. */
function stoppedClock(): (ms: number) => void {
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  return (ms) => void (nowMs += ms);
}

describe('without the thread pool', () => {
  it.each([
    ['a member on a fast disk', fast, fileStorage],
    ['a node on a slow disk', slow, fileSharedStorage],
  ])('%s writes and reads its journal and its records', async (_, syncLimits, create) => {
    const { storage, directory, append, close } = await opened(nodeDisk({ syncLimits }), create);
    forbidPool();
    for (const bytes of [40_000, 40_000, 10]) await append(bytes);
    await ask((done) => storage.rememberPeer(7, 'disk-7', done));
    await ask((done) => storage.writeLives?.([], done));
    await ask((done) => storage.setMark?.('restored', true, done));
    await append(600_000);
    const read = await ask((done) => storage.journal.read({ from: 4, to: 4 }, 1_000_000, done));
    expect(read).toMatchObject([{ first: 4 }]);
    expect(await close()).toBeUndefined();
    vi.restoreAllMocks();
    expect(await (await opened(nodeDisk(), create, directory)).append()).toBe(5);
  });

  // Only Linux uses a lease.
  it.runIf(process.platform === 'linux')('the thread renews the lease before a write is acknowledged', async () => {
    const threads = localThreads();
    refuse('statfs', () => 'ENOSYS');
    const { directory, append } = await settled(nodeDisk({ syncLimits: fast }));
    forbidPool();
    const before = fs.readFileSync(`${directory}/lock`, 'utf8');
    vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000);
    await append();
    expect(fs.readFileSync(`${directory}/lock`, 'utf8')).not.toBe(before);
    expect(threads).toHaveLength(1);
    fs.writeFileSync(`${directory}/lock`, '1 - - another\n');
    const written = append(600_000);
    vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000);
    await expect(written).rejects.toThrow('E_DATA_LOCKED');
  });
});

describe("the journal's thread", () => {
  it('starts on a fast disk only for a large write, keeps no idle process alive, and ends with the storage', async () => {
    const threads = localThreads();
    const { append, close } = await settled(nodeDisk({ syncLimits: fast }));
    await append(40_000);
    await append(40_000);
    expect(threads).toEqual([]);
    await append(600_000);
    await expect.poll(() => threads).toMatchObject([{ keepsAlive: false }]);
    const ref = vi.spyOn(batchThread(threads), 'ref');
    await append(600_000);
    expect(ref).toHaveBeenCalled();
    await close();
    expect(threads).toMatchObject([{ hasExited: true }]);
  });

  it('takes over the records after one of their calls has stalled in the event loop', async () => {
    const threads = localThreads();
    const pass = stoppedClock();
    const { storage } = await settled(nodeDisk());
    expect(threads).toEqual([]);
    vi.spyOn(fs, 'fdatasyncSync').mockImplementationOnce(() => pass(50));
    await ask((done) => storage.rememberPeer(8, 'disk-8', done));
    expect(threads[0]?.jobs[0]).toMatchObject({ name: 'rename' });
  });

  it.each([
    [undefined, 'pool'],
    [{ slowMs: 2 }, 'inline'],
  ])('with the limits %o, leaves syncs of 1.5 ms in a busy loop in the mode %s', async (syncLimits, mode) => {
    localThreads();
    const pass = stoppedClock();
    vi.spyOn(performance, 'eventLoopUtilization').mockReturnValue({ idle: 0, active: 0, utilization: 0 });
    vi.spyOn(fs, 'fdatasyncSync').mockImplementation(() => pass(1.5));
    // Linux would report the real waits for a CPU.
    refuse('open', (name) => name.startsWith('/proc/thread-self') && 'ENOENT');
    const disk = nodeDisk({ ...(syncLimits && { syncLimits }) });
    const { append } = await opened(disk);
    for (let i = 0; i < 30; i++, pass(10)) await append();
    expect(disk.syncMode).toBe(mode);
  });

  it('writes and syncs in one job, whose duration leaves out the wait for the event loop', async () => {
    const threads = localThreads();
    const pass = stoppedClock();
    const { append, syncsMs } = await settled(nodeDisk({ syncLimits: slow }));
    const { jobs } = batchThread(threads);
    jobs.length = 0;
    const sync = vi.spyOn(fs, 'fdatasyncSync').mockImplementation(() => pass(4));
    let cpuWaitMs = 0;
    vi.spyOn(fs, 'readSync').mockImplementation((_fd, text) => (text as Buffer).write?.(`0 ${cpuWaitMs++}000000 0`) ?? 0);
    const written = append();
    pass(300);
    await written;
    expect(jobs).toMatchObject([{ name: 'writev', thenSync: expect.any(Number) }]);
    expect([sync.mock.calls.length, syncsMs.at(-1)]).toEqual([1, cpuWaitMs === 0 ? 4 : 3]);
  });

  it('writes batches while the next segment and the identity file wait for the disk', async () => {
    const threads = localThreads();
    const { storage, append } = await settled(nodeDisk({ syncLimits: slow }));
    const other = threads.find((thread) => thread !== batchThread(threads)) ?? expect.fail('there is only one thread');
    const held = vi.spyOn(other, 'postMessage').mockImplementation(() => undefined);
    storage.rememberPeer(8, 'disk-8', () => undefined);
    // A segment is prepared once a quarter of the previous one is used.
    for (const bytes of [20_000, 10, 10]) await append(bytes);
    const jobs = held.mock.calls.map(([job]) => job);
    held.mockRestore();
    jobs.forEach(other.postMessage.bind(other));
    expect(jobs.map((job) => path.basename(String(job?.args?.[0])))).toEqual(['identity.tmp', 'fill.tmp']);
  });

  it('leaves the writes and syncs of the reserve to the pool', async () => {
    localThreads();
    const disk = Object.assign(nodeDisk({ syncLimits: slow }), { freeBytes: () => 100_000_000 });
    const { storage, directory } = await settled(disk);
    const [inPool, onThread] = [vi.spyOn(fs, 'fdatasync'), vi.spyOn(fs, 'fdatasyncSync')];
    storage.freeBytes?.();
    await expect.poll(() => fs.existsSync(`${directory}/reserve-7`)).toBe(true);
    expect([inPool.mock.calls.length, onThread.mock.calls.length]).toEqual([7, 0]);
  });

  it('names a new segment in an error, and not its temporary file', async () => {
    localThreads();
    const { append } = await settled(nodeDisk({ syncLimits: slow }));
    vi.spyOn(fs, 'fdatasyncSync').mockImplementation(() => expect.fail('lost'));
    await expect(append()).rejects.toThrow(/cannot fdatasync \S*0001\.seg/u);
  });

  it('gets no call of a snapshot', async () => {
    const threads = localThreads();
    const { storage } = await settled(nodeDisk({ syncLimits: slow }));
    const before = threads.map(({ jobs }) => jobs.length);
    const bytes = new Uint8Array(1000);
    const writer = await ask<SnapshotWriter>((done) => storage.snapshots.writer(sampleMeta(1), false, done));
    await ask((done) => writer.write(bytes, done));
    await ask((done) => writer.finish(crc32(bytes, 0), done));
    expect(threads.map(({ jobs }) => jobs.length)).toEqual(before);
  });

  it('closes the files that it has opened, and leaves those of the scrub to the pool, except on Windows', async () => {
    const threads = localThreads();
    const disk = nodeDisk({ syncLimits: slow });
    const { directory } = await settled(disk);
    const jobsOf = async (mode: 'read' | 'write'): Promise<string | undefined> => {
      threads[0]?.jobs.splice(0);
      disk.close(await ask<number>((done) => disk.open(`${directory}/identity`, mode, done)));
      return threads[0]?.jobs.map(({ name }) => name).join();
    };
    expect([await jobsOf('write'), await jobsOf('read')]).toEqual([
      'open,close',
      process.platform === 'win32' ? 'open,close' : '',
    ]);
  });

  it('holds up no other storage of the disk, and fails its write without a repetition if it dies', async () => {
    const threads = localThreads();
    const disk = nodeDisk({ syncLimits: slow });
    const [first, second] = [await settled(disk), await settled(disk)];
    const thread = Object.assign(batchThread(threads), { hangs: true });
    const hanging = first.append();
    await second.append();
    forbidPool();
    thread.exit(new Error('out of memory'));
    await expect(hanging).rejects.toThrow(/E_DISK_IO: .*journal's thread: out of memory/u);
    expect(threads).toHaveLength(4);
  });

  it.each([
    ['is refused', (): void => expect.fail('no threads')],
    ['fails later', (thread: { exit(error: Error): void }) => setImmediate(() => thread.exit(new Error('no threads')))],
  ])('leaves its calls to the pool if its start %s, and the journal says when they wait there', async (_, start) => {
    localThreads(start);
    const reports: string[] = [];
    const { storage, append } = await settled(nodeDisk({ syncLimits: slow, report: (text) => reports.push(text) }));
    expect(reports).toEqual([expect.stringContaining('could not start (no threads)')]);
    const written = append();
    expect(storage.journal.stats()).toMatchObject({ waitsForPool: 1 });
    await written;
    await expect.poll(() => storage.journal.stats()).not.toHaveProperty('waitsForPool');
  });
});

it.each([
  [300, 4],
  [10, 14],
])('a call that has waited %i ms for the pool and 4 ms for the disk counts as %i ms', async (queuedMs, diskMs) => {
  const pass = stoppedClock();
  onTestFinished(() => void vi.restoreAllMocks());
  const sync = vi.spyOn(fs, 'fdatasync').mockImplementation(() => undefined);
  const [pool, done] = [new WatchedPool(), vi.fn<() => void>()];
  pool.run({ name: 'fdatasync', args: [1] }, done);
  pass(queuedMs);
  await expect.poll(() => pool.queued).toBe(0);
  pass(4);
  sync.mock.calls[0]?.[1](null);
  expect(done).toHaveBeenCalledWith(null, undefined, { diskMs });
});

it('moves all syncs out of the event loop once that of a new file has stalled there', async () => {
  localThreads();
  const [disk, directory] = [nodeDisk({ syncLimits: { stallMs: 50 } }), scratch()];
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(CpuWait.prototype, 'sinceMarkMs').mockReturnValue(0);
  await ask((done) => disk.lock(`${directory}/lock`, done));
  disk.prioritize?.(directory);
  const file = await ask<number>((done) => disk.open(`${directory}/identity.tmp`, 'create', done));
  const modeAfterSync = async (durationMs: number, offset: number) => {
    await ask((done) => disk.write(file, offset, [new Uint8Array(1)], done));
    vi.spyOn(fs, 'fdatasyncSync').mockImplementationOnce(() => void (nowMs += durationMs));
    await ask((done) => disk.sync(file, done));
    return disk.syncMode;
  };
  expect([await modeAfterSync(49, 0), await modeAfterSync(50, 1)]).toEqual(['inline', 'pool']);
  disk.close(file);
  await ask((done) => disk.unlock(`${directory}/lock`, done));
});

describe('a write that is synced in the same job', () => {
  async function openFile() {
    localThreads();
    const [disk, directory] = [nodeDisk({ syncLimits: slow }), scratch()];
    await ask((done) => disk.lock(`${directory}/lock`, done));
    disk.prioritize?.(directory);
    const file = await ask<number>((done) => disk.open(`${directory}/file`, 'create', done));
    onTestFinished(async () => {
      disk.close(file);
      await ask((done) => disk.unlock(`${directory}/lock`, done));
    });
    const write = (bytes: number, syncFollows: boolean): Promise<number> =>
      ask((done) => disk.write(file, 0, [new Uint8Array(bytes), new Uint8Array(1)], done, syncFollows));
    return { disk, file, write, sync: () => ask((done) => disk.sync(file, done)), syncs: vi.spyOn(fs, 'fdatasyncSync') };
  }

  it.each(['write', 'truncate'])('does not vouch for a later %s, nor does that hide its failure', async (change) => {
    const { disk, file, write, sync, syncs } = await openFile();
    const later = () => (change === 'write' ? write(600_000, false) : ask((done) => disk.truncate(file, 0, done)));
    await write(600_000, true);
    await later();
    await sync();
    expect(syncs).toHaveBeenCalledTimes(2);
    syncs.mockImplementationOnce(() => expect.fail('lost'));
    await write(600_000, true);
    await later();
    await expect(sync()).rejects.toThrow('cannot fdatasync');
  });

  it('leaves the event loop for the sync of many small writes, even on a fast disk', async () => {
    const threads = localThreads();
    const disk = nodeDisk({ syncLimits: fast });
    const { directory } = await settled(disk);
    const file = await ask<number>((done) => disk.open(`${directory}/file`, 'create', done));
    for (const offset of [0, 300_000]) await ask((done) => disk.write(file, offset, [new Uint8Array(300_000)], done));
    expect(threads).toEqual([]);
    await ask((done) => disk.sync(file, done));
    disk.close(file);
    expect(threads[0]?.jobs[0]).toMatchObject({ name: 'fdatasync' });
  });

  it('answers only the next sync', async () => {
    const { write, sync, syncs } = await openFile();
    await write(600_000, true);
    await sync();
    await sync();
    expect(syncs).toHaveBeenCalledTimes(2);
  });

  it('is cut short, and not synced yet, if it exceeds the buffer', async () => {
    const { write, syncs } = await openFile();
    vi.spyOn(fs, 'writeSync').mockImplementation((_fd, bytes) => bytes.length);
    expect([await write(9_000_000, true), syncs.mock.calls]).toEqual([8_388_608, []]);
  });
});
