import { at } from '@quorate/interface';
import type { Crc32, Payloads } from '@quorate/interface';
import { ChunkView } from '../apply/envelope.ts';

/**
 * Builds the `Payloads` of a batch of commands, and merges adjacent commands in the same buffer into one chunk. One instance is
 * reused for all batches.
 */
export class RunBuilder {
  count = 0;
  private readonly crc32: Crc32;
  private readonly view = new ChunkView();
  private body: Uint8Array[] = [];
  private ends: Uint32Array = new Uint32Array(16);
  private checksums: Uint32Array = new Uint32Array(16);
  private bytes = 0;
  private chunk: Uint8Array | undefined;
  private from = 0;
  private to = 0;

  constructor(crc32: Crc32) {
    this.crc32 = crc32;
  }

  /** Adds `length` bytes of `chunk` as one payload. Those bytes must not change afterwards. */
  add(chunk: Uint8Array, start: number, length: number): void {
    if (this.count === this.ends.length) this.grow();
    this.bytes += length;
    this.ends[this.count] = this.bytes;
    this.view.select(chunk);
    this.checksums[this.count] = this.crc32(this.view.part(start, start + length), 0);
    this.count += 1;
    if (chunk === this.chunk && start === this.to) {
      this.to = start + length;
      return;
    }
    this.closeChunk();
    this.chunk = chunk;
    this.from = start;
    this.to = start + length;
  }

  /** Returns the payloads so far, and empties the builder. */
  finish(): Payloads {
    this.closeChunk();
    const run = {
      count: this.count,
      body: this.body,
      ends: this.ends.slice(0, this.count),
      checksums: this.checksums.slice(0, this.count),
    };
    this.body = [];
    this.count = 0;
    this.bytes = 0;
    return run;
  }

  private closeChunk(): void {
    if (this.chunk !== undefined) {
      const whole = this.from === 0 && this.to === this.chunk.length;
      this.body.push(whole ? this.chunk : this.chunk.subarray(this.from, this.to));
    }
    this.chunk = undefined;
  }

  private grow(): void {
    const ends = new Uint32Array(this.ends.length * 2);
    const checksums = new Uint32Array(ends.length);
    ends.set(this.ends);
    checksums.set(this.checksums);
    this.ends = ends;
    this.checksums = checksums;
  }
}

/** A growing list of sequence numbers, reused in every turn. */
export class SequenceList {
  length = 0;
  private items: Float64Array = new Float64Array(8);

  push(sequence: number): void {
    if (this.length === this.items.length) {
      const items = new Float64Array(this.length * 2);
      items.set(this.items);
      this.items = items;
    }
    this.items[this.length] = sequence;
    this.length += 1;
  }

  at(position: number): number {
    return this.items[position] as number;
  }

  /** Returns a compact copy of the list, which needs no array if the numbers are consecutive. */
  keep(): BatchSequences {
    const first = this.length === 0 ? 0 : this.at(0);
    const last = this.length === 0 ? 0 : this.at(this.length - 1);
    const dense = last - first === this.length - 1;
    return { first, last, count: this.length, list: dense ? undefined : this.items.slice(0, this.length) };
  }
}

/** The sequence numbers of a batch that was proposed or forwarded. `list` is undefined if they are consecutive. */
export interface BatchSequences {
  readonly first: number;
  readonly last: number;
  readonly count: number;
  readonly list: Float64Array | undefined;
}

/** Returns the sequence number at a position in a batch. */
export function sequenceAt(kept: BatchSequences, position: number): number {
  return kept.list === undefined ? kept.first + position : at(kept.list, position);
}
