import v8 from 'node:v8';
import type { MemoryUse } from '@quorate/interface';
import type { MemorySource } from '@quorate/replica/internal';
import { memorySizes } from './process-memory.ts';
import type { ProcessMemory } from './process-memory.ts';
import { collectGarbage } from './garbage-collection.ts';

const mib = 1024 * 1024;
/** The memory that an empty member needs to work: in total, with minimal buffers, and on the JavaScript heap. */
const idleBytes = { total: 128 * mib, heap: 24 * mib } as const;
/** The part of that which an empty member keeps after a garbage collection. */
const retainedBytes = { heap: 10 * mib, buffers: 8 * mib } as const;
/** The memory needed per byte of state. It also covers fragmentation, garbage, and a second copy while a snapshot is installed. */
const bytesPerStoredByte = 4;
/** The fraction of the spare heap that the state may fill. Installing a snapshot temporarily needs twice as much. */
const stateHeapShare = 0.35;
/** Beyond this fraction of its heap, V8 does little but collect garbage, and soon aborts. */
const usableHeapShare = 0.9;

/** Returns the memory that an empty member leaves free. */
export function spareMemory(memory: ProcessMemory): ProcessMemory {
  const totalBytes = Math.max(memory.totalBytes - idleBytes.total, memory.totalBytes / 8);
  return { totalBytes, heapBytes: Math.min(Math.max(memory.heapBytes - idleBytes.heap, memory.heapBytes / 4), totalBytes) };
}

/** Returns the memory that the replicated state of a process may use. */
export function stateLimit(memory: ProcessMemory): MemoryUse {
  const { heapBytes, totalBytes } = spareMemory(memory);
  return { heapBytes: Math.floor(heapBytes * stateHeapShare), totalBytes: Math.floor(totalBytes / bytesPerStoredByte) };
}

/** Describes this process to a member or a node. Deno and Bun only imitate V8's statistics, so they get no limit. */
export function processMemorySource(forcesCollections = true): MemorySource | undefined {
  if ('deno' in process.versions || 'bun' in process.versions) return undefined;
  const memory = memorySizes();
  // The capacity is left out, because garbage would count against it and stop a member whose snapshot fits.
  if (!forcesCollections) return { limit: stateLimit(memory), allocated: () => allocated(Infinity), collectGarbage() {} };
  const capacity = {
    heapBytes: Math.max(usableHeapShare * memory.heapBytes - retainedBytes.heap, mib),
    totalBytes: Math.max(memory.totalBytes - idleBytes.total / 2, memory.totalBytes / 2),
  };
  const uncountedBytes = Math.min(memory.semiSpaceBytes, youngAllowance(memory.heapBytes));
  return { limit: stateLimit(memory), capacity, uncountedBytes, allocated: () => allocated(uncountedBytes), collectGarbage };
}

/**
 * Returns how much of the young generation may go uncounted. If all of it survives, it must fit into what the checks keep free. With
 * less than 16 MiB, more calls are refused although they would fit, so only a heap that cannot afford that much gets less.
 */
function youngAllowance(heapBytes: number): number {
  return Math.max(heapBytes / 20, heapBytes >= 128 * mib ? 16 * mib : 0);
}

/**
 * Up to `uncountedBytes` of the young generation are left out, because it is usually nearly all garbage. The rest counts, because its
 * survivors move to the old generation all at once, and it may be as large as that generation.
 */
function allocated(uncountedBytes: number): MemoryUse {
  const { used_heap_size: usedBytes, external_memory: bufferBytes } = v8.getHeapStatistics();
  const youngBytes = v8.getHeapSpaceStatistics().find((space) => space.space_name === 'new_space')?.space_used_size ?? 0;
  const heapBytes = Math.max(usedBytes - Math.min(youngBytes, uncountedBytes) - retainedBytes.heap, 0);
  return { heapBytes, totalBytes: heapBytes + Math.max(bufferBytes - retainedBytes.buffers, 0) };
}
