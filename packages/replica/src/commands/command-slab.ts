import { at } from '@quorate/interface';
import { waiterFlags } from './waiters.ts';
import type { Waiters } from './waiters.ts';

const slabBytes = 256 * 1024;

/**
 * A slab allocator for commands in their envelopes, so that many commands share one allocation. Written bytes are never
 * overwritten. The next turn continues in the same slab, so that a single small command does not pin a large buffer of its own.
 */
export class CommandSlab {
  chunk: Uint8Array = new Uint8Array(0);
  view: DataView = new DataView(this.chunk.buffer);
  /** The start of the range that `reserve` returned last. */
  start = 0;
  private used = 0;
  private nextBytes: number;

  /** Slabs double in size from `firstBytes` on, so that a member with few commands holds little. */
  constructor(firstBytes: number = slabBytes) {
    this.nextBytes = firstBytes;
  }

  /** Reserves `bytes` bytes, which are then available in `chunk` at `start`. */
  reserve(bytes: number): void {
    if (this.used + bytes > this.chunk.length) {
      this.chunk = new Uint8Array(Math.max(this.nextBytes, bytes));
      this.nextBytes = Math.min(2 * this.chunk.length, slabBytes);
      this.view = new DataView(this.chunk.buffer);
      this.used = 0;
    }
    this.start = this.used;
    this.used += bytes;
  }
}

/** Copies a retried command before it is stamped again, because the core or a link may still hold its bytes. */
export function ensureOwnBytes(waiters: Waiters, slab: CommandSlab, slot: number): void {
  if (((waiters.flags[slot] as number) & waiterFlags.shared) === 0) return;
  const start = at(waiters.starts, slot);
  const length = at(waiters.lengths, slot);
  const chunk = waiters.chunks[slot] as Uint8Array;
  slab.reserve(length);
  slab.chunk.set(chunk.subarray(start, start + length), slab.start);
  waiters.chunks[slot] = slab.chunk;
  waiters.starts[slot] = slab.start;
}
