import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { refuse } from '../../../../tests/support/refuse-files.ts';
import { DeadlineFile } from '../../src/checks/deadline-file.ts';

const deadline = (id: string, atMs: number) => ({ id, registration: 1, atMs });

function scratch() {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-deadlines-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const warnings: string[] = [];
  const open = (): DeadlineFile => {
    const file = new DeadlineFile(directory, (text) => void warnings.push(text));
    onTestFinished(() => file.close());
    return file;
  };
  return { open, warnings, path: join(directory, 'check-deadlines') };
}

it('keeps the last deadline of each check, also around a torn line, in a file of bounded size', () => {
  const { open, warnings, path } = scratch();
  const file = open();
  for (let i = 0; i <= 10_050; i++) file.set(deadline('a\n', i));
  expect(readFileSync(path, 'utf8').split('\n').length).toBeLessThan(100);
  appendFileSync(path, '{"id":"a');
  open().set(deadline('b', 1));
  expect(['a\n', 'b'].map((id) => open().get(id)?.atMs)).toEqual([10_050, 1]);
  open().replace([]);
  expect([open().get('b'), warnings]).toEqual([undefined, []]);
});

it('warns once if it cannot write, and catches up when it can', async () => {
  const { open, warnings, path } = scratch();
  const file = open();
  mkdirSync(`${path}.new`);
  for (const atMs of [1, 2]) file.set(deadline('a', atMs));
  rmSync(`${path}.new`, { recursive: true });
  await expect.poll(() => open().get('a')?.atMs).toBe(2);
  expect(warnings).toEqual([expect.stringContaining('cannot be written')]);
});

it.each([
  ['EPERM', 2, 0],
  ['EIO', undefined, 1],
])('writes in place only if the file is held: %s', (code, stored, warned) => {
  const { open, warnings } = scratch();
  refuse('rename', () => code);
  open().set(deadline('a', 2));
  expect([open().get('a')?.atMs, warnings.length]).toEqual([stored, warned]);
});
