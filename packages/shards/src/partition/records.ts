import type { DiskRecords } from '../engine/disk-records.ts';
import { ReadFailed } from '../engine/record-view.ts';
import type { RecordView } from '../engine/record-view.ts';
import type { StoredRecord } from '../format/fields.ts';
import type { Key, KeyRange } from '../keys.ts';
import type { SortedMap } from './sorted-map.ts';

/** The records of a partition, in memory or on disk. */
export type Records = SortedMap<StoredRecord> | DiskRecords;

/** Null is a deletion that is not stored yet. A scan is told of it, so that it can stop amid any number of them. */
export type ScannedEntry = readonly [Key, StoredRecord | null];

export function isOnDisk(records: Records | RecordView): records is RecordView {
  return 'scan' in records;
}

/** Yields the entries of a range, and perhaps those beyond the bound at which it ends. */
export function scan(records: Records, range: KeyRange, isReverse: boolean): Iterable<ScannedEntry> {
  if (isOnDisk(records)) return records.scan(range, isReverse);
  return isReverse ? records.entriesReversed(range.end, undefined, true) : records.entries(range.start);
}

/** Returns a function that tells whether reading has taken `ms`, or undefined for records in memory. */
export function readTimer(records: Records, ms: number): (() => boolean) | undefined {
  return isOnDisk(records) ? records.generation.store.timer(ms) : undefined;
}

/** Runs work that reads records outside a call of the replica. Returns undefined if a read has failed, which stops the replica. */
export function unlessReadFails<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof ReadFailed) return undefined;
    throw error;
  }
}
