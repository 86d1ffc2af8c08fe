import type { Failure, ScrubStep } from '@quorate/interface';
import { prefixEnd, successor } from '../keys.ts';
import type { KeyRange } from '../keys.ts';
import type { RecordStore } from './record-store.ts';

const maxStepBytes = 256 * 1024;
/** Every key of the database begins with a letter, and those of records with `r`. */
const [beforeRecords, afterRecords] = [
  { start: '', end: 'r' },
  { start: 's', end: '\u00FF' },
];

/**
 * Returns a function that reads the next part of a node's database, which verifies whatever it reads. A pass may take longer than a process
 * lives, so the passes of each process begin at a random partition, and wrap around.
 */
export function scrubSteps(store: RecordStore, random: () => number): () => ScrubStep | Failure {
  let cursor = '';
  let origin: string | undefined;
  let hasWrapped = false;
  return () => {
    if (origin === undefined) {
      const starts = ['', ...store.sweeper.inUse];
      cursor = origin = starts[Math.floor(random() * starts.length)] ?? '';
    }
    const range = rangeAt(cursor, store.sweeper.inUse);
    const isOver = store.timer(1);
    let bytes = 0;
    try {
      for (const [key, value] of store.database.range(cursor > range.start ? cursor : range.start, range.end, false)) {
        bytes += key.length + value.length;
        if (bytes < maxStepBytes && !isOver()) continue;
        cursor = successor(key);
        return { bytes, isLast: false };
      }
    } catch (error) {
      return store.database.failureOf(error);
    }
    cursor = range === afterRecords ? '' : range.end;
    const isOverrun = hasWrapped && cursor === '';
    hasWrapped ||= cursor === '';
    // The cursor can miss the origin if partitions are dropped meanwhile.
    const isLast = isOverrun || (hasWrapped && rangeAt(cursor, store.sweeper.inUse).start >= origin);
    if (isLast) [cursor, hasWrapped] = [origin, false];
    return { bytes, isLast };
  };
}

/** Leaves out the generations that are not in use, because a database passes all their deleted keys in a single synchronous step. */
function rangeAt(cursor: string, inUse: ReadonlySet<string>): KeyRange {
  if (cursor < beforeRecords.end) return beforeRecords;
  let first: string | undefined;
  for (const prefix of inUse)
    if ((prefix >= cursor || cursor.startsWith(prefix)) && (first === undefined || prefix < first)) first = prefix;
  return first === undefined ? afterRecords : { start: first, end: prefixEnd(first) };
}
