import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { cpus } from 'node:os';

/** Linux counts a process's CPU in hundredths of a second (USER_HZ). */
const ticksPerSecond = 100;

/**
 * Returns the user plus system CPU seconds of a process, in steps of 0.01. Returns undefined if the process has exited, or the system
 * is neither Linux nor macOS: Windows counts in steps of 0.016, and starting PowerShell to ask would disturb the measurement.
 */
export function processCpuSeconds(pid: number): number | undefined {
  try {
    const seconds = process.platform === 'darwin' ? secondsFromPs(pid) : secondsFromProc(pid);
    return Number.isNaN(seconds) ? undefined : seconds;
  } catch {
    return undefined; // The process has exited, or there is no /proc.
  }
}

function secondsFromProc(pid: number): number {
  // utime and stime are fields 14 and 15 in proc(5). They follow the name, which is in parentheses and may contain any
  // character.
  const [, rest = ''] = /^.*\) (.*)$/su.exec(readFileSync(`/proc/${pid}/stat`, 'utf8')) ?? [];
  const fields = rest.split(' ');
  return (Number(fields[11]) + Number(fields[12])) / ticksPerSecond;
}

/** The `ps` of macOS prints minutes, seconds and hundredths, such as `125:07.31`. */
function secondsFromPs(pid: number): number {
  const time = execFileSync('ps', ['-o', 'time=', '-p', String(pid)], { encoding: 'utf8', stdio: 'pipe' });
  const [, minutes, seconds, hundredths] = /^(\d+):(\d\d)[.,](\d\d)$/u.exec(time.trim()) ?? [];
  return 60 * Number(minutes) + Number(seconds) + Number(hundredths) / 100;
}

/** Sums the CPU seconds of several processes. Returns undefined if any of them is unknown. */
export function cpuSecondsOf(pids: readonly number[]): number | undefined {
  let sum = 0;
  for (const pid of pids) {
    const seconds = processCpuSeconds(pid);
    if (seconds === undefined) return undefined;
    sum += seconds;
  }
  return sum;
}

/** CPU time since boot, summed over all cores. */
export interface MachineCpu {
  readonly allSeconds: number;
  readonly busySeconds: number;
  /** Only Linux reports it. */
  readonly stealSeconds: number | undefined;
}

/** Reads the machine's CPU counters. Returns undefined if the system does not report them. */
export function machineCpu(): MachineCpu | undefined {
  if (process.platform !== 'linux') return machineCpuFromNode();
  try {
    const [, line = ''] = /^cpu +(.*)$/mu.exec(readFileSync('/proc/stat', 'utf8')) ?? [];
    const [user = 0, nice = 0, system = 0, idle = 0, wait = 0, irq = 0, softIrq = 0, steal = 0] = line
      .split(' ')
      .map((ticks) => Number(ticks) / ticksPerSecond);
    const busySeconds = user + nice + system + irq + softIrq;
    return { allSeconds: busySeconds + idle + wait + steal, busySeconds, stealSeconds: steal };
  } catch {
    return undefined; // A sandbox may hide the file.
  }
}

function machineCpuFromNode(): MachineCpu | undefined {
  let [busySeconds, idleSeconds] = [0, 0];
  for (const { times } of cpus()) {
    // On Windows, `sys` includes `irq`.
    busySeconds += (times.user + times.nice + times.sys) / 1000;
    idleSeconds += times.idle / 1000;
  }
  return busySeconds === 0 ? undefined : { allSeconds: busySeconds + idleSeconds, busySeconds, stealSeconds: undefined };
}
