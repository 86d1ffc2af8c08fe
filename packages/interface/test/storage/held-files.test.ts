import { expect, it } from 'vitest';
import { HeldFileRetries, mayBeHeld } from '../../src/storage/held-files.ts';

function scene() {
  const timers: (() => void)[] = [];
  const pauses: number[] = [];
  const ended: string[] = [];
  const retries = new HeldFileRetries((delayMs, run) => {
    pauses.push(delayMs);
    timers.push(run);
  });
  const call = (name: string, paths: string[], refusals = 0): void => {
    let left = refusals;
    retries.run<string>(
      paths,
      (settle) => (left-- > 0 ? settle('held', true) : settle('done')),
      (result) => void ended.push(`${name} ${result}`),
    );
  };
  const advance = (count = Infinity): void => {
    for (let i = 0; i < count && timers.length > 0; i++) timers.shift()?.();
  };
  return { retries, call, advance, pauses, ended };
}

it('repeats a call soon at first, and gives up after five seconds, together with the calls that wait for it', () => {
  const { call, advance, pauses, ended } = scene();
  call('rename', ['a'], Infinity);
  for (const name of ['open', 'remove']) call(name, ['a'], Infinity);
  advance(1000);
  expect(ended).toEqual(['rename held', 'open held', 'remove held']);
  expect(pauses.slice(0, 6)).toEqual([8, 16, 32, 64, 100, 100]);
  expect(pauses.reduce((sum, ms) => sum + ms)).toBe(5020);
});

it('lets a call overtake only the calls for other paths', () => {
  const { retries, call, advance, ended } = scene();
  call('remove a', ['d/a'], 1);
  call('remove b', ['d/b'], 3);
  call('rename', ['d/a', 'd/b'], 1);
  call('open c', ['d/c']);
  advance(1);
  call('create a', ['d/a']);
  advance();
  expect(ended).toEqual(['open c done', 'remove a done', 'remove b done', 'rename done', 'create a done']);
  expect(retries.guardedBy('d/lock')).toEqual([]);
});

it('names the unfinished calls in the directory of a lock', () => {
  const { retries, call } = scene();
  for (const path of ['n1/journal/a', 'n10/b']) call('remove', [path], 1);
  expect(retries.guardedBy('n1/lock')).toEqual(['n1/journal/a']);
});

it.each([
  ['EBUSY', 'open', true, true],
  ['EPERM', 'rename', true, true],
  ['EACCES', 'rename', true, true],
  ['EPERM', 'unlink', true, false],
  ['EACCES', 'open', true, false],
  ['ENOTEMPTY', 'rmdir', true, false],
  ['EIO', 'rename', false, false],
  ['ENOENT', 'unlink', false, false],
])('takes %s of %s for a held file on Windows: %s, and on Linux: %s', (code, syscall, onWindows, onLinux) => {
  expect(['win32', 'linux'].map((platform) => mayBeHeld({ code, syscall }, platform))).toEqual([onWindows, onLinux]);
});
