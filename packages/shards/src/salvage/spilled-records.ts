import { at } from '@quorate/interface';
import { ByteReader, ByteWriter } from '../format/byte-streams.ts';
import { readEntry, writeEntry } from '../format/fields.ts';
import type { StoredEntry } from '../format/fields.ts';
import { compareKeys, endOfKeys } from '../keys.ts';
import type { Key, KeyRange } from '../keys.ts';
import { sizeOf } from '../partition/partition-state.ts';

/** Moves bytes out of memory, and returns a function that reads them back. */
export type Spill = (bytes: Uint8Array) => () => Uint8Array;

/** Yields the records of a range, by default all, from the highest key down, which is their order in a backup. */
export type RecordSource = (range?: KeyRange) => Iterable<StoredEntry>;

const allKeys: KeyRange = { start: '', end: endOfKeys };
const blockBytes = 128 * 1024;
/** So many sorted runs are merged at a time, each of which needs one block in memory. */
const mergeWidth = 32;

/** Spills records that come from the highest key down. One key of each block stays in memory. */
export function spillRecords(spill: Spill, entries: Iterable<StoredEntry>): RecordSource {
  const blocks: { readonly lowest: Key; readonly read: () => Uint8Array }[] = [];
  const out = new ByteWriter();
  let lowest = '';
  for (const entry of entries) {
    [lowest] = entry;
    if (writeEntry(out, entry).length >= blockBytes) blocks.push({ lowest, read: spill(out.finish()) });
  }
  if (out.length > 0) blocks.push({ lowest, read: spill(out.finish()) });
  return function* ({ start, end } = allKeys) {
    let [first, after] = [0, blocks.length];
    while (first < after) {
      const middle = (first + after) >>> 1;
      if (at(blocks, middle).lowest < end) after = middle;
      else first = middle + 1;
    }
    for (let i = first; i < blocks.length; i++)
      for (const from = new ByteReader(at(blocks, i).read()); !from.isAtEnd;) {
        const entry = readEntry(from);
        if (entry[0] < start) return;
        if (entry[0] < end) yield entry;
      }
  };
}

/** Joins sources that share no key. */
export function mergeRecords(sources: readonly RecordSource[]): RecordSource {
  return function* (range) {
    const heads = sources.map((source) => source(range)[Symbol.iterator]()).map((rest) => ({ rest, next: rest.next() }));
    for (;;) {
      let highest: (typeof heads)[number] | undefined;
      for (const head of heads)
        if (head.next.done !== true && (highest === undefined || head.next.value[0] > (highest.next.value as StoredEntry)[0]))
          highest = head;
      if (highest === undefined) return;
      yield highest.next.value as StoredEntry;
      highest.next = highest.rest.next();
    }
  };
}

/** Leaves out the records that lie outside `limits`. */
export function recordsWithin(source: RecordSource, limits: KeyRange): RecordSource {
  return (range = allKeys) => {
    const [start, end] = [
      range.start > limits.start ? range.start : limits.start,
      range.end < limits.end ? range.end : limits.end,
    ];
    return start < end ? source({ start, end }) : [];
  };
}

/** Counts records, and their size as `partitionBytes` counts it. */
export function measureRecords(entries: Iterable<StoredEntry>): { readonly records: number; readonly bytes: number } {
  let [records, bytes] = [0, 0];
  for (const [key, record] of entries) [records, bytes] = [records + 1, bytes + sizeOf(key, record.bytes)];
  return { records, bytes };
}

/** An external merge sort, for any number of records with different keys. */
export class RecordSorter {
  private readonly spill: Spill;
  private readonly runBytes: number;
  /** Each run of a level is made of `mergeWidth` runs of the level below. */
  private readonly levels: RecordSource[][] = [];
  private unsorted: StoredEntry[] = [];
  private bytes = 0;

  constructor(spill: Spill, runBytes: number = 4 * 1024 * 1024) {
    this.spill = spill;
    this.runBytes = runBytes;
  }

  add(key: Key, version: number, bytes: Uint8Array): void {
    // A view would keep its whole block alive.
    this.unsorted.push([key, { version, bytes: new Uint8Array(bytes) }]);
    this.bytes += sizeOf(key, bytes);
    if (this.bytes >= this.runBytes) this.endRun();
  }

  finish(): RecordSource {
    this.endRun();
    const runs = this.levels.flat();
    return runs.length === 1 ? at(runs, 0) : spillRecords(this.spill, mergeRecords(runs)());
  }

  private endRun(): void {
    let entries: Iterable<StoredEntry> = this.unsorted.sort(([a], [b]) => compareKeys(b, a));
    [this.unsorted, this.bytes] = [[], 0];
    for (let level = 0; ; level++) {
      const runs = (this.levels[level] ??= []);
      if (runs.push(spillRecords(this.spill, entries)) < mergeWidth) return;
      entries = mergeRecords(runs.splice(0))();
    }
  }
}
