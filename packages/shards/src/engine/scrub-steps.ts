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

/** Returns a function that reads the next part of a node's database, which verifies whatever it reads. */
export function scrubSteps(store: RecordStore): () => ScrubStep | Failure {
  let cursor = '';
  return () => {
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
    const isLast = range === afterRecords;
    cursor = isLast ? '' : range.end;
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
