import { at, lastOf, payloadBytes, sameEpoch, sliceEntries } from '@quorate/interface';
import type { EntryBatch, EpochRun, Index, IndexRange } from '@quorate/interface';
import { blockBytes, type PayloadBlocks } from './payload-blocks.ts';

/** Smaller runs are shared with the caller. So are all runs of a short log, which would not fill a block. */
const minCopiedBytes = 16_384;

/** The log entries by index, as disjoint runs in ascending order. */
export interface MemoryLog {
  /** The lowest log index that is stored. */
  readonly below: Index;
  /** The highest log index, or 0 if the log is empty. */
  readonly last: Index;
  /** Adds a run of entries. It replaces any older entries with the same log indexes. */
  put(run: EntryBatch): void;
  truncate(from: Index): void;
  /** Removes all entries below index `below`. A lower value than before has no effect. */
  compact(below: Index): void;
  /** The entries of a range, as runs. Their bytes may be overwritten after the next compaction. */
  slice(range: IndexRange): EntryBatch[];
  epochs(): EpochRun[];
}

/** Creates an empty log. */
export function createMemoryLog(blocks?: PayloadBlocks): MemoryLog {
  return new Runs(blocks);
}

class Runs implements MemoryLog {
  below = 1;
  readonly #runs: EntryBatch[] = [];
  readonly #blocks: PayloadBlocks | undefined;
  /** The size of the payloads that the last compaction has left, and of all later ones. */
  #bytes = 0;

  constructor(blocks: PayloadBlocks | undefined) {
    this.#blocks = blocks;
  }

  get last(): Index {
    return this.#runs.length === 0 ? 0 : lastOf(at(this.#runs, this.#runs.length - 1));
  }

  put(run: EntryBatch): void {
    if (run.count === 0 || lastOf(run) < this.below) return;
    const given = run.first < this.below ? sliceEntries(run, this.below, lastOf(run)) : run;
    const bytes = payloadBytes(given);
    this.#bytes += bytes;
    const kept = bytes >= minCopiedBytes && this.#bytes > blockBytes ? (this.#blocks?.store(given) ?? given) : given;
    if (kept.first > this.last) {
      this.#runs.push(kept);
      return;
    }
    const position = this.#find(kept.first);
    const replacement: EntryBatch[] = [];
    let end = position;
    for (; end < this.#runs.length && at(this.#runs, end).first <= lastOf(kept); end++) {
      const old = at(this.#runs, end);
      if (old.first < kept.first) replacement.push(sliceEntries(old, old.first, kept.first - 1));
      if (lastOf(old) > lastOf(kept)) replacement.push(kept, sliceEntries(old, lastOf(kept) + 1, lastOf(old)));
    }
    if (!replacement.includes(kept)) replacement.push(kept);
    this.#runs.splice(position, end - position, ...replacement);
  }

  truncate(from: Index): void {
    while (this.last >= from && this.last > 0) {
      const run = at(this.#runs, this.#runs.length - 1);
      this.#runs.pop();
      if (run.first < from) this.#runs.push(sliceEntries(run, run.first, from - 1));
    }
  }

  compact(below: Index): void {
    if (below <= this.below) return;
    this.below = below;
    this.#runs.splice(0, this.#find(below));
    const [first] = this.#runs;
    if (first !== undefined && first.first < below) this.#runs[0] = sliceEntries(first, below, lastOf(first));
    this.#blocks?.release(below);
    this.#bytes = this.#runs.reduce((sum, run) => sum + payloadBytes(run), 0);
  }

  slice({ from, to }: IndexRange): EntryBatch[] {
    const found: EntryBatch[] = [];
    for (let position = this.#find(from); position < this.#runs.length; position++) {
      const run = at(this.#runs, position);
      if (run.first > to) break;
      found.push(sliceEntries(run, Math.max(run.first, from), Math.min(lastOf(run), to)));
    }
    return found;
  }

  epochs(): EpochRun[] {
    const found: EpochRun[] = [];
    for (const run of this.#runs) {
      const before = found.at(-1);
      if (before !== undefined && before.to + 1 === run.first && sameEpoch(before.epoch, run.epoch))
        found[found.length - 1] = { from: before.from, to: lastOf(run), epoch: run.epoch };
      else found.push({ from: run.first, to: lastOf(run), epoch: run.epoch });
    }
    return found;
  }

  /** Returns the position of the first run that contains `index` or lies above it. */
  #find(index: Index): number {
    let low = 0;
    let high = this.#runs.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (lastOf(at(this.#runs, middle)) < index) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
