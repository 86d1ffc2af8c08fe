import { failure, isFailure } from '@quorate/interface';
import type { Failure, Host } from '@quorate/interface';
import type { GuardedReader } from '../apply/guarded-machine.ts';
import { SnapshotSlices } from '../snapshots/snapshot-slices.ts';

/** A peer's request for a part of a snapshot. */
export interface ChunkRequest {
  readonly id: string;
  readonly offset: number;
  readonly maxBytes: number;
  /** Called without a chunk if the snapshot is not available. */
  readonly done: (chunk?: Uint8Array, total?: number) => void;
}

/**
 * Reads an exported checkpoint for one peer, as the bytes that a snapshot file would have. It only moves forward, because the checksum at
 * the end covers all bytes, even those that a resumed download skips.
 */
export class ExportCursor {
  private readonly reader: GuardedReader;
  private readonly slices: SnapshotSlices;
  private readonly host: Pick<Host, 'monotonicMs'>;
  private readonly total: number;
  /** The bytes that were read and not used yet, and their offset. */
  private rest: Uint8Array;
  private position = 0;
  /** The chunk that is being filled, or else the last one, which a peer asks for again if the response was lost. */
  private chunk = { offset: -1, bytes: new Uint8Array(0) };

  constructor(reader: GuardedReader, section: Uint8Array, total: number, host: Pick<Host, 'crc32' | 'monotonicMs'>) {
    this.reader = reader;
    this.slices = new SnapshotSlices(reader, section, host);
    this.host = host;
    this.total = total;
    this.rest = section;
  }

  /** True once the last byte was read. */
  get isEnded(): boolean {
    return this.position === this.total;
  }

  canRead(offset: number): boolean {
    return offset >= this.position || offset === this.chunk.offset;
  }

  /** Returns the chunk, or undefined if it is not complete by `untilMs`. */
  read({ offset, maxBytes }: ChunkRequest, untilMs: number): Uint8Array | Failure | undefined {
    if (offset !== this.chunk.offset) this.chunk = { offset, bytes: new Uint8Array(Math.min(maxBytes, this.total - offset)) };
    const { bytes } = this.chunk;
    const end = offset + bytes.length;
    for (let isFirst = true; this.position < end || (this.isEnded && !this.slices.isEnded); isFirst = false) {
      if (this.rest.length === 0) {
        if (!isFirst && this.host.monotonicMs() >= untilMs) return undefined;
        const slice = this.slices.isEnded ? this.wrongSize() : this.slices.next(untilMs);
        if (isFailure(slice)) return slice;
        this.rest = slice;
      }
      const size = this.position + this.rest.length;
      if (size > this.total || (this.slices.isEnded && size < this.total)) return this.wrongSize();
      const part = this.rest.subarray(0, end - this.position);
      if (this.position + part.length > offset)
        bytes.set(part.subarray(Math.max(0, offset - this.position)), Math.max(0, this.position - offset));
      this.position += part.length;
      this.rest = this.rest.subarray(part.length);
    }
    return bytes.subarray(0, maxBytes);
  }

  close(): void {
    if (!this.slices.isEnded) this.reader.close();
  }

  private wrongSize(): Failure {
    return failure('E_STATE_MACHINE', 'an export does not have the size that its checkpoint gave. Fix the state machine.', 70);
  }
}
