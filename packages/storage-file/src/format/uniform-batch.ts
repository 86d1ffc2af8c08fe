import type { JournalBatch } from '@quorate/interface';

/**
 * Returns the batch with all fields present. Each other set of fields is another hidden class in V8, so the first snapshot or compaction
 * would discard the optimised code of the whole journal.
 */
export function uniformBatch(batch: JournalBatch): JournalBatch {
  const { snapshotMark, truncateFrom, entries, hardState, compactBelow, commit, met } = batch ?? {};
  return { snapshotMark, truncateFrom, entries, hardState, compactBelow, commit, met } as JournalBatch;
}

// V8 also discards code when a field that has always been undefined gets its first number.
uniformBatch({ entries: [], commit: 0, truncateFrom: 0, compactBelow: 0 });
