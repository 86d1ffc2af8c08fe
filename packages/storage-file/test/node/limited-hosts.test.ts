import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { inPool } from '../../src/node/file-calls.ts';
import type { FileCall } from '../../src/node/file-calls.ts';
import { JournalThread } from '../../src/node/journal-thread.ts';
import { localThreads } from '../fixtures/local-threads.ts';

function subject() {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-hosts-'));
  const fd = fs.openSync(path.join(directory, 'file'), 'w+');
  const reports: string[] = [];
  const thread = new JournalThread(inPool, (text) => reports.push(text));
  onTestFinished(async () => {
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
    await new Promise<void>((done) => thread.end(done));
    fs.closeSync(fd);
    fs.rmSync(directory, { recursive: true });
  });
  const run = (name: FileCall['name'], ...args: unknown[]) =>
    new Promise((done) => thread.run({ name, args: [fd, ...args] }, (error, result) => done(error ?? result)));
  return { run, reports, write: () => run('writev', [Buffer.from('abc')], 0) };
}

it.each([
  ['Max address space', 'VmSize'],
  ['Max data size', 'VmData'],
])('of two threads that start at once, one is left to the pool if "%s" has room only for the other', async (limit, used) => {
  const threads = localThreads();
  const [first, second] = [subject(), subject()];
  const files: Record<string, string> = {
    '/proc/self/limits': `${limit}   ${1500 * 2 ** 20}   unlimited   bytes\n`,
    '/proc/self/status': `${used}:\t ${1000 * 2 ** 10} kB\n`,
  };
  vi.spyOn(fs, 'readFileSync').mockImplementation((name) => files[String(name)] ?? '');
  expect(await Promise.all([first.write(), second.write()])).toEqual([3, 3]);
  expect([threads.length, first.reports, second.reports]).toEqual([1, [], [expect.stringContaining('address space')]]);
});

it('the pool makes a write for which no shared buffer can be had', async () => {
  const threads = localThreads();
  const { run, write } = subject();
  await run('fsync');
  vi.stubGlobal('SharedArrayBuffer', undefined);
  expect([await write(), threads[0]?.jobs.length]).toEqual([3, 1]);
});

it('a read takes the bytes that the thread has sent from another realm', async () => {
  const { run, write } = subject();
  const target = Buffer.alloc(3);
  await write();
  vi.stubGlobal('Uint8Array', runInNewContext('Uint8Array'));
  expect([await run('read', target, 0, 3, 0), target.toString()]).toEqual([3, 'abc']);
});
