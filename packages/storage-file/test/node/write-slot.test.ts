import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { inPool } from '../../src/node/file-calls.ts';
import type { CallReport, FileCall } from '../../src/node/file-calls.ts';
import { JournalThread } from '../../src/node/journal-thread.ts';
import { localThreads } from '../fixtures/local-threads.ts';

function threadWithFile() {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-slot-'));
  const file = path.join(directory, 'file');
  const fd = fs.openSync(file, 'w+');
  const thread = new JournalThread(inPool, (text) => expect.fail(text));
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await new Promise<void>((done) => thread.end(done));
    fs.closeSync(fd);
    fs.rmSync(directory, { recursive: true });
  });
  const run = (call: FileCall) =>
    new Promise<{ error: unknown; result: unknown; report: CallReport | undefined }>((done) =>
      thread.run(call, (error, result, report) => done({ error, result, report })),
    );
  const write = (text: string, position: number) =>
    run({ name: 'writev', args: [fd, [Buffer.from(text)], position], thenSync: fd });
  return { run, write, fd, content: () => fs.readFileSync(file, 'latin1') };
}

it('a real thread keeps the order of writes in the slot and of calls in messages', async () => {
  const { run, write, fd, content } = threadWithFile();
  for (let round = 0; round < 200; round++) {
    const text = String(round).repeat(1 + (round % 3));
    // Each burst has another length, so that the buffers change their places.
    const calls = [() => write(text, 0), () => run({ name: 'ftruncate', args: [fd, 1] }), () => write('ab', 1)].slice(
      0,
      1 + (round % 4),
    );
    const answers = await Promise.all(calls.map((call) => call()));
    expect(answers[0]).toMatchObject({ error: null, result: text.length, report: { sync: { error: null } } });
    if (calls.length === 1) expect(content().slice(0, text.length)).toBe(text);
    else expect(content()).toBe(`${text[0]}${calls.length === 3 ? 'ab' : ''}`);
  }
});

it('a write waits behind an earlier message', async () => {
  const threads = localThreads();
  const { run, write, fd, content } = threadWithFile();
  await write('old', 0);
  await Promise.all([run({ name: 'ftruncate', args: [fd, 0] }), write('n', 0)]);
  await write('ew', 1);
  expect([content(), threads[0]?.jobs.map(({ isInSlot }) => isInSlot === true)]).toEqual(['new', [false, false, false, true]]);
});

it.each([
  ['a short write', 'writeSync', (): number => 1, { error: null, result: 1 }],
  ['a failed write', 'writeSync', (): never => expect.fail('full'), { error: { message: 'full' }, report: { sync: undefined } }],
  [
    'a failed sync',
    'fdatasyncSync',
    (): never => expect.fail('lost'),
    { result: 3, report: { sync: { error: { message: 'lost' } } } },
  ],
] as const)('the slot reports %s', async (_, call, fault, answer) => {
  const threads = localThreads();
  const { write } = threadWithFile();
  await write('one', 0);
  vi.spyOn(fs, call).mockImplementationOnce(fault);
  expect(await write('two', 0)).toMatchObject(answer);
  expect(threads[0]?.jobs.at(-1)).toMatchObject({ isInSlot: true });
});

it('the thread that follows a dead one gets the buffer anew', async () => {
  const threads = localThreads();
  const { write, content } = threadWithFile();
  await write('one', 0);
  threads[0]?.exit(new Error('out of memory'));
  await write('two', 0);
  expect([content(), threads[1]?.jobs.map(({ isInSlot }) => isInSlot)]).toEqual(['two', [undefined]]);
});
