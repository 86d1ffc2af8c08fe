import { spawnSync } from 'node:child_process';
import type { ReplicaStatus } from '@quorate/replica';
import { expect, onTestFinished, test, vi } from 'vitest';
import { giveCopiesHeadroom } from '../src/copy-headroom.ts';

const mib = 1024 * 1024;

/** The flags that are set in a member which sends 16 MiB and then nothing. */
function flagsOf(learners: number[], heapBytes: number): string[] {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const flags: string[] = [];
  const status = { config: { learners }, counters: { memberBytesOut: 16 * mib }, snapshot: { doneBytes: 0 }, journal: {} };
  const engine = { heapBytes: () => heapBytes, setFlag: (flag: string) => void flags.push(flag) };
  giveCopiesHeadroom({ status: () => status as unknown as ReplicaStatus }, engine);
  vi.advanceTimersByTime(5000);
  return flags;
}

test('a small heap may grow by 192 MiB until the copy for a learner is over', () => {
  expect(flagsOf([4], 16 * mib)).toEqual(['--heap-growing-percent=1200', '--heap-growing-percent=0']);
});

test('nothing is set without learners, or for a large heap', () => {
  expect(flagsOf([], 16 * mib)).toEqual([]);
  expect(flagsOf([4], 500 * mib)).toEqual([]);
});

test('this version of Node takes those flags while it runs', () => {
  const script = `for (const flag of ${JSON.stringify(flagsOf([4], 16 * mib))}) require('node:v8').setFlagsFromString(flag)`;
  expect(spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
});
