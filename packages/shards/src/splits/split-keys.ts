import type { Slice } from '../format/commands.ts';
import type { StoredEntry } from '../format/fields.ts';
import { separator } from '../keys.ts';
import type { Key } from '../keys.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import { sizeOf } from '../partition/partition-state.ts';
import type { PartitionState } from '../partition/partition-state.ts';
import { readTimer, scan } from '../partition/records.ts';

/** How far a search for a split key has come down from the top of a partition. */
export interface SplitSearch {
  /** The last key that it has passed, and the last of a record. */
  passed?: Key | undefined;
  previous?: Key | undefined;
  above: number;
}

/**
 * Returns the key at which to split a partition, or undefined if it has fewer than two records. Returns false if the records are on disk and
 * its time slice is over. The next call with the same `search` then goes on.
 *
 * About half of the bytes lie above the key. If that half would have to be split again, which happens when a load has outrun the splits, only
 * what fits into one partition does. So no record is handed over twice.
 */
export function splitKey(
  { records, bytes, end }: PartitionState,
  partitionBytes: number,
  search: SplitSearch = { above: 0 },
): Key | undefined | false {
  const { passed } = search;
  const wanted = bytes > 2 * partitionBytes ? (partitionBytes * 3) / 4 : bytes / 2;
  const isOver = readTimer(records, 2);
  for (const [key, record] of scan(records, { start: '', end: passed ?? end }, true)) {
    const size = sizeOf(key, record?.bytes);
    if (size > 0 && search.previous !== undefined && search.above + size / 2 > wanted) return separator(key, search.previous);
    search.above += size;
    search.passed = key;
    if (size > 0) search.previous = key;
    if (isOver?.() === true) return false;
  }
  if (passed === undefined || records.size < 2) return undefined;
  // The partition has grown behind the search.
  Object.assign(search, { passed: undefined, previous: undefined, above: 0 });
  return false;
}

/** Returns the top of a partition's range, from `lowest` at most: the fewest records that reach `maxBytes`. */
export function topSlice({ state, activeVersion }: PartitionMachine, lowest: Key, maxBytes: number): Slice {
  const { end, lastVersion, lastDeletion } = state;
  const entries: StoredEntry[] = [];
  let [start, bytes] = [lowest, 0];
  for (const [key, record] of scan(state.records, { start: lowest, end }, true)) {
    if (key < lowest) break;
    if (record === null) continue;
    entries.push([key, record]);
    bytes += sizeOf(key, record.bytes);
    if (bytes < maxBytes) continue;
    start = key;
    break;
  }
  return {
    start,
    end,
    entries,
    lastVersion,
    lastDeletion,
    kindVersion: activeVersion,
    ...(state.generation > 0 && { generation: state.generation }),
  };
}
