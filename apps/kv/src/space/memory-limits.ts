import type { ProcessMemory } from '@quorate/server/service';
import { spareMemory, stateLimit } from '@quorate/server/internal';

const kib = 1024;
const mib = 1024 * kib;
/** The heap that one open stream or lock waiter uses, and the total memory that one connection uses. */
const streamBytes = 6 * kib;
const connectionBytes = 32 * kib;

/** The limits derived from the memory of the process. A flag can lower a limit, but not raise it. */
export interface MemoryLimits {
  /** The maximum size of the store, in total and on the heap. Commands that would grow it further are rejected. */
  readonly storeBytes: number;
  readonly storeHeapBytes: number;
  readonly watcherHeapBytes: number;
  readonly streams: number;
  readonly connections: number;
  /** The limit on incomplete requests, and separately on unread responses. */
  readonly bufferBytes: number;
}

export function memoryLimits(memory: ProcessMemory): MemoryLimits {
  const { totalBytes: total, heapBytes: heap } = spareMemory(memory);
  const store = stateLimit(memory);
  return {
    storeBytes: store.totalBytes,
    // This allows 71 million keys. One command may list them all in an array, and V8 cannot grow one to twice that length.
    storeHeapBytes: Math.min(store.heapBytes, 8192 * mib),
    watcherHeapBytes: Math.floor(heap * 0.15),
    streams: Math.max(16, Math.floor((heap * 0.1) / streamBytes)),
    connections: Math.max(16, Math.floor((total * 0.1) / connectionBytes)),
    bufferBytes: Math.min(128 * mib, Math.floor(memory.totalBytes / 16)),
  };
}
