import { cpuSecondsOf } from '../../../systems/cluster/process-cpu.ts';

/** Returns a function that sums the CPU seconds of the given processes. The function throws if one of them has exited. */
export function cpuClock(pids: readonly number[]): () => number {
  return () => {
    const seconds = cpuSecondsOf(pids);
    if (seconds === undefined)
      throw new Error('cannot read the CPU time of a process: it has exited, or this system is neither Linux nor macOS');
    return seconds;
  };
}
