import { at } from '@quorate/interface';
import { cpuSecondsOf, machineCpu } from '../systems/cluster/process-cpu.ts';
import type { MachineCpu } from '../systems/cluster/process-cpu.ts';
import type { Disturbance } from '../report/result/cell.ts';

/** The CPU counters of the whole machine, and of the processes that belong to the measurement. */
export interface CpuReading {
  readonly machine: MachineCpu | undefined;
  readonly oursSeconds: number | undefined;
  /** The readings of other hosts on which members run. */
  readonly hosts?: readonly CpuReading[] | undefined;
}

/** The shares of the machine's CPU time that other processes and the hypervisor took. */
export type CpuShares = Pick<Disturbance, 'foreignCpuShare' | 'stealShare'>;

/** Reads the CPU counters. The measurement consists of this process, `pids`, and processes that report `reportedSeconds` themselves. */
export function readCpu(pids: readonly number[], reportedSeconds = 0): CpuReading {
  const { user, system } = process.cpuUsage();
  const childrenSeconds = cpuSecondsOf(pids);
  return {
    machine: machineCpu(),
    oursSeconds: childrenSeconds === undefined ? undefined : childrenSeconds + reportedSeconds + (user + system) / 1e6,
  };
}

/**
 * Computes the shares of CPU time that other processes and the hypervisor took between two readings. A share is undefined if
 * unknown. With several hosts, the highest share counts.
 */
export function cpuShares(before: CpuReading, after: CpuReading): CpuShares {
  const all = [sharesOf(before, after), ...(before.hosts ?? []).map((host, i) => sharesOf(host, at(after.hosts ?? [], i)))];
  const highest = (field: keyof CpuShares) => all.flatMap((one) => one[field] ?? []).toSorted((a, b) => b - a)[0];
  return { foreignCpuShare: highest('foreignCpuShare'), stealShare: highest('stealShare') };
}

function sharesOf(before: CpuReading, after: CpuReading): CpuShares {
  if (before.machine === undefined || after.machine === undefined) return { foreignCpuShare: undefined, stealShare: undefined };
  const all = after.machine.allSeconds - before.machine.allSeconds;
  const busy = after.machine.busySeconds - before.machine.busySeconds;
  const isKnown = before.oursSeconds !== undefined && after.oursSeconds !== undefined;
  const ours = isKnown ? after.oursSeconds - before.oursSeconds : 0;
  const [stealBefore, stealAfter] = [before.machine.stealSeconds, after.machine.stealSeconds];
  return {
    foreignCpuShare: isKnown ? Math.max(0, busy - ours) / all : undefined,
    stealShare: stealBefore === undefined || stealAfter === undefined ? undefined : (stealAfter - stealBefore) / all,
  };
}
