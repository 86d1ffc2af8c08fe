import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { frameHeadBytes } from './frames.ts';

const slabBytes = 1 << 18;
/** From this length on, bytes go to the socket by reference. */
export const longPieceBytes = 8192;

/** Collects the frames of one write. The connections of a server share it, one after another. */
export class FrameWriter {
  /** The length of this write so far. */
  bytes = 0;
  private slab = Buffer.alloc(0);
  /** A socket may still hold the slab's bytes before this offset. */
  private freeFrom = 0;
  /** The part of the slab that belongs to this write, and is not in `chunks` yet. */
  private from = 0;
  private at = 0;
  private chunks: Uint8Array[] = [];

  /** Begins a frame. `kind` is its type times 256 plus its flags. */
  head(length: number, kind: number, streamId: number): void {
    const at = this.reserve(frameHeadBytes);
    const { slab } = this;
    slab[at] = length >>> 16;
    slab[at + 1] = length >>> 8;
    slab[at + 2] = length;
    slab[at + 3] = kind >>> 8;
    slab[at + 4] = kind;
    slab[at + 5] = streamId >>> 24;
    slab[at + 6] = streamId >>> 16;
    slab[at + 7] = streamId >>> 8;
    slab[at + 8] = streamId;
  }

  word(value: number): void {
    const at = this.reserve(4);
    this.slab.writeInt32BE(value | 0, at);
  }

  /** Adds bytes that will not change. */
  append(bytes: Uint8Array): void {
    if (bytes.length < longPieceBytes) {
      const at = this.reserve(bytes.length);
      this.slab.set(bytes, at);
      return;
    }
    this.cut();
    this.chunks.push(bytes);
    this.bytes += bytes.length;
  }

  /** Passes all that was collected to a socket, in one system call. */
  send(socket: Duplex, written: () => void): void {
    this.cut();
    const { chunks } = this;
    this.chunks = [];
    this.bytes = 0;
    // Set first, because a duplex in this process may lead back here within its `write`.
    const { freeFrom } = this;
    this.freeFrom = this.at;
    if (chunks.length === 1) socket.write(chunks[0], written);
    else {
      socket.cork();
      for (const [place, chunk] of chunks.entries()) socket.write(chunk, place === chunks.length - 1 ? written : undefined);
      socket.uncork();
    }
    // The kernel has copied what a real socket no longer counts. Any other duplex may have passed the bytes on by reference.
    if (socket instanceof Socket && socket.writableLength === 0) this.freeFrom = this.from = this.at = freeFrom;
  }

  private reserve(count: number): number {
    if (this.at + count > this.slab.length) {
      this.cut();
      this.slab = Buffer.allocUnsafeSlow(slabBytes);
      this.freeFrom = this.from = this.at = 0;
    }
    this.bytes += count;
    this.at += count;
    return this.at - count;
  }

  private cut(): void {
    if (this.from < this.at) this.chunks.push(this.slab.subarray(this.from, this.at));
    this.from = this.at;
  }
}
