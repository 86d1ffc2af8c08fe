import v8 from 'node:v8';
import { runInNewContext } from 'node:vm';

/**
 * The buffers of this many bytes of commands, and those that have survived the last collection, must stay below V8's 8 MiB. A buffer
 * that survives twice is promoted, so this must also be well above `garbageBytes` and the commands in flight.
 */
const minorEveryBytes = 2 * 2 ** 20;
/** V8 lets a larger heap grow further between full collections, and such a heap is mostly the program's own. */
const smallHeapBytes = 128 * 2 ** 20;

let collector: ((options?: { readonly type: 'minor' }) => void) | undefined;
let garbageBytes = 0;
let isScheduled = false;
let countsSent = false;

function findCollector(): typeof collector {
  const inNewContext = (): typeof collector => runInNewContext('globalThis.gc') as typeof collector;
  collector ??= inNewContext();
  if (collector !== undefined) return collector;
  // The flag affects only the contexts that are created meanwhile, so the program gets no global `gc`.
  v8.setFlagsFromString('--expose-gc');
  collector = inNewContext();
  v8.setFlagsFromString('--no-expose-gc');
  return collector;
}

/** Runs a full collection. */
export function collectGarbage(): void {
  findCollector()?.();
  // V8 frees buffers in the background, and counts them until the next collection begins.
  findCollector()?.({ type: 'minor' });
}

/**
 * Frees the buffers of applied commands and sent responses with minor collections. V8 starts a full collection of a small heap after a few
 * MiB of new buffers, even if all are garbage, and large batches allocate too few objects to cause a minor collection earlier.
 */
export function noteGarbage(bytes: number): void {
  garbageBytes += bytes;
  if (garbageBytes < minorEveryBytes || isScheduled) return;
  isScheduled = true;
  // A pause within the turn would use up the time slice of apply, and split the next batch.
  setImmediate(collectYoung);
}

/** Makes `noteSent` count. Only a service calls it: a listener in another program must leave that program's collections alone. */
export function countSentBytes(): void {
  countsSent = true;
}

/** Reports the buffers of a large response, which are garbage once the socket has taken them. */
export function noteSent(bytes: number): void {
  if (countsSent) noteGarbage(bytes);
}

function collectYoung(): void {
  garbageBytes = 0;
  isScheduled = false;
  if (v8.getHeapStatistics().used_heap_size < smallHeapBytes) findCollector()?.({ type: 'minor' });
}
