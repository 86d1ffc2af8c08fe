import { joinCrc32, noops } from '@quorate/interface';
import type { Crc32, EntryBatch } from '@quorate/interface';

/**
 * Neighbouring entries of at most `smallBytes` each are verified with one call of `crc32`, because a native call costs more than the
 * checksum of such an entry. `groupBytes` bounds the work that is repeated if a time slice ends within a group.
 */
const smallBytes = 2048;
const groupBytes = 16_384;
const empty = new Uint8Array(0);
const noBatch = noops(1, 0, { round: 0, owner: 0 });

/** Walks over the payloads of a batch and verifies their checksums, without allocating for each entry. */
export class EntryCursor {
  /** The current payload is in `chunk`, from `start` up to `end`. */
  chunk: Uint8Array = empty;
  start = 0;
  end = 0;
  private readonly crc32: Crc32;
  private batch: EntryBatch = noBatch;
  /** The position of the next entry in the batch. All entries before `verified` match their checksums. */
  private position = 0;
  private verified = 0;
  private nextChunk = 0;
  /** The offset of `chunk` in the concatenation of all chunks. */
  private chunkStart = 0;

  constructor(crc32: Crc32) {
    this.crc32 = crc32;
  }

  /** Moves before the entry at `position`. `isChecked` says that the batch's checksums were verified already. */
  open(batch: EntryBatch, position: number, isChecked: boolean): void {
    this.batch = batch;
    this.position = position;
    this.verified = isChecked ? batch.count | 0 : position;
    this.chunk = empty;
    this.nextChunk = 0;
    this.chunkStart = 0;
  }

  /** Moves to the next entry, which must exist. Returns false if it is corrupt. */
  next(): boolean {
    const { body, ends } = this.batch;
    const position = this.position++;
    const start = position === 0 ? 0 : (ends[position - 1] as number);
    while (start - this.chunkStart >= this.chunk.length && this.nextChunk < body.length) {
      this.chunkStart += this.chunk.length;
      this.chunk = body[this.nextChunk++] as Uint8Array;
    }
    this.start = start - this.chunkStart;
    this.end = (ends[position] as number) - this.chunkStart;
    if (!(this.start <= this.end && this.end <= this.chunk.length)) return false;
    return position < this.verified || this.verify(position, groupBytes) || this.verify(position, 0);
  }

  /** Verifies the current entry, together with the small entries that follow it within `maxBytes` of the same chunk. */
  private verify(position: number, maxBytes: number): boolean {
    const { ends, checksums } = this.batch;
    const count = this.batch.count | 0;
    const limit = Math.min(this.chunk.length, this.start + maxBytes);
    let expected = checksums[position] as number;
    let { end } = this;
    let next = position + 1;
    for (; next < count; next++) {
      const bytes = (ends[next] as number) - this.chunkStart - end;
      if (!(bytes >= 0 && bytes <= smallBytes && end + bytes <= limit)) break;
      expected = joinCrc32(expected, checksums[next] as number, bytes);
      end += bytes;
    }
    if (this.crc32(this.chunk.subarray(this.start, end), 0) !== expected) return false;
    this.verified = next;
    return true;
  }
}
