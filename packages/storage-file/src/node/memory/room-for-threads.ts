import fs from 'node:fs';
import v8 from 'node:v8';

/**
 * What must be free for each thread that starts. The thread itself maps about 40 MiB, and the C library briefly reserves 128 MiB for
 * its allocations. The rest is left for the program's heap to grow.
 */
const threadBytes = 256 * 2 ** 20;

/** The limits of `ulimit -v` and `ulimit -d` in bytes, each with what counts against it in KiB. */
const limits = [
  { limit: /^Max address space +(\d+)/mu, used: /^VmSize:\s+(\d+)/mu },
  { limit: /^Max data size +(\d+)/mu, used: /^VmData:\s+(\d+)/mu },
] as const;

/**
 * Returns false if Linux limits the address space so that this many further threads may not fit. That must be known beforehand, because
 * V8 aborts the whole process if it cannot reserve the memory of a worker.
 */
export function hasRoomForThreads(count: number): boolean {
  let text: string;
  try {
    text = fs.readFileSync('/proc/self/limits', 'latin1') + fs.readFileSync('/proc/self/status', 'latin1');
  } catch {
    return true; // Other systems have no such files, and rarely such limits.
  }
  const figure = (pattern: RegExp): number => Number(pattern.exec(text)?.[1] ?? Infinity);
  const freeBytes = limits.filter(({ limit }) => limit.test(text)).map(({ limit, used }) => figure(limit) - 1024 * figure(used));
  return freeBytes.every((bytes) => bytes >= count * (threadBytes + youngGenerationBytes()));
}

/** V8's flags override the limits of a worker, so its young generation may start as large as that of this thread is. */
function youngGenerationBytes(): number {
  return v8.getHeapSpaceStatistics().find((space) => space.space_name === 'new_space')?.space_size ?? 0;
}
