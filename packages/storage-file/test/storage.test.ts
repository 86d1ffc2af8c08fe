import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { lacks } from '../../../tests/support/posix.ts';
import { isFailure } from '@quorate/interface';
import type { Disk, ExpectedIdentity, Failure, Identity, Journal, Recovered, Storage } from '@quorate/interface';
import { fileStorage, nodeDisk } from '../src/index.ts';
import { sampleEntries as entries, sampleIdentity as expected } from '@quorate/conformance/internal';
import { nodeHost as host } from './fixtures/node-host.ts';

// These tests use the real disk of this machine.

let root = '';
let directory = '';
beforeEach(() => {
  root = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-storage-'));
  directory = path.join(root, 'data');
});
// A disk closes its files in the background, and Windows may not remove their folder before that.
afterEach(() => fs.promises.rm(root, { recursive: true, force: true, maxRetries: 10 }));

function storage(): Storage {
  return fileStorage({ directory, disk: nodeDisk(), host, segmentBytes: 1_048_576 });
}

function open(subject: Storage, changes: Partial<ExpectedIdentity> = {}): Promise<Identity | Failure> {
  return new Promise((resolve) => {
    subject.open({ ...expected, ...changes }, resolve);
  });
}

function opened(journal: Journal): Promise<Recovered> {
  return new Promise((resolve, reject) => {
    journal.open((result) => (isFailure(result) ? reject(new Error(result.text)) : resolve(result)));
  });
}

function close(subject: Storage): Promise<void> {
  return new Promise((resolve, reject) => {
    subject.close((failed) => (failed === undefined ? resolve() : reject(new Error(failed.text))));
  });
}

describe('the identity of a data directory', () => {
  it.each([
    [{ clusterId: 'c2' }, 'E_CLUSTER_ID'],
    [{ member: 43 }, 'E_MEMBER_ID'],
    [{ protocol: 'zab' }, 'E_PROTOCOL'],
  ] as const)('is refused if the flags say %o', async (change, code) => {
    const first = storage();
    await open(first);
    await close(first);
    const refused = await open(storage(), change);
    expect(refused).toMatchObject({ failure: true, code, exit: 78 });
    expect(isFailure(refused) && refused.text).toMatch(/\(its .+ is .+, expected .+\)\. [A-Z]/u);
    // The refusal changed nothing, and released the lock.
    expect(await open(storage())).toMatchObject({ incarnation: 2 });
  });

  it('is refused if it has a newer format, is damaged or is missing', async () => {
    const first = storage();
    await open(first, { formatVersion: expected.formatVersion + 1 });
    await opened(first.journal);
    await close(first);
    expect(await open(storage())).toMatchObject({ code: 'E_VERSION', exit: 78 });
    const file = path.join(directory, 'identity');
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace('n1', 'n2'));
    expect(await open(storage())).toMatchObject({ code: 'E_IDENTITY_DAMAGED', exit: 65 });
    fs.rmSync(file);
    expect(await open(storage())).toMatchObject({ code: 'E_IDENTITY_MISSING', exit: 65 });
  });
});

describe('the data directory', () => {
  it.skipIf(lacks.fileModes)('is private, and missing parents are created', async () => {
    directory = path.join(directory, 'deep', 'er');
    const subject = storage();
    await open(subject);
    await opened(subject.journal);
    expect(fs.statSync(directory).mode & 0o777).toBe(0o700);
    for (const name of fs.readdirSync(directory, { recursive: true, encoding: 'utf8' })) {
      const stats = fs.statSync(path.join(directory, name));
      expect(stats.mode & 0o077, name).toBe(0);
    }
    await close(subject);
  });

  it('is refused if it is a file', async () => {
    fs.writeFileSync(directory, '');
    expect(await open(storage())).toMatchObject({ code: 'E_DATA_DIR', exit: 78 });
  });

  it.skipIf(lacks.pathErrors)('is refused if it is below a file', async () => {
    fs.writeFileSync(directory, '');
    directory = path.join(directory, 'below');
    expect(await open(storage())).toMatchObject({ code: 'E_DATA_DIR', exit: 78 });
  });

  it('is refused while another owner in this process holds it', async () => {
    const first = storage();
    await open(first);
    expect(await open(storage())).toMatchObject({ code: 'E_DATA_LOCKED', exit: 78 });
    await close(first);
    expect(fs.existsSync(path.join(directory, 'lock'))).toBe(false);
  });

  it.skipIf(process.platform !== 'linux')(
    'is refused while another process holds it, but not a dead one (Linux: /proc)',
    async () => {
      fs.mkdirSync(directory, { mode: 0o700 });
      const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
      await new Promise((resolve) => child.once('spawn', resolve));
      const start = fs.readFileSync(`/proc/${child.pid}/stat`, 'utf8').split(') ')[1]?.split(' ')[19];
      const boot = fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
      const lock = path.join(directory, 'lock');
      fs.writeFileSync(lock, `${child.pid} ${start} ${boot}\n`);
      const refused = await open(storage());
      expect(refused).toMatchObject({ code: 'E_DATA_LOCKED' });
      expect(isFailure(refused) && refused.text).toContain(`process ${child.pid}`);
      // The process id is the same, but the process started at another time: the holder is dead, and its id was reused.
      fs.writeFileSync(lock, `${child.pid} 1 ${boot}\n`);
      const second = storage();
      expect(await open(second)).toMatchObject({ incarnation: 1 });
      await close(second);

      const ended = new Promise((resolve) => child.once('exit', resolve));
      child.kill('SIGKILL');
      await ended;
      fs.writeFileSync(lock, `${child.pid} ${start} ${boot}\n`);
      expect(await open(storage())).toMatchObject({ incarnation: 2 });
    },
  );

  it.skipIf(process.platform !== 'linux')('is refused if its parent reports ENOENT for mkdir (Linux: /proc)', async () => {
    directory = '/proc/quorate/data';
    expect(await open(storage())).toMatchObject({ failure: true, exit: expect.any(Number) as number });
  });

  it.skipIf(lacks.pathErrors)('reports errors of the operating system', async () => {
    directory = path.join(directory, 'x'.repeat(300));
    const refused = await open(storage());
    expect(refused).toMatchObject({ failure: true, code: 'E_DISK_IO', exit: 74 });
    expect(isFailure(refused) && refused.text).toContain('ENAMETOOLONG');
  });
});

/**
 * Returns a function that frees the lock and closes the files of a disk without the knowledge of its storage, as a kill does. A dead
 * process changes no file of its successor, so the function starts no further change of a name, and waits for those that are under way.
 */
function killable(disk: Disk): () => Promise<void> {
  const files: number[] = [];
  const changes: Promise<void>[] = [];
  let isKilled = false;
  function change<Result>(start: (finish: (result: Result) => void) => void, done: (result: Result) => void): void {
    if (isKilled) return;
    let end: () => void;
    changes.push(new Promise((resolve) => (end = resolve)));
    start((result) => {
      end();
      if (!isKilled) done(result);
    });
  }
  const real = { open: disk.open.bind(disk), rename: disk.rename.bind(disk), remove: disk.remove.bind(disk) };
  disk.rename = (from, to, done) => change((finish) => real.rename(from, to, finish), done);
  disk.remove = (name, done) => change((finish) => real.remove(name, finish), done);
  disk.open = (name, mode, done) =>
    change((finish) => {
      real.open(name, mode, (file) => {
        if (!isFailure(file)) files.push(file);
        finish(file);
      });
    }, done);
  return async () => {
    isKilled = true;
    // The storage may be preparing its next segment.
    for (const call of ['write', 'sync'] as const) vi.spyOn(disk, call).mockReturnValue();
    await Promise.all(changes);
    for (const file of files) disk.close(file);
    fs.rmSync(path.join(directory, 'lock'));
  };
}

describe('a journal on the real disk', () => {
  it.each([
    ['inline', { syncLimits: { stallMs: Number.POSITIVE_INFINITY, slowMs: Number.POSITIVE_INFINITY } }],
    ['pool', { syncLimits: { stallMs: 0, fastMs: 0 } }],
  ] as const)('is recovered after a stop and without one, with syncs %s', async (mode, options) => {
    let texts: unknown;
    for (let start = 1; start <= 4; start++) {
      const disk = nodeDisk(options);
      const kill = killable(disk);
      const subject = fileStorage({ directory, disk, host, segmentBytes: 1_048_576 });
      await open(subject);
      const recovered = await opened(subject.journal);
      expect(recovered.runs.at(-1)?.to ?? 0).toBe((start - 1) * 20);
      if (start > 1) expect(recovered.tail.length).toBeGreaterThan(0);
      texts = subject.journal.stats();
      for (let i = 1; i <= 20; i++) {
        const number = subject.journal.append({ entries: [entries((start - 1) * 20 + i, ['x'.repeat(30_000)])], commit: 0 });
        await new Promise<void>((resolve) => {
          subject.journal.onDurable = (write) => {
            if (write >= number) resolve();
          };
          subject.journal.flush();
        });
      }
      expect(disk.syncMode).toBe(mode);
      if (start % 2 === 0) await close(subject);
      else await kill();
    }
    expect(texts).toMatchObject({ tornBatches: 0 });
  });

  it('reports all invalid options together', () => {
    const wrong = { directory: '', disk: nodeDisk(), host, segmentBytes: 1_000, group: -1 };
    expect(() => fileStorage(wrong)).toThrow(/directory.*group.*segmentBytes/u);
  });
});
