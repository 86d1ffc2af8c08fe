import { lastOf, placeEntries } from '@quorate/interface';
import type { EntryBatch, Index } from '@quorate/interface';

export const blockBytes: number = 4 * 2 ** 20;

/** This covers the usual log between two snapshots. */
const maxSpares = 20;

interface Block {
  readonly bytes: Uint8Array;
  used: number;
  /** The highest index of an entry that was copied here. */
  last: Index;
}

/**
 * Keeps payloads in blocks that are used again after a compaction. V8 starts a full collection for every few MiB of new buffers that stay
 * alive, which costs far more than the copy.
 */
export class PayloadBlocks {
  #blocks: Block[] = [];
  #spares: Uint8Array[] = [];

  /** Returns a copy of the run, which is valid until `release` has passed the run's last entry. */
  store(run: EntryBatch): EntryBatch {
    return copyEntries(run, (chunk) => {
      // A larger chunk could leave much of a block empty.
      if (chunk.length > blockBytes / 3) return chunk;
      const block = this.#withRoomFor(chunk.length);
      block.last = Math.max(block.last, lastOf(run));
      block.bytes.set(chunk, block.used);
      block.used += chunk.length;
      return block.bytes.subarray(block.used - chunk.length, block.used);
    });
  }

  /** Frees the blocks whose entries all lie below this index. */
  release(below: Index): void {
    const freed = this.#blocks.filter(({ last }) => last < below).map(({ bytes }) => bytes);
    // The memory of a burst returns to the system once a compaction frees less.
    this.#spares = [...freed, ...this.#spares].slice(0, Math.min(2 * freed.length, maxSpares));
    this.#blocks = this.#blocks.filter(({ last }) => last >= below);
  }

  #withRoomFor(length: number): Block {
    const current = this.#blocks.at(-1);
    if (current !== undefined && current.used + length <= blockBytes) return current;
    const block = { bytes: this.#spares.pop() ?? new Uint8Array(blockBytes), used: 0, last: 0 };
    this.#blocks.push(block);
    return block;
  }
}

/** Returns entries that a caller may keep, whatever happens to the blocks. */
export function ownedEntries(run: EntryBatch): EntryBatch {
  return copyEntries(run, (chunk) => new Uint8Array(chunk));
}

/** The offsets and checksums are copied too, because they may be views of the frame in which the entries arrived. */
function copyEntries(run: EntryBatch, copy: (chunk: Uint8Array) => Uint8Array): EntryBatch {
  const payloads = { count: run.count, body: run.body.map(copy), ends: run.ends.slice(), checksums: run.checksums.slice() };
  return placeEntries(payloads, run.first, run.epoch, run.kind);
}
