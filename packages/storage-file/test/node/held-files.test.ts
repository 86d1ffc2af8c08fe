import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Disk } from '@quorate/interface';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { refuse, scanner } from '../../../../tests/support/refuse-files.ts';
import { nodeDisk } from '../../src/index.ts';
import { removeTemporary } from '../../src/index.ts';
import { replaceLockFile } from '../../src/node/lock-file.ts';
import { needsLease } from '../../src/node/lock-lease.ts';

const ask = (call: (done: (result?: unknown) => void) => void): Promise<unknown> => new Promise(call);

function scratch() {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-held-'));
  const reports: string[] = [];
  const disk = nodeDisk({ report: (text) => void reports.push(text) });
  const lock = (by: Disk = disk) => ask((done) => by.lock(`${root}/lock`, done));
  const unlock = () => ask((done) => disk.unlock(`${root}/lock`, done));
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await unlock();
    fs.rmSync(root, { recursive: true, force: true });
  });
  fs.writeFileSync(`${root}/file`, 'old');
  return { root, file: `${root}/file`, disk, reports, lock, unlock };
}

describe('beside a virus scanner', () => {
  it('opens, renames, syncs and removes', async () => {
    const { root, file, disk } = scratch();
    const refused: string[] = [];
    fs.mkdirSync(`${root}/folder`);
    for (const name of ['open', 'rename', 'unlink', 'rmdir'] as const) refuse(name, scanner(root, refused));
    const handle = await ask((done) => disk.open(file, 'write', done));
    expect(handle).toBeTypeOf('number');
    disk.close(handle as number);
    expect(await ask((done) => disk.rename(file, `${root}/next`, done))).toBeUndefined();
    expect(await ask((done) => disk.syncDirectory(root, done))).toBeUndefined();
    expect(await ask((done) => disk.remove(`${root}/next`, done))).toBeUndefined();
    expect(await ask((done) => disk.removeDirectory?.(`${root}/folder`, done))).toBeUndefined();
    expect(refused).toHaveLength(5);
  });

  it('keeps the lock until a removal has ended', async () => {
    const { root, file, disk, lock, unlock } = scratch();
    await lock();
    refuse('unlink', scanner(file));
    disk.remove(file, () => undefined);
    await unlock();
    expect(fs.readdirSync(root)).toEqual([]);
  });

  it('takes the lock of a dead process, and removes the lock file again', async () => {
    const { root, lock, unlock } = scratch();
    fs.writeFileSync(`${root}/lock`, '0 - -\n');
    for (const name of ['link', 'rename', 'rm'] as const) refuse(name, scanner(root));
    for (let start = 0; start < 2; start++) {
      expect(await lock()).toBeUndefined();
      expect(await lock(nodeDisk())).toMatchObject({ code: 'E_DATA_LOCKED' });
      expect(await unlock()).toBeUndefined();
      expect(fs.readdirSync(root)).not.toContain('lock');
    }
  });

  it.each([
    ['EBUSY', undefined],
    ['EIO', expect.objectContaining({ code: 'E_DISK_IO' })],
  ])('frees the directory although %s keeps the lock file', async (code, outcome) => {
    const { root, lock, unlock } = scratch();
    await lock();
    refuse('rm', (target) => target === `${root}/lock` && code);
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    const unlocked = unlock();
    vi.runAllTimers();
    vi.useRealTimers();
    expect(await unlocked).toEqual(outcome);
    expect(await lock()).toBeUndefined();
  });

  it('does not replace a lock file that was renewed between two attempts', async () => {
    const { root, file } = scratch();
    refuse('rename', scanner(root));
    const replaced = replaceLockFile(file, 'old', 'own');
    fs.writeFileSync(file, 'renewed');
    expect([await replaced, fs.readFileSync(file, 'utf8'), fs.readdirSync(root)]).toEqual([false, 'renewed', ['file']]);
  });

  // Only Linux uses a lease.
  it.runIf(process.platform === 'linux').each(['rename', 'unlink', 'open'] as const)(
    'repeats no %s once the lease is lost',
    async (name) => {
      const { root, file, disk, lock } = scratch();
      refuse('statfs', () => 'ENOSYS');
      expect(await lock()).toBeUndefined();
      let attempts = 0;
      refuse(name, (target) => {
        if (target !== file) return false;
        attempts++;
        fs.writeFileSync(`${root}/lock`, '1 - - another\n');
        vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000);
        return 'EBUSY';
      });
      const result = await ask((done) => {
        if (name === 'rename') disk.rename(file, `${root}/next`, done);
        else if (name === 'unlink') disk.remove(file, done);
        else disk.open(file, 'create', done);
      });
      expect([result, attempts]).toMatchObject([{ code: 'E_DATA_LOCKED' }, 1]);
    },
  );

  it('gives up on a directory that stays held', async () => {
    const { root, disk } = scratch();
    refuse('open', (target) => target === root && 'EBUSY');
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    const results: unknown[] = [];
    disk.syncDirectory(root, (failed) => void results.push(failed?.code));
    await vi.advanceTimersByTimeAsync(6000).finally(() => vi.useRealTimers());
    expect(results).toEqual(['E_DISK_ACCESS']);
  });

  it('repeats no sync, and does not blame the disk', async () => {
    const { root, disk } = scratch();
    const refusal = vi.fn<() => string>(() => 'EBUSY');
    refuse('fsync', refusal);
    expect(await ask((done) => disk.syncDirectory(root, done))).toMatchObject({ code: 'E_DISK_ACCESS' });
    expect(refusal).toHaveBeenCalledOnce();
  });
});

it.each(['chmod', 'rename', 'link', 'statfs'] as const)('locks a shared folder that refuses %s', async (name) => {
  const { lock } = scratch();
  refuse(name, () => 'EINVAL');
  expect(await lock()).toBeUndefined();
  expect(await lock(nodeDisk())).toMatchObject({ code: 'E_DATA_LOCKED' });
});

it.each(['EINVAL', 'ENOTSUP', 'EPERM'])('refuses a file system that answers the sync of a directory with %s', async (code) => {
  const { root, disk } = scratch();
  vi.spyOn(process, 'platform', 'get').mockReturnValue('linux');
  refuse('fsync', () => code);
  const refusal = { code: 'E_DISK_TYPE', text: expect.stringContaining('Move the data directory to a local disk') as string };
  expect(await ask((done) => disk.syncDirectory(root, done))).toMatchObject(refusal);
});

it('opens a directory for writing on Windows, and warns of a refusal only inside the data directory', async () => {
  const { root, disk, reports, lock } = scratch();
  await lock();
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  refuse('open', (_path, flags) => flags === 'r+' && 'EPERM');
  for (const parent of [path.dirname(root), `${root}/..`])
    expect(await ask((done) => disk.syncDirectory(parent, done))).toBeUndefined();
  expect(reports).toEqual([]);
  expect(await ask((done) => disk.syncDirectory(root, done))).toBeUndefined();
  expect(reports).toEqual([expect.stringContaining('cannot sync directories')]);
});

it('only warns of a temporary file that cannot be removed', async () => {
  const { file } = scratch();
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  refuse('rm', () => 'EIO');
  await removeTemporary(file);
  expect(warn.mock.calls).toEqual([[expect.stringContaining(file), 'QuorateWarning']]);
});

it.each([
  ['linux', 'ext4', 0xef53, false],
  ['linux', 'NFS', 0x6969, true],
  ['win32', 'NFS', 0x6969, false],
] as const)('decides on a lease on %s with %s', (platform, _name, type, isNeeded) => {
  const { root } = scratch();
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  vi.spyOn(fs, 'statfsSync').mockReturnValue({ type } as never);
  expect(needsLease(root, true)).toBe(isNeeded);
});
