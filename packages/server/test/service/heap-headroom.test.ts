import { spawnSync } from 'node:child_process';
import type { ReplicaStatus } from '@quorate/replica';
import { expect, onTestFinished, test, vi } from 'vitest';
import { tuneHeapHeadroom } from '../../src/service/heap-headroom.ts';

const mib = 1024 * 1024;

/** The flags that are set in a member which starts, works for some time and then rests. */
function flagsOf(learners: number[], heapBytes: number, workMs = 400, memoryBytes = 4096 * mib): string[] {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const given: string[] = [];
  const status = { config: { learners } };
  const activeMs = [0];
  const engine = {
    heapBytes: () => heapBytes,
    activeMs: () => activeMs.pop() ?? workMs,
    setFlag: (flag: string) => void given.push(flag),
  };
  const replicas = [undefined];
  tuneHeapHeadroom(
    () => (replicas.length > 0 ? replicas.pop() : { status: () => status as unknown as ReplicaStatus }),
    engine,
    memoryBytes,
  );
  vi.advanceTimersByTime(5000);
  return given;
}

const flags = (...percents: number[]): string[] => percents.map((percent) => `--heap-growing-percent=${percent}`);

test('a small heap may grow by 192 MiB until the copy for a learner is over', () => {
  expect(flagsOf([4], 16 * mib)).toEqual(flags(400, 1200, 0));
});

test('it may grow by 64 MiB during the start and under load, and V8 chooses again at rest', () => {
  expect(flagsOf([], 16 * mib)).toEqual(flags(400, 0));
  expect(flagsOf([4], 16 * mib, 20)).toEqual(flags(400, 0));
});

test('no heap gets less room than V8 might give it, and nothing is set for a large one', () => {
  expect(flagsOf([], 40 * mib)).toEqual(flags(300, 0));
  expect(flagsOf([4], 500 * mib)).toEqual([]);
});

test('garbage gets at most an eighth of a small container', () => {
  expect(flagsOf([4], 16 * mib, 400, 256 * mib)).toEqual(flags(200, 0));
});

test('a heap that grows large during the start is left to V8 again', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const given: string[] = [];
  let heapBytes = 4 * mib;
  tuneHeapHeadroom(() => undefined, {
    heapBytes: () => (heapBytes *= 2),
    activeMs: () => 0,
    setFlag: (flag) => void given.push(flag),
  });
  vi.advanceTimersByTime(5000);
  expect(given).toEqual(flags(800, 400, 300, 0));
});

test("a program's heap is left alone until the program is busy, and again once it ends the tuning", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const given: string[] = [];
  let activeMs = 0;
  const end = tuneHeapHeadroom(
    undefined,
    { heapBytes: () => 16 * mib, activeMs: () => activeMs, setFlag: (flag) => void given.push(flag) },
    4096 * mib,
  );
  vi.advanceTimersByTime(2000);
  expect(given).toEqual([]);
  activeMs += 400;
  vi.advanceTimersByTime(500);
  end();
  expect([given, vi.getTimerCount()]).toEqual([flags(400, 0), 0]);
});

test('this version of Node takes those flags while it runs', () => {
  const script = `for (const flag of ${JSON.stringify(flagsOf([4], 16 * mib))}) require('node:v8').setFlagsFromString(flag)`;
  expect(spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
});
