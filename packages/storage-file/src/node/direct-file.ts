import fs from 'node:fs';
import { pageBytes } from '../batch-format.ts';

/** The largest write, which is that of the largest merged batch with the pages around it. */
const bufferBytes = 1_048_576 + 4 * pageBytes;
/** ext4 and XFS, which keep direct writes and cached reads of one file coherent. */
const fileSystems = new Set([0xef53, 0x58465342]);

/** Node 20 has these buffers, but the types of ES2023 do not. */
const ResizableBuffer = ArrayBuffer as new (bytes: number, options: { maxByteLength: number }) => ArrayBuffer;

/**
 * Writes to a file with O_DIRECT. A page of the kernel's cache costs an allocation, a copy and a write-back, and the journal hardly ever
 * reads it. Direct writes take whole pages from aligned memory, so a write that begins within a page repeats the start of that page, as a
 * write-back would. They still need a sync, which empties the cache of the device.
 */
export class DirectFile {
  readonly fd: number;
  readonly #spare: Uint8Array[];
  readonly #buffer: Uint8Array;
  /** The offset in the file of the buffer's first byte. The buffer has the file's bytes between the other two offsets. */
  #start = 0;
  #knownFrom = 0;
  #knownTo = 0;
  #isBusy = false;
  #isClosing = false;

  private constructor(fd: number, spare: Uint8Array[]) {
    this.fd = fd;
    this.#spare = spare;
    // The memory of a resizable buffer is mapped by itself, and so begins with a page.
    this.#buffer =
      spare.pop() ?? new Uint8Array(new ResizableBuffer(bufferBytes, { maxByteLength: bufferBytes }), 0, bufferBytes);
  }

  /** Opens the file of `fd` once more, or returns undefined where that is not possible. `spare`: the buffers of closed files. */
  static beside(fd: number, spare: Uint8Array[]): DirectFile | undefined {
    if (process.platform !== 'linux') return undefined;
    // The file may have been renamed.
    const path = `/proc/self/fd/${fd}`;
    try {
      if (!fileSystems.has(fs.statfsSync(path).type)) return undefined;
      return new DirectFile(fs.openSync(path, fs.constants.O_WRONLY | fs.constants.O_DIRECT), spare);
    } catch {
      return undefined; // No /proc, or no free descriptor: writes go through the cache.
    }
  }

  /**
   * Must be told of every write to the file. Returns the whole pages to write instead, after which `written` must be called; or undefined
   * where this write must go through the cache.
   */
  pagesFor(offset: number, chunks: readonly Uint8Array[], bytes: number): Uint8Array | undefined {
    const headBytes = offset % pageBytes;
    const start = offset - headBytes;
    if (this.#isBusy || (offset + bytes) % pageBytes !== 0 || headBytes + bytes > bufferBytes) return this.forget();
    const buffer = this.#buffer;
    const isHeadKnown = headBytes === 0 || (start >= this.#knownFrom && offset <= this.#knownTo);
    if (isHeadKnown && headBytes > 0 && start > this.#start) buffer.copyWithin(0, start - this.#start, offset - this.#start);
    let end = headBytes;
    for (const chunk of chunks) {
      buffer.set(chunk, end);
      end += chunk.length;
    }
    this.#start = start;
    this.#knownFrom = isHeadKnown ? start : offset;
    this.#knownTo = offset + bytes;
    this.#isBusy = isHeadKnown;
    return isHeadKnown ? buffer.subarray(0, end) : undefined;
  }

  written(): void {
    this.#isBusy = false;
    if (this.#isClosing) this.close();
  }

  /** Called where the file may differ from what was written: after a failed or short write, or a truncation. */
  forget(): undefined {
    this.#knownTo = 0;
  }

  close(): void {
    this.#isClosing = true;
    if (this.#isBusy) return;
    this.#spare.push(this.#buffer);
    // Nothing is lost with this descriptor: the failures of writes and syncs were reported.
    fs.close(this.fd, () => undefined);
  }
}
