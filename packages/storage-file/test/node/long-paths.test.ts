import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { isFailure } from '@quorate/interface';
import { DescriptorReserve } from '../../src/node/descriptor-reserve.ts';
import { lockDirectory } from '../../src/node/directory-lock.ts';
import { decodeHolder } from '../../src/node/lock-holder.ts';

const options = { limits: { renewEveryMs: 40, validMs: 150, watchMs: 400 }, descriptors: new DescriptorReserve() };

describe.skipIf(process.platform === 'win32' /* it has no Unix sockets */)('a path too long for a socket on macOS', () => {
  let top = '';
  let file = '';
  beforeEach(() => {
    vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin');
    top = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-lock-'));
    file = path.join(top, 'x'.repeat(120), 'lock');
    fs.mkdirSync(path.dirname(file));
  });
  afterEach(() => {
    vi.restoreAllMocks();
    fs.rmSync(top, { recursive: true, force: true });
  });

  async function holds(): Promise<boolean> {
    const lock = await lockDirectory(file, options);
    if (!isFailure(lock)) onTestFinished(() => lock.release());
    return !isFailure(lock);
  }

  it('has one holder, whom earlier releases judge by the process id', async () => {
    expect([await holds(), await holds()]).toEqual([true, false]);
    expect(decodeHolder(fs.readFileSync(file, 'utf8'))).toMatchObject({ pid: process.pid, device: undefined });
  });

  it('is taken over from a dead holder whose process id is in use again', async () => {
    expect(await holds()).toBe(true);
    // The lock file names this process, which lives, but nothing listens at the socket's path.
    const socket = path.join(path.dirname(file), decodeHolder(fs.readFileSync(file, 'utf8')).socketDir, 'lock');
    fs.rmSync(socket);
    fs.writeFileSync(socket, '');
    expect(await holds()).toBe(true);
  });

  it('is not taken from a holder whose socket cannot be reached', async () => {
    expect(await holds()).toBe(true);
    const refuse = (): never => {
      throw Object.assign(new Error('EACCES'), { code: 'EACCES' });
    };
    vi.spyOn(fs, 'accessSync').mockImplementation(refuse);
    vi.spyOn(fs, 'mkdtempSync').mockImplementation(refuse);
    await expect(holds()).rejects.toThrow('EACCES');
  });
});
