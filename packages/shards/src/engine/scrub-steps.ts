import type { Failure, ScrubStep } from '@quorate/interface';
import { successor } from '../keys.ts';
import type { RecordStore } from './record-store.ts';

const maxStepBytes = 256 * 1024;
/** Every key of the database begins with a letter. */
const end = '\u00FF';

/** Returns a function that reads the next part of a node's database, which verifies whatever it reads. */
export function scrubSteps(store: RecordStore): () => ScrubStep | Failure {
  let start = '';
  return () => {
    const isOver = store.timer(1);
    let bytes = 0;
    try {
      for (const [key, value] of store.database.range(start, end, false)) {
        bytes += key.length + value.length;
        if (bytes < maxStepBytes && !isOver()) continue;
        start = successor(key);
        return { bytes, isLast: false };
      }
    } catch (error) {
      return store.database.failureOf(error);
    }
    start = '';
    return { bytes, isLast: true };
  };
}
