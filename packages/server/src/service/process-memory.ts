import { readFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import v8 from 'node:v8';
import { resourceLimits } from 'node:worker_threads';
import { heapSizes } from './heap-sizes.ts';
import type { HeapSources } from './heap-sizes.ts';

/** The memory that a process may use before it is killed. */
export interface ProcessMemory {
  /** The limit on long-lived JavaScript objects: V8's old generation, and never more than `totalBytes`. */
  readonly heapBytes: number;
  /** The limit on all memory, including buffers and the heap: the container's or cgroup's limit, or else the machine's memory. */
  readonly totalBytes: number;
}

/** The limits of a process, with the one that only the checks of its heap need. */
export interface MemorySizes extends ProcessMemory {
  readonly semiSpaceBytes: number;
}

/** The inputs from which the memory limits are computed. */
export interface MemorySources extends HeapSources {
  /**
   * The result of `process.constrainedMemory()`. Without a limit it is undefined, 0, or close to 2^63 or 2^64, depending on the
   * versions of Node and cgroups.
   */
  readonly constrainedBytes: number | undefined;
  readonly machineBytes: number;
  /** Returns the text of a file, or '' if it cannot be read. */
  readonly readFile: (path: string) => string;
}

/** Returns the memory limits of this process. It reads a few small files, so call it once at startup. */
export function processMemory(): ProcessMemory {
  const { heapBytes, totalBytes } = memorySizes();
  return { heapBytes, totalBytes };
}

export function memorySizes(): MemorySizes {
  return memoryFrom({
    heapSizeLimit: v8.getHeapStatistics().heap_size_limit,
    nodeOptions: nodeOptions(),
    resourceLimits,
    constrainedBytes: process.constrainedMemory(),
    machineBytes: totalmem(),
    readFile: readOrEmpty,
  });
}

export function nodeOptions(): string {
  return [process.env['NODE_OPTIONS'] ?? '', ...process.execArgv].join(' ');
}

export function memoryFrom(sources: MemorySources): MemorySizes {
  const knownToNode = lowest([sources.machineBytes, sources.constrainedBytes ?? 0]);
  const totalBytes = lowest([knownToNode, ...cgroupLimits(sources.readFile)]);
  const { oldBytes, semiSpaceBytes } = heapSizes(sources, knownToNode);
  return { heapBytes: lowest([oldBytes, totalBytes]), totalBytes, semiSpaceBytes };
}

/**
 * Yields the memory limits of the process's cgroup and of its ancestors, such as a systemd slice. Node itself reads only the
 * first.
 */
function* cgroupLimits(readFile: MemorySources['readFile']): Iterable<number> {
  for (const [, controller, path = ''] of readFile('/proc/self/cgroup').matchAll(/^\d+:(memory|):(.*)$/gmu)) {
    const [root, file] = controller === '' ? ['', 'memory.max'] : ['/memory', 'memory.limit_in_bytes'];
    for (const parts = path.replace(/\/$/u, '').split('/'); parts.length > 0; parts.pop())
      yield Number(readFile(`/sys/fs/cgroup${root}${parts.join('/')}/${file}`));
  }
}

/** Returns the lowest limit. Zero and NaN (parsed from "max") mean no limit. */
function lowest(limits: readonly number[]): number {
  return Math.min(...limits.filter((limit) => limit > 0));
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // Other systems have no such files, and a sandbox may hide them.
    return '';
  }
}
