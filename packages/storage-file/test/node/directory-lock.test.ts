import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { crc32 } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { DescriptorReserve } from '../../src/node/descriptor-reserve.ts';
import { lockDirectory } from '../../src/node/directory-lock.ts';
import type { DirectoryLock } from '../../src/node/directory-lock.ts';
import { thisProcess } from '../../src/node/lock-holder.ts';
import { nodeDisk } from '../../src/index.ts';

const isLinux = process.platform === 'linux';

let directory = '';
let file = '';
let held: DirectoryLock[] = [];

beforeEach(() => {
  directory = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-lock-'));
  file = path.join(directory, 'lock');
});
afterEach(() => {
  vi.restoreAllMocks();
  for (const lock of held) lock.release();
  held = [];
  fs.rmSync(directory, { recursive: true, force: true });
});

const options = { limits: { renewEveryMs: 40, validMs: 150, watchMs: 400 }, descriptors: new DescriptorReserve() };

async function lock(): Promise<DirectoryLock | Failure> {
  const result = await lockDirectory(file, options);
  if (!isFailure(result)) held.push(result);
  return result;
}

async function holds(): Promise<boolean> {
  return !isFailure(await lock());
}

function release(): void {
  for (const one of held.splice(0)) one.release();
}

/** The error of a call of `node:fs` or `node:net` that the file system refuses. */
function refused(code: string): Error {
  return Object.assign(new Error(code), { code });
}

/** Above the largest process id of Linux. */
const noProcess = 4_194_305;
const boot = (): string => thisProcess().boot;

describe('the lock of a directory', () => {
  it('is held by one process at a time, and leaves nothing behind', async () => {
    expect(await holds()).toBe(true);
    expect(await lock()).toMatchObject({ code: 'E_DATA_LOCKED', exit: 78 });
    release();
    expect(fs.readdirSync(directory)).toEqual([]);
    expect(await holds()).toBe(true);
  });

  it('also works in a directory whose path is too long for a socket', async () => {
    directory = path.join(directory, 'x'.repeat(100), 'y'.repeat(100));
    fs.mkdirSync(directory, { recursive: true });
    file = path.join(directory, 'lock');
    expect(await holds()).toBe(true);
    expect(await holds()).toBe(false);
    release();
    expect(fs.readdirSync(directory)).toEqual([]);
  });

  it.skipIf(process.platform === 'win32' /* a real pipe is no file, and the other tests use one */)(
    'uses a named pipe on Windows',
    async () => {
      const before = process.cwd();
      const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
      // On this system such a name is an ordinary file name.
      process.chdir(directory);
      try {
        expect(await holds()).toBe(true);
        expect(fs.readdirSync(directory).filter((name) => name.startsWith(String.raw`\\.\pipe\quorate-lock.`))).toHaveLength(1);
        expect(await holds()).toBe(false);
        release();
        expect(fs.readdirSync(directory)).toEqual([]);
      } finally {
        process.chdir(before);
        platform.mockRestore();
      }
    },
  );

  it.each(['nobody', 'a dead process', 'a process that died while it took the place of another'])(
    'goes to one of many that start at once after %s',
    async (before) => {
      for (let round = 0; round < 10; round++) {
        const dead = `${noProcess} 1 ${boot()}\n`;
        if (before !== 'nobody') fs.writeFileSync(file, dead);
        if (before.includes('place')) fs.writeFileSync(`${file}.${crc32(dead).toString(16)}`, dead);
        const found = await Promise.all(Array.from({ length: 8 }, holds));
        expect(found.filter(Boolean)).toHaveLength(1);
        release();
      }
      expect(fs.readdirSync(directory)).toEqual([]);
    },
  );

  it('is refused where the lock file of a living holder was removed', async () => {
    expect(await holds()).toBe(true);
    fs.rmSync(file);
    // The files are old, so they do not belong to a process that is just being refused.
    for (const name of fs.readdirSync(directory)) fs.utimesSync(path.join(directory, name), 1, 1);
    expect(await lock()).toMatchObject({ code: 'E_DATA_LOCKED' });
  });

  it('removes what killed processes left', async () => {
    const old = path.join(directory, 'lock.17');
    fs.writeFileSync(old, 'half a li');
    fs.utimesSync(old, 1, 1);
    for (const name of ['lock.0123456789abcdef', 'lock-0123456789abcdef', 'lock-notes']) {
      fs.mkdirSync(path.join(directory, name));
      fs.utimesSync(path.join(directory, name), 1, 1);
    }
    // The last holder is known to be dead, however new its socket is.
    fs.mkdirSync(path.join(directory, 'lock.1'));
    fs.writeFileSync(file, `${noProcess} 1 another-boot lock.1 - -\n`);
    fs.writeFileSync(path.join(directory, 'locksmith'), 'not ours');
    await holds();
    release();
    expect(fs.readdirSync(directory).sort()).toEqual(['lock-notes', 'locksmith']);
  });

  it('reports errors of the operating system', async () => {
    vi.spyOn(fs, 'linkSync').mockImplementation(() => {
      throw refused('EIO');
    });
    await expect(lockDirectory(file, options)).rejects.toMatchObject({ code: 'EIO' });
    expect(fs.readdirSync(directory)).toEqual([]);
  });
});

/** Lets another process do something just before the next call of `node:fs` with this name. */
function ahead(call: 'chmodSync' | 'linkSync' | 'renameSync' | 'statSync', act: (target: string) => void): void {
  const spy = vi.spyOn(fs, call).mockImplementation((...given: unknown[]) => {
    spy.mockRestore();
    act(String(given[0]));
    return (fs[call] as (...all: unknown[]) => never)(...given);
  });
}

function remove(names: readonly string[]): void {
  for (const name of names) fs.rmSync(path.resolve(directory, name), { recursive: true, force: true });
}

describe.skipIf(!isLinux)('a process that starts while the holder removes leftovers', () => {
  /** Starts a contender. `seen`: what it has created by the time at which its socket does not listen yet. */
  function contend(): { readonly result: Promise<DirectoryLock | Failure>; readonly seen: readonly string[] } {
    const known = fs.readdirSync(directory);
    const result = lock();
    return { result, seen: fs.readdirSync(directory).filter((name) => !known.includes(name)) };
  }

  /** Holders of older versions remove every folder with such a name in which no socket answered when they looked. */
  const takenForDead = (seen: readonly string[]): readonly string[] => seen.filter((name) => name.startsWith('lock.'));

  it.each(['chmodSync', 'linkSync'] as const)('is refused where an older holder removes them before its %s', async (call) => {
    await holds();
    const { result, seen } = contend();
    ahead(call, () => remove(takenForDead(seen)));
    expect(await result).toMatchObject({ code: 'E_DATA_LOCKED', exit: 78 });
  });

  it('keeps others away where that holder then ends', async () => {
    await holds();
    const { result, seen } = contend();
    ahead('linkSync', () => {
      remove(takenForDead(seen));
      release();
    });
    expect(isFailure(await result)).toBe(false);
    expect(await holds()).toBe(false);
  });

  it.each(['chmodSync', 'renameSync'] as const)(
    'is refused where it stalled before its %s, and lost its folder',
    async (call) => {
      await holds();
      const { result, seen } = contend();
      ahead(call, () => remove(seen));
      expect(await result).toMatchObject({ code: 'E_DATA_LOCKED', exit: 78 });
    },
  );

  it('keeps others away where it stalled, lost only its socket, and the holder ended', async () => {
    await holds();
    const { result, seen } = contend();
    ahead('renameSync', () => remove(seen.map((name) => path.join(name, 'lock'))));
    ahead('linkSync', release);
    expect(isFailure(await result)).toBe(false);
    expect(await holds()).toBe(false);
  });

  it.each(['before', 'after'])('is refused where it stalled %s its link, and lost the file with its line', async (when) => {
    await holds();
    ahead('linkSync', (whole) => (when === 'before' ? remove([whole]) : ahead('statSync', () => remove([whole]))));
    expect(await lock()).toMatchObject({ code: 'E_DATA_LOCKED', exit: 78 });
  });

  it('is refused where it stalled while it replaced a dead contender, and lost the file with its line', async () => {
    await holds();
    const living = fs.readFileSync(file, 'utf8');
    const dead = `${noProcess} 1 ${boot()}\n`;
    for (const name of [file, `${file}.${crc32(dead).toString(16)}`]) fs.writeFileSync(name, dead);
    ahead('linkSync', () =>
      ahead('renameSync', (whole) => {
        fs.writeFileSync(file, living);
        remove([whole]);
      }),
    );
    expect(await lock()).toMatchObject({ code: 'E_DATA_LOCKED', exit: 78 });
  });

  it('keeps its new folder, in which an older version is about to listen', async () => {
    const folder = path.join(directory, 'lock.0123456789abcdef');
    fs.mkdirSync(folder);
    expect([await holds(), fs.existsSync(folder)]).toEqual([true, true]);
  });

  it('does not fail the holder by creating its socket in a folder that is being removed', async () => {
    const folder = path.join(directory, 'lock.0123456789abcdef');
    fs.mkdirSync(folder);
    fs.utimesSync(folder, 1, 1);
    const { rmSync } = fs;
    vi.spyOn(fs, 'rmSync').mockImplementation((target, how) => {
      if (target === folder) throw refused('ENOTEMPTY');
      rmSync(target, how);
    });
    expect(await holds()).toBe(true);
  });
});

describe.skipIf(!isLinux)('a lock file of an older member (Linux: /proc)', () => {
  const lineOf = (pid: number | undefined): string => {
    const start = fs.readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ')[19];
    return `${pid} ${start} ${boot()}\n`;
  };

  it('counts while its process runs, but not once that is a zombie', async () => {
    // The shell leaves a child process to a program that never waits for it.
    const parent = spawn('sh', ['-c', 'sleep 1000 & echo $!; exec sleep 1000'], { stdio: ['ignore', 'pipe', 'ignore'] });
    const child = Number(await new Promise((resolve) => parent.stdout.once('data', resolve)));
    fs.writeFileSync(file, lineOf(child));
    const refusal = await lock();
    expect(refusal).toMatchObject({ code: 'E_DATA_LOCKED' });
    expect(isFailure(refusal) && refusal.text).toContain(`process ${child}`);
    process.kill(child, 'SIGKILL');
    await vi.waitFor(() => expect(fs.readFileSync(`/proc/${child}/stat`, 'utf8')).toContain(') Z '));
    expect(await holds()).toBe(true);
    parent.kill('SIGKILL');
  });

  it('is understood by older members: ours begins with the same three fields', async () => {
    await holds();
    expect(fs.readFileSync(file, 'utf8').split(' ').slice(0, 3).join(' ')).toBe(lineOf(process.pid).trim());
  });
});

describe('a file system', () => {
  it('without hard links has locks too', async () => {
    vi.spyOn(fs, 'linkSync').mockImplementation(() => {
      throw refused('EPERM');
    });
    const found = await Promise.all(Array.from({ length: 8 }, holds));
    expect(found.filter(Boolean)).toHaveLength(1);
  });
});

/** Here the sockets and process ids of other containers and machines prove nothing. */
describe.skipIf(!isLinux)('a directory that processes elsewhere may open', () => {
  beforeEach(() => {
    vi.spyOn(net.Server.prototype, 'listen').mockImplementation(function (this: net.Server) {
      setImmediate(() => this.emit('error', refused('EPERM')));
      return this;
    });
    vi.spyOn(process, 'kill').mockImplementation(() => {
      throw refused('ESRCH');
    });
  });

  it('is refused while its holder renews the lock', async () => {
    expect(await holds()).toBe(true);
    const refusal = await lock();
    expect(refusal).toMatchObject({ code: 'E_DATA_LOCKED' });
    expect(isFailure(refusal) && refusal.text).toContain('of another container or machine');
  });

  it('is taken over by one contender once its holder stops renewing', async () => {
    fs.writeFileSync(file, `${noProcess} 1 another-boot lock.1 - 000000000012\n`);
    const found = await Promise.all([holds(), holds(), holds()]);
    expect(found.filter(Boolean)).toHaveLength(1);
  });

  it('is given up, before any change, by a holder that finds another process in the lock file', async () => {
    const disk = nodeDisk();
    const call = <T>(run: (done: (result: T) => void) => void): Promise<T> => new Promise(run);
    await call((done) => disk.lock(file, done));
    const open = await call<number | Failure>((done) => disk.open(path.join(directory, 'data'), 'create', done));
    if (isFailure(open)) throw new Error(open.text);
    const write = (): Promise<number | Failure> => call((done) => disk.write(open, 0, [Uint8Array.of(1)], done));
    expect(await write()).toBe(1);
    const taken = `${noProcess} 1 another-boot lock.1 - 000000000000\n`;
    fs.writeFileSync(file, taken);
    // The process was stopped for longer than its last renewal is valid.
    const now = performance.now.bind(performance);
    vi.spyOn(performance, 'now').mockImplementation(() => now() + 3_000);
    expect(await write()).toMatchObject({ code: 'E_DATA_LOCKED', exit: 78 });
    const other = path.join(directory, 'other');
    expect(await call((done) => disk.rename(path.join(directory, 'data'), other, done))).toMatchObject({ code: 'E_DATA_LOCKED' });
    expect(await call((done) => disk.remove(path.join(directory, 'data'), done))).toMatchObject({ code: 'E_DATA_LOCKED' });
    expect(await call((done) => disk.open(other, 'create', done))).toMatchObject({ code: 'E_DATA_LOCKED' });
    expect(await call((done) => disk.truncate(open, 0, done))).toMatchObject({ code: 'E_DATA_LOCKED' });
    expect(await call((done) => disk.sync(open, done))).toMatchObject({ code: 'E_DATA_LOCKED' });
    expect(fs.readdirSync(directory).sort()).toEqual(['data', 'lock']);
    disk.close(open);
    await call((done) => disk.unlock(file, done));
    expect(fs.readFileSync(file, 'utf8')).toBe(taken);
  });
});
