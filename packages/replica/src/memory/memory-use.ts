import type { MemoryUse } from '@quorate/interface';
import type { ReplicaStatus } from '../replica-status.ts';

export type MemoryStatus = NonNullable<ReplicaStatus['memory']>;

/** The use and the limit of one member or node. */
export interface MemoryLevel {
  readonly name: string;
  readonly use: MemoryUse;
  readonly limit: MemoryUse;
  /** True if another node has reported that it has no room for more command ids. */
  readonly isFullOfIds?: boolean;
}

export const noMemory: MemoryUse = { heapBytes: 0, totalBytes: 0 };

export function onHeap(bytes: number): MemoryUse {
  return { heapBytes: bytes, totalBytes: bytes };
}

/** Returns `a + times * b`. */
export function addUse(a: MemoryUse, b: MemoryUse, times = 1): MemoryUse {
  return { heapBytes: a.heapBytes + times * b.heapBytes, totalBytes: a.totalBytes + times * b.totalBytes };
}

export function lowerUse(a: MemoryUse, b: MemoryUse): MemoryUse {
  return { heapBytes: Math.min(a.heapBytes, b.heapBytes), totalBytes: Math.min(a.totalBytes, b.totalBytes) };
}

/** Returns the used fraction of whichever limit is closer. From 1 on, the state is full. */
export function usedShare(use: MemoryUse, limit: MemoryUse): number {
  return Math.max(use.heapBytes / limit.heapBytes, use.totalBytes / limit.totalBytes);
}

/** Reports whichever limit is closer. */
export function memoryStatus(use: MemoryUse, limit: MemoryUse): MemoryStatus {
  const kind = use.heapBytes / limit.heapBytes >= use.totalBytes / limit.totalBytes ? 'heapBytes' : 'totalBytes';
  return { usedBytes: Math.round(use[kind]), limitBytes: limit[kind], isFull: use[kind] >= limit[kind] };
}
