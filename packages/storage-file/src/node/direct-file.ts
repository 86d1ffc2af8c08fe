import fs from 'node:fs';
import { pageBytes } from '../format/batch-format.ts';
import { alignedBuffer } from './memory/aligned-buffer.ts';

/** The size of the largest direct write: the largest merged batch plus the partial pages around it. */
const bufferBytes = 1_048_576 + 4 * pageBytes;
/** The magic numbers of ext4 and XFS, which keep direct writes and cached reads of one file coherent. */
const fileSystems = new Set([0xef53, 0x58465342]);

function alignedBytes(bytes: number): Uint8Array | undefined {
  const buffer = alignedBuffer(ArrayBuffer, bytes);
  return buffer && new Uint8Array(buffer, 0, bytes);
}

function reopenDirect(fd: number, access: number): number | undefined {
  if (process.platform !== 'linux') return undefined;
  // The file is opened through /proc, because it may have been renamed.
  const path = `/proc/self/fd/${fd}`;
  try {
    return fileSystems.has(fs.statfsSync(path).type) ? fs.openSync(path, access | fs.constants.O_DIRECT) : undefined;
  } catch {
    return undefined; // Without /proc or a free descriptor, the page cache is used.
  }
}

/** Reads a part of the file of `fd` with O_DIRECT. Passes neither an error nor data if that is not possible. */
export function readDirect(
  fd: number,
  { offset, bytes }: { readonly offset: number; readonly bytes: number },
  done: (error?: NodeJS.ErrnoException, data?: Uint8Array) => void,
): void {
  const direct = reopenDirect(fd, fs.constants.O_RDONLY);
  if (direct === undefined) return done();
  const headBytes = offset % pageBytes;
  const pages = alignedBytes(Math.ceil((headBytes + bytes) / pageBytes) * pageBytes);
  if (pages === undefined) return fs.close(direct, () => done());
  fs.read(direct, pages, 0, pages.length, offset - headBytes, (error, count) => {
    fs.close(direct, () => undefined);
    // EINVAL means that the device needs a larger alignment than a page.
    if (error) done(error.code === 'EINVAL' ? undefined : error);
    else done(undefined, pages.slice(headBytes, Math.min(count, headBytes + bytes)));
  });
}

/**
 * Writes to a file with O_DIRECT. Going through the page cache costs an allocation, a copy and a write-back per page, and the
 * journal is rarely read back. Direct writes need whole pages in aligned memory, so a write that begins within a page rewrites
 * the start of that page, as a write-back would. They still need a sync, which flushes the device's cache.
 */
export class DirectFile {
  readonly fd: number;
  readonly #spare: Uint8Array[];
  readonly #buffer: Uint8Array;
  /** The views of the buffer's start, by their number of pages. V8 is slow to create a view of a resizable buffer. */
  readonly #pages: (readonly Uint8Array[])[] = [];
  /**
   * `#start` is the file offset of the buffer's first byte. The buffer holds the file's content from `#knownFrom` to `#knownTo`.
   */
  #start = 0;
  #knownFrom = 0;
  #knownTo = 0;
  #isBusy = false;
  #isClosing = false;

  private constructor(fd: number, buffer: Uint8Array, spare: Uint8Array[]) {
    this.fd = fd;
    this.#spare = spare;
    this.#buffer = buffer;
  }

  /**
   * Opens the file of `fd` a second time with O_DIRECT, or returns undefined if that is not possible. `spare` holds the buffers
   * of closed files for reuse.
   */
  static beside(fd: number, spare: Uint8Array[]): DirectFile | undefined {
    const direct = reopenDirect(fd, fs.constants.O_WRONLY);
    if (direct === undefined) return undefined;
    const buffer = spare.pop() ?? alignedBytes(bufferBytes);
    if (buffer !== undefined) return new DirectFile(direct, buffer, spare);
    fs.close(direct, () => undefined);
    return undefined;
  }

  /**
   * Must be called for every write to the file. Returns the whole pages to write instead; call `written` when that write is done.
   * Returns undefined if this write must go through the page cache.
   */
  pagesFor(offset: number, chunks: readonly Uint8Array[], bytes: number): readonly Uint8Array[] | undefined {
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
    return isHeadKnown ? (this.#pages[end / pageBytes] ??= [buffer.subarray(0, end)]) : undefined;
  }

  written(): void {
    this.#isBusy = false;
    if (this.#isClosing) this.close();
  }

  /**
   * Discards the buffered content. It is called when the file may differ from it: after a failed or short write, or a truncation.
   */
  forget(): undefined {
    this.#knownTo = 0;
  }

  close(): void {
    this.#isClosing = true;
    if (this.#isBusy) return;
    this.#spare.push(this.#buffer);
    // An error from `close` can be ignored, because failed writes and syncs have been reported already.
    fs.close(this.fd, () => undefined);
  }
}
