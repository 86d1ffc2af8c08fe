/** V8 runs a full garbage collection whenever its ArrayBuffers have grown by about this much, regardless of the heap size. */
const markBytes = 64 * 1024 * 1024;
/** The fraction of a large store's records that may become garbage before a collection is worthwhile. */
const garbageShare = 0.5;

/**
 * Allocates the memory for record chunks in a way that avoids needless garbage collections.
 *
 * V8 counts every new ArrayBuffer towards its next full collection, which marks the whole heap, although a growing store produces
 * no garbage. It does not count SharedArrayBuffers, so chunks normally use those, without ever being shared with another thread.
 * As the store releases records, ordinary buffers are mixed in: enough to trigger one collection per 64 MiB of garbage, or per
 * half of the store if that is more.
 */
export class ChunkMemory {
  private keptBytes = 0;
  /** The bytes of ordinary ArrayBuffers still to be allocated in order to trigger a collection of the garbage so far. */
  private dueBytes = 0;

  take(bytes: number): ArrayBufferLike {
    // A small store uses ordinary buffers: it is cheap to mark, and they are faster to copy from. So do browser pages that are
    // not cross-origin isolated, which lack SharedArrayBuffer.
    const isSmall = this.keptBytes < markBytes / 4;
    if (!isSmall && this.dueBytes < bytes && typeof SharedArrayBuffer === 'function') return new SharedArrayBuffer(bytes);
    this.dueBytes = Math.max(0, this.dueBytes - bytes);
    return new ArrayBuffer(bytes);
  }

  keep(bytes: number): void {
    this.keptBytes += bytes;
  }

  /** Counts all memory of a store that this one replaces as garbage. */
  replace(other: ChunkMemory): void {
    this.dueBytes = Math.min(markBytes, this.dueBytes + other.dueBytes + other.keptBytes);
  }

  release(bytes: number): void {
    const due = bytes * Math.min(1, markBytes / (this.keptBytes * garbageShare));
    // One collection frees all garbage, so cap the amount at what triggers one.
    this.dueBytes = Math.min(markBytes, this.dueBytes + due);
    this.keptBytes -= bytes;
  }
}
