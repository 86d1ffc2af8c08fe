import childProcess from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { cpuShares, readCpu } from '../../src/measure/cpu-shares.ts';
import { cpuClock } from '../../src/studies/versus/scorecard/cpu-clock.ts';
import { cpuSecondsOf, machineCpu, processCpuSeconds } from '../../src/systems/cluster/process-cpu.ts';

const missing = (): never => {
  throw new Error('not found');
};
const core = (user: number, idle: number): os.CpuInfo => ({
  model: '',
  speed: 0,
  times: { user, nice: 0, sys: 0, irq: 0, idle },
});

/** Substitutes a system without /proc, whose `ps` prints these times by process id. */
function runOn(platform: NodeJS.Platform, times: Record<string, string> = {}) {
  const read = fs.readFileSync;
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  vi.spyOn(fs, 'readFileSync').mockImplementation((path, options) =>
    String(path).startsWith('/proc/') ? missing() : read(path, options),
  );
  vi.spyOn(childProcess, 'execFileSync').mockImplementation((_, words) => times[String(words?.at(-1))] ?? missing());
  const cores = vi.spyOn(os, 'cpus');
  syncBuiltinESMExports();
  return cores;
}

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

test('on macOS, the CPU time of processes comes from ps', () => {
  runOn('darwin', { 1: '  0:01.25\n', 2: '125:07,50\n' });
  expect(cpuSecondsOf([1, 2])).toBe(1.25 + 7507.5);
});

test('on macOS, the CPU time is unknown if the process has exited or ps prints another format', () => {
  runOn('darwin', { 1: '0:01.25\n', 2: '00:00:01\n', 3: '' });
  expect([cpuSecondsOf([1, 4]), processCpuSeconds(2), processCpuSeconds(3)]).toEqual([undefined, undefined, undefined]);
});

test('on Windows, the CPU time of another process is unknown, and a study that needs it says so', () => {
  runOn('win32');
  expect(cpuShares(readCpu([1]), readCpu([1]))).toEqual({ foreignCpuShare: undefined, stealShare: undefined });
  expect(cpuClock([1])).toThrow('neither Linux nor macOS');
});

test.each(['darwin', 'win32'] as const)('on %s, the load of other processes is known, and steal time is not', (platform) => {
  const cores = runOn(platform);
  vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 0, system: 0 });
  cores.mockReturnValue([core(1000, 1000), core(1000, 1000)]);
  const before = readCpu([], 0);
  cores.mockReturnValue([core(3000, 1000), core(2000, 2000)]);
  expect(cpuShares(before, readCpu([], 2))).toEqual({ foreignCpuShare: 0.25, stealShare: undefined });
  cores.mockReturnValue([]);
  expect(machineCpu()).toBeUndefined();
});
