import { MessageChannel } from 'node:worker_threads';
import type { MessagePort } from 'node:worker_threads';

/** Freeing a smaller chunk costs more than it saves. This is the size of a full TLS record. */
const minBytes = 16_384;
/** Only Node is known to allocate a buffer for each read, and never to touch it again. */
const isNode = process.versions['bun'] === undefined && process.versions['deno'] === undefined;

let closedPort: MessagePort | undefined;

/**
 * Frees the memory of a socket's chunk at once, and leaves the chunk empty. V8 counts unreachable buffers towards the next full garbage
 * collection, so a follower with a small heap would otherwise spend a quarter of its time in those.
 */
export function freeChunk({ buffer, length }: Uint8Array): void {
  if (length < minBytes || !isNode || length !== buffer.byteLength) return;
  if (closedPort === undefined) {
    closedPort = new MessageChannel().port1;
    closedPort.close();
  }
  // A closed port detaches what it is given and drops it. Node 20 has no `ArrayBuffer.prototype.transfer`.
  closedPort.postMessage(undefined, [buffer as ArrayBuffer]);
}

/** The first detached buffer makes V8 discard all optimised code that uses typed arrays, which costs least before there is any. */
export function prepareFreeing(): void {
  if (closedPort === undefined) freeChunk(new Uint8Array(minBytes));
}
