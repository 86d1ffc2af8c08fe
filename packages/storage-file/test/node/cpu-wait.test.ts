import fs from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { CpuWait } from '../../src/node/cpu-wait.ts';

test('reports the growth of the second number since the mark, and reads at most once in 5 ms for marks', () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const lines = ['9 2000000 1\n', '99 7500000 12\n', '999 8000000 123\n'];
  vi.spyOn(fs, 'openSync').mockReturnValue(77);
  vi.spyOn(fs, 'readSync').mockImplementation(
    (_, into) => new TextEncoder().encodeInto(lines.shift() ?? '', into as Uint8Array).written,
  );
  const wait = new CpuWait();
  expect(wait.sinceMarkMs(0)).toBe(0);
  wait.begin();
  for (const nowMs of [10, 11, 14]) wait.mark(nowMs);
  expect([wait.sinceMarkMs(20), wait.sinceMarkMs(21)]).toEqual([5.5, 0.5]);
});
