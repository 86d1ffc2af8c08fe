import type { MemoryUse } from '@quorate/interface';
import type { MemorySource } from './memory-source.ts';
import { addUse, lowerUse, onHeap, usedShare } from './memory-use.ts';

/** What a mutation or a query tells its limit. It passes the same object each time. */
export interface CallMemory {
  /** An estimate of what the call holds. */
  readonly bytes: number;
  /** The least that the process has held during the call. The limit keeps this figure. */
  least: MemoryUse | undefined;
}

/** Returns why a call must end, as a clause with advice, or undefined if it may go on. Its estimate includes the `nextBytes` that it is about to allocate. */
export type CallLimit = (call: CallMemory, nextBytes: number) => string | undefined;

/** What a call may hold, as a multiple of the limit for states. Calls are synchronous, so one allowance serves all groups of a node. */
const callShare = 1.5;
const minAllowedBytes = 2 ** 20;
/** A collection must leave this fraction of the capacity free, or the call would go from one collection to the next. */
const freeAfterCollection = 1 / 16;

/** Judges a call by its estimate alone. `heldBytes` is what the patches in flight hold. */
export function allowanceProblem({ bytes }: CallMemory, limit: MemoryUse, heldBytes: number): string | undefined {
  const allowedBytes = Math.max(Math.floor(callShare * Math.min(limit.heapBytes, limit.totalBytes)), minAllowedBytes);
  if (bytes + heldBytes <= allowedBytes) return undefined;
  if (bytes <= allowedBytes)
    return 'needs memory that mutations hold until they commit. Send it again, with a new id if it has one';
  return `needs more than the ${allowedBytes} bytes of memory that one call may use. ${advice(limit.heapBytes <= limit.totalBytes, 'every member')}`;
}

/**
 * Judges a call by what the process holds, because no estimate knows the memory of the program around the member. There must be room for
 * what the call has added so far once more, because a growing list or map doubles at once.
 */
export function processProblem(call: CallMemory, nextBytes: number, source: MemorySource, name: string): string | undefined {
  const { capacity, uncountedBytes = 0 } = source;
  if (capacity === undefined) return undefined;
  const needed = (): MemoryUse => {
    const allocated = source.allocated();
    call.least = lowerUse(call.least ?? allocated, allocated);
    const addedBytes = Math.max(allocated.heapBytes - call.least.heapBytes, Math.min(call.bytes - nextBytes, uncountedBytes));
    return addUse(allocated, onHeap(addedBytes + nextBytes));
  };
  if (usedShare(needed(), capacity) < 1) return undefined;
  source.collectGarbage();
  const use = needed();
  if (usedShare(use, capacity) < 1 - freeAfterCollection) return undefined;
  const isHeap = use.heapBytes / capacity.heapBytes >= use.totalBytes / capacity.totalBytes;
  return `needs more memory than the process of ${name} has left. ${advice(isHeap, name)}`;
}

function advice(isHeap: boolean, who: string): string {
  const remedy = isHeap ? 'a larger heap (NODE_OPTIONS=--max-old-space-size=MIB)' : 'more memory';
  return `Handle less in each call, such as one range of a list, or restart ${who} with ${remedy}`;
}
