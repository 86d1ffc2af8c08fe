import type { CoreLimits, Index } from '@quorate/interface';

/**
 * The bytes of committed payloads up to `upTo` that stay in memory. Once they are applied only a peer that lags can still need them. Kept
 * for long, their buffers would grow old, and cost full collections of the heap.
 */
export function keptBytes(state: { readonly limits: CoreLimits; readonly appliedIndex: Index }, upTo: Index): number {
  const { memoryBytes, appliedBytes = memoryBytes } = state.limits;
  return state.appliedIndex >= upTo ? Math.min(appliedBytes, memoryBytes) : memoryBytes;
}
