import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { crc32, isFailure } from '@quorate/interface';
import type { Disk, Failure } from '@quorate/interface';
import { sampleEntries, sampleIdentity, sampleMeta } from '@quorate/conformance/internal';
import { createFileSnapshots } from '../../src/snapshots/file-snapshots.ts';
import { fileStorage, nodeDisk } from '../../src/index.ts';
import { CpuWait } from '../../src/node/cpu-wait.ts';
import { localThreads } from '../fixtures/local-threads.ts';
import { nodeHost as host } from '../fixtures/node-host.ts';

const page = 4096;
const isOffered = process.platform === 'linux' && [0xef53, 0x58465342].includes(fs.statfsSync(os.tmpdir()).type);
const places = { 'in the event loop': { stallMs: 1e9, slowMs: 1e9 }, 'in the pool': { stallMs: 0, fastMs: 0 } };

let root = '';
beforeEach(() => {
  root = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-direct-'));
});
afterEach(() => {
  vi.restoreAllMocks();
  fs.rmSync(root, { recursive: true, force: true });
});

async function ask<T>(call: (done: (result: T | Failure) => void) => void): Promise<T> {
  const result = await new Promise<T | Failure>(call);
  if (isFailure(result)) throw new Error(result.text);
  return result;
}

function isDirect(fd: number): boolean {
  const flags = /^flags:\s*(\d+)/m.exec(fs.readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8'))?.[1] ?? '';
  return (Number.parseInt(flags, 8) & fs.constants.O_DIRECT) !== 0;
}

/** Counts the direct writes that the kernel accepts. `instead` may answer one in its place, with a count or an error. */
function watchWrites(instead: () => number | Error | undefined = () => undefined) {
  const seen = { direct: 0 };
  const writeSync = fs.writeSync.bind(fs);
  const write = (fd, bytes, offset) => {
    const other = isDirect(fd) ? instead() : undefined;
    if (other instanceof Error) throw other;
    const written = writeSync(fd, bytes, 0, other ?? bytes.length, offset);
    if (isDirect(fd)) seen.direct++;
    return written;
  };
  vi.spyOn(fs, 'writeSync').mockImplementation((fd, bytes, _start, _length, offset) => write(fd, bytes, offset));
  const writev = fs.writev.bind(fs);
  vi.spyOn(fs, 'writev').mockImplementation((fd, chunks, offset, done) => {
    const counts = isDirect(fd);
    writev(fd, chunks, offset, (error, written) => {
      if (counts && error === null) seen.direct++;
      done(error, written);
    });
  });
  return seen;
}

/** A file of 64 pages that bypasses the cache, and a copy of what it should contain. */
async function openFile(disk: Disk) {
  const name = path.join(root, 'file');
  const model = Buffer.alloc(64 * page, 0xee);
  fs.writeFileSync(name, model);
  const file = await ask<number>((done) => disk.open(name, 'write', done));
  await ask((done) => disk.sync(file, done));
  disk.bypassCache?.(file, true);
  let fill = 0;
  const write = async (from: number, to: number) => {
    const bytes = Uint8Array.from({ length: to - from }, (_, i) => (fill + i) % 251);
    fill++;
    const written = await ask<number>((done) => disk.write(file, from, [bytes.subarray(0, 5), bytes.subarray(5)], done));
    model.set(bytes.subarray(0, written), from);
    return written;
  };
  const expectModel = async () => {
    const read = await ask<Uint8Array>((done) => disk.read(file, 0, model.length, done));
    expect(model.equals(read)).toBe(true);
  };
  return { file, write, expectModel };
}

describe.runIf(isOffered)('writes that bypass the cache', () => {
  it.each(Object.entries(places))('write the same bytes as cached writes, %s', async (_, syncLimits) => {
    const disk = nodeDisk({ syncLimits });
    const { file, write, expectModel } = await openFile(disk);
    const seen = watchWrites();
    let seed = 1;
    const draw = (below: number) => (seed = (seed * 48_271) % 2_147_483_647) % below;
    let from = 100;
    for (let i = 0; i < 150; i++) {
      // Mostly as the journal writes: on from the last batch, to the end of a page.
      if (draw(8) === 0 || from > 56 * page) from = draw(56 * page);
      const bytes = 8 + draw(draw(4) === 0 ? 3 * page : 900);
      await write(from, draw(10) === 0 ? from + bytes : Math.ceil((from + bytes + 64) / page) * page);
      from += bytes;
      await expectModel();
    }
    disk.close(file);
    expect(seen.direct).toBeGreaterThan(50);
  });

  it('are not excused by a wait for a CPU that came before them', async () => {
    let [nowMs, waitedMs] = [0, 0];
    vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    vi.spyOn(CpuWait.prototype, 'mark').mockImplementation(() => void (waitedMs = 0));
    vi.spyOn(CpuWait.prototype, 'sinceMarkMs').mockImplementation(() => waitedMs);
    const disk = nodeDisk({ syncLimits: { stallMs: 50 } });
    const { file, write } = await openFile(disk);
    waitedMs = 100;
    const seen = watchWrites(() => void (nowMs += 60));
    await write(0, page);
    await ask((done) => disk.sync(file, done));
    expect([seen.direct, disk.syncMode]).toEqual([1, 'pool']);
    disk.close(file);
  });

  it('report only their own bytes of a short write', async () => {
    const disk = nodeDisk({ syncLimits: places['in the event loop'] });
    const { file, write, expectModel } = await openFile(disk);
    await write(0, page);
    const answers = [page];
    watchWrites(() => answers.pop());
    expect(await write(96, 3 * page)).toBe(page - 96);
    await write(2 * page + 8, 3 * page);
    await expectModel();
    disk.close(file);
  });

  it('fall back to the cache if the device refuses them, and fail if the disk fails', async () => {
    const disk = nodeDisk({ syncLimits: places['in the event loop'] });
    const { file, write, expectModel } = await openFile(disk);
    const codes = ['EINVAL', 'EIO'];
    const seen = watchWrites(() => (codes.length > 0 ? Object.assign(new Error('refused'), { code: codes.pop() }) : undefined));
    await expect(write(0, page)).rejects.toThrow('EIO');
    expect(await write(0, page)).toBe(page);
    await write(page, 2 * page);
    await expectModel();
    disk.close(file);
    expect({ codes, ...seen }).toEqual({ codes: [], direct: 0 });
  });

  it('are used for the journal, which closes the direct descriptor of a full segment', async () => {
    const isHere = (link: string) => fs.existsSync(link) && fs.readlinkSync(link).startsWith(fs.realpathSync(root));
    const descriptors = () =>
      fs.readdirSync('/proc/self/fd').filter((fd) => isHere(`/proc/self/fd/${fd}`) && isDirect(Number(fd))).length;
    // A slow disk moves the writes to the journal's thread.
    localThreads();
    const storage = fileStorage({ directory: root, disk: nodeDisk(), host, segmentBytes: 65_536 });
    await ask((done) => storage.open(sampleIdentity, done));
    await ask((done) => storage.journal.open(done));
    const seen = watchWrites();
    for (let index = 1; index <= 60; index++)
      await ask((done) => {
        storage.journal.onDurable = () => done(undefined);
        storage.journal.append({ entries: [sampleEntries(index, ['x'.repeat(5000)])], commit: 0 });
        storage.journal.flush();
      });
    expect(seen.direct).toBeGreaterThan(50);
    await expect.poll(descriptors).toBeLessThanOrEqual(2);
    await ask((done) => storage.close(done));
    await expect.poll(descriptors).toBe(0);
  });

  it.each([
    { resume: false, direct: 2 },
    { resume: true, direct: 0 },
  ])('are used for a snapshot taken locally, but not for a fetched one: %o', async ({ resume, direct }) => {
    const snapshots = createFileSnapshots({ disk: nodeDisk(), directory: root });
    const bytes = randomBytes(40 * page + 99);
    const writer = await ask((done) => snapshots.writer(sampleMeta(1), resume, done));
    const seen = watchWrites();
    for (const end of [52, 3 * page, 20 * page, 40 * page, bytes.length])
      await ask((done) => writer.write(bytes.subarray(writer.offset, end), done));
    const { id } = await ask((done) => writer.finish(crc32(bytes, 0), done));
    expect(seen.direct).toBe(direct);
    expect(bytes.equals(await ask((done) => snapshots.read(id, 0, bytes.length, done)))).toBe(true);
    snapshots.close();
  });
});

it('the reported time of a sync includes the write before it, which may wait for the device', async () => {
  let nowMs = 0;
  const heard: number[] = [];
  const disk = nodeDisk({ syncLimits: places['in the event loop'] });
  const write = disk.write.bind(disk);
  disk.write = (...given) => {
    nowMs += 7;
    write(...given);
  };
  const clock = { ...host, monotonicMs: () => nowMs };
  const storage = fileStorage({ directory: root, disk, host: clock, segmentBytes: 65_536, onSync: (ms) => heard.push(ms) });
  await ask((done) => storage.open(sampleIdentity, done));
  await ask((done) => storage.journal.open(done));
  await ask((done) => {
    storage.journal.onDurable = () => done(undefined);
    storage.journal.append({ entries: [sampleEntries(1, ['x'])], commit: 0 });
    storage.journal.flush();
  });
  await ask((done) => storage.close(done));
  expect(heard).toEqual([7]);
});
