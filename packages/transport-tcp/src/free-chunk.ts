/** Freeing a smaller chunk costs more than it saves. This is the size of a full TLS record. */
const minBytes = 16_384;
/** Only Node is known to allocate a buffer for each read, and never to touch it again. */
const isNode = process.versions['bun'] === undefined && process.versions['deno'] === undefined;

let hasFreed = false;

/**
 * Frees the memory of a socket's chunk at once, and leaves the chunk empty. V8 counts unreachable buffers towards the next full garbage
 * collection, so a follower with a small heap would otherwise spend a quarter of its time in those.
 */
export function freeChunk({ buffer, length }: Uint8Array): void {
  if (length < minBytes || !isNode || length !== buffer.byteLength) return;
  hasFreed = true;
  (buffer as ArrayBuffer).transfer(0);
}

/** The first detached buffer makes V8 discard all optimised code that uses typed arrays, which costs least before there is any. */
export function prepareFreeing(): void {
  if (!hasFreed) freeChunk(new Uint8Array(minBytes));
}
