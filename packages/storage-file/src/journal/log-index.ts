import { compareEpochs, invariant } from '@quorate/interface';
import type { EntryKind, EpochRun, Index } from '@quorate/interface';

/**
 * A row of the index: the consecutive entries of one record, and their location on disk. The record holds `count` entries
 * starting at `first`, of which `from` to `to` are still part of the log.
 */
export interface Row {
  readonly from: Index;
  readonly to: Index;
  readonly first: Index;
  readonly count: number;
  readonly round: number;
  readonly owner: number;
  readonly kind: EntryKind;
  readonly generation: number;
  /** Offsets of the record and its payloads in the segment. */
  readonly head: number;
  readonly payload: number;
  readonly payloadBytes: number;
}

/** Maps a log index to the record on disk that holds its entry. It needs 88 bytes per record, and nothing per entry. */
export interface LogIndex {
  /** The lowest log index that is stored. */
  readonly below: Index;
  /** The highest log index, or 0 if the log is empty. */
  readonly last: Index;
  /** Adds a record. It replaces any older entries with the same log indexes. */
  put(row: Row): void;
  /** Removes all entries from index `from` on. */
  truncate(from: Index): void;
  /** Removes all entries below index `below`. A lower value than before has no effect. */
  compact(below: Index): void;
  /** Returns the position of the first row that contains `index` or lies above it, or `count` if there is none. */
  find(index: Index): number;
  readonly count: number;
  row(position: number): Row;
  runs(): EpochRun[];
  /** Returns the generation of the oldest segment that holds an entry, or undefined if the log is empty. */
  oldestGeneration(): number | undefined;
  /** Returns the rows whose records lie in this generation or an older one. */
  rowsUpTo(generation: number): Row[];
  /** Estimates the bytes of all entries on disk, without the headers of their records. Entries of one record count as equally large. */
  entryBytes(): number;
  /** Gives back memory if most rows have been removed. */
  shrink(): void;
}

const kinds: readonly EntryKind[] = ['command', 'noop', 'config'];
const width = 11;
const column = { from: 0, to: 1, count: 3, generation: 7, payloadBytes: 10 } as const;

/** Creates an empty index, with room for `rows` rows before it first grows. */
export function createLogIndex(rows = 64): LogIndex {
  return new Rows(rows);
}

class Rows implements LogIndex {
  below = 1;
  count = 0;
  // The rows in use are `start` to `start + count − 1`, sorted by log index and disjoint. Compaction advances `start`; growing
  // moves the rows back to the front.
  #cells: Float64Array;
  #start = 0;

  constructor(rows: number) {
    this.#cells = new Float64Array(rows * width);
  }

  get last(): Index {
    return this.count === 0 ? 0 : this.#cell(this.count - 1, column.to);
  }

  put(row: Row): void {
    invariant(row.from <= row.to && row.from >= row.first, 'an index row must cover at least one entry of its record');
    let position = this.count;
    if (row.from <= this.last) position = this.#clear(row.from, row.to);
    this.#insert(position, row);
    if (row.to < this.below || row.from < this.below) this.#dropBelow();
  }

  truncate(from: Index): void {
    while (this.count > 0 && this.last >= from) {
      const position = this.count - 1;
      if (this.#cell(position, column.from) >= from) this.count--;
      else this.#setCell(position, column.to, from - 1);
    }
  }

  compact(below: Index): void {
    if (below <= this.below) return;
    this.below = below;
    this.#dropBelow();
  }

  find(index: Index): number {
    let low = 0;
    let high = this.count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#cell(middle, column.to) < index) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  row(position: number): Row {
    invariant(position >= 0 && position < this.count, 'the row position is outside the index');
    const base = (this.#start + position) * width;
    const cell = (i: number): number => this.#cells[base + i] as number;
    return {
      from: cell(0),
      to: cell(1),
      first: cell(2),
      count: cell(3),
      round: cell(4),
      owner: cell(5),
      kind: kinds[cell(6)] as EntryKind,
      generation: cell(7),
      head: cell(8),
      payload: cell(9),
      payloadBytes: cell(10),
    };
  }

  runs(): EpochRun[] {
    const runs: EpochRun[] = [];
    for (let position = 0; position < this.count; position++) {
      const { from, to, round, owner } = this.row(position);
      const epoch = { round, owner };
      const before = runs.at(-1);
      if (before !== undefined && before.to + 1 === from && compareEpochs(before.epoch, epoch) === 0)
        runs[runs.length - 1] = { from: before.from, to, epoch: before.epoch };
      else runs.push({ from, to, epoch });
    }
    return runs;
  }

  oldestGeneration(): number | undefined {
    let oldest = Number.POSITIVE_INFINITY;
    for (let position = 0; position < this.count; position++) oldest = Math.min(oldest, this.#cell(position, column.generation));
    return this.count === 0 ? undefined : oldest;
  }

  rowsUpTo(generation: number): Row[] {
    const rows: Row[] = [];
    for (let position = 0; position < this.count; position++)
      if (this.#cell(position, column.generation) <= generation) rows.push(this.row(position));
    return rows;
  }

  entryBytes(): number {
    let bytes = 0;
    for (let position = 0; position < this.count; position++) {
      const entries = this.#cell(position, column.to) - this.#cell(position, column.from) + 1;
      bytes += entries * (8 + this.#cell(position, column.payloadBytes) / this.#cell(position, column.count));
    }
    return Math.ceil(bytes);
  }

  shrink(): void {
    const rows = 2 * this.count + 2;
    if (this.#cells.length <= 2 * rows * width) return;
    const cells = new Float64Array(rows * width);
    cells.set(this.#cells.subarray(this.#start * width, (this.#start + this.count) * width));
    this.#cells = cells;
    this.#start = 0;
  }

  /** Removes the entries `from` to `to` from the rows, and returns the position at which a row for them must be inserted. */
  #clear(from: Index, to: Index): number {
    let position = this.find(from);
    if (position === this.count) return position;
    const lowest = this.#cell(position, column.from);
    if (lowest < from) {
      const old = this.row(position);
      this.#setCell(position, column.to, from - 1);
      position++;
      if (old.to > to) this.#insert(position, { ...old, from: to + 1 });
    }
    let end = position;
    while (end < this.count && this.#cell(end, column.to) <= to) end++;
    if (end > position) this.#remove(position, end);
    if (position < this.count && this.#cell(position, column.from) <= to) this.#setCell(position, column.from, to + 1);
    return position;
  }

  #insert(position: number, row: Row): void {
    if ((this.#start + this.count + 1) * width > this.#cells.length) this.#grow();
    const base = (this.#start + position) * width;
    if (position < this.count) this.#cells.copyWithin(base + width, base, (this.#start + this.count) * width);
    const cells = this.#cells;
    cells[base] = row.from;
    cells[base + 1] = row.to;
    cells[base + 2] = row.first;
    cells[base + 3] = row.count;
    cells[base + 4] = row.round;
    cells[base + 5] = row.owner;
    cells[base + 6] = kinds.indexOf(row.kind);
    cells[base + 7] = row.generation;
    cells[base + 8] = row.head;
    cells[base + 9] = row.payload;
    cells[base + 10] = row.payloadBytes;
    this.count++;
  }

  #remove(position: number, end: number): void {
    const base = this.#start * width;
    this.#cells.copyWithin(base + position * width, base + end * width, base + this.count * width);
    this.count -= end - position;
  }

  #dropBelow(): void {
    while (this.count > 0 && this.#cell(0, column.to) < this.below) {
      this.#start++;
      this.count--;
    }
    if (this.count === 0) this.#start = 0;
    else if (this.#cell(0, column.from) < this.below) this.#setCell(0, column.from, this.below);
  }

  #grow(): void {
    const used = this.#cells.subarray(this.#start * width, (this.#start + this.count) * width);
    const roomy = this.count * 2 * width <= this.#cells.length;
    const cells = roomy ? this.#cells : new Float64Array(this.#cells.length * 2);
    if (roomy) cells.copyWithin(0, this.#start * width, (this.#start + this.count) * width);
    else cells.set(used);
    this.#cells = cells;
    this.#start = 0;
  }

  #cell(position: number, i: number): number {
    return this.#cells[(this.#start + position) * width + i] as number;
  }

  #setCell(position: number, i: number, value: number): void {
    this.#cells[(this.#start + position) * width + i] = value;
  }
}
