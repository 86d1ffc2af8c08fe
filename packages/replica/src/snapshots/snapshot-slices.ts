import { isFailure } from '@quorate/interface';
import type { Failure, Host } from '@quorate/interface';
import type { EncodedIds } from '../apply/command-id-table.ts';
import type { GuardedReader } from '../apply/guarded-machine.ts';
import { snapshotTrailerBytes } from './snapshot-format.ts';

/** Removes up to `maxBytes` from the front of a list of chunks, and returns them. */
export function takeChunk(chunks: Uint8Array[], maxBytes: number): Uint8Array | undefined {
  const chunk = chunks.shift();
  if (chunk !== undefined && chunk.length > maxBytes) chunks.unshift(chunk.subarray(maxBytes));
  return chunk?.subarray(0, maxBytes);
}

const pullBytes = 64 * 1024;
const sliceBytes = 512 * 1024;
/** Slices end on page boundaries where possible, because such writes can use direct I/O. */
const pageBytes = 4096;

/** Reads the command ids and then the state machine's snapshot in slices that suit the storage, and appends the checksum to the last one. */
export class SnapshotSlices {
  /** True once the last slice was read. */
  isEnded = false;
  private readonly reader: GuardedReader;
  private readonly host: Pick<Host, 'crc32' | 'monotonicMs'>;
  /** Two buffers that alternate, so that one slice can be filled while the previous one is being written. */
  private readonly buffers: Uint8Array[] = [];
  private readonly ids: Uint8Array[];
  private count = 0;
  /** The bytes that were read past the end of the last slice. They begin the next one. */
  private rest: Uint8Array = new Uint8Array(0);
  /** The offset of the next slice in the snapshot. `checksum` covers all bytes before it. */
  private offset: number;
  private checksum: number;

  constructor(reader: GuardedReader, head: Uint8Array, host: Pick<Host, 'crc32' | 'monotonicMs'>, ids: EncodedIds = []) {
    this.reader = reader;
    this.ids = [...ids];
    this.host = host;
    this.offset = head.length;
    this.checksum = host.crc32(head, 0);
  }

  /**
   * Reads from the state machine until the slice is full or `untilMs` has passed. The slice's buffer is reused by the call after
   * next.
   */
  next(untilMs: number): Uint8Array | Failure {
    this.count += 1;
    let buffer = this.append(0, this.rest);
    let filled = this.rest.length;
    do {
      const chunk = takeChunk(this.ids, pullBytes) ?? this.reader.next(pullBytes);
      if (chunk === undefined) return this.end(buffer, filled);
      if (isFailure(chunk)) return chunk;
      buffer = this.append(filled, chunk);
      filled += chunk.length;
    } while (filled < sliceBytes && this.host.monotonicMs() < untilMs);
    const beyondPage = (this.offset + filled) % pageBytes;
    const slice = buffer.subarray(0, beyondPage < filled ? filled - beyondPage : filled);
    this.rest = buffer.subarray(slice.length, filled);
    this.offset += slice.length;
    this.checksum = this.host.crc32(slice, this.checksum);
    return slice;
  }

  /**
   * Copies `chunk` behind the `filled` bytes of the current buffer, and returns that buffer. It grows only as needed: a buffer lives
   * until its write is done, which under load is long enough to become garbage that only a full collection frees.
   */
  private append(filled: number, chunk: Uint8Array): Uint8Array {
    const needed = filled + chunk.length + snapshotTrailerBytes;
    let buffer = this.buffers[this.count % 2];
    if (buffer === undefined || buffer.length < needed) {
      const grown = new Uint8Array(needed < pullBytes ? pullBytes : sliceBytes + pullBytes + snapshotTrailerBytes);
      if (buffer !== undefined) grown.set(buffer.subarray(0, filled));
      buffer = this.buffers[this.count % 2] = grown;
    }
    buffer.set(chunk, filled);
    return buffer;
  }

  private end(buffer: Uint8Array, filled: number): Uint8Array {
    this.isEnded = true;
    this.reader.close();
    new DataView(buffer.buffer).setUint32(filled, this.host.crc32(buffer.subarray(0, filled), this.checksum), true);
    return buffer.subarray(0, filled + snapshotTrailerBytes);
  }
}
