import { bytesOf, keyOf, successor } from '../keys.ts';
import type { KeyRange } from '../keys.ts';
import type { DatabaseBatch } from './record-database.ts';
import type { RecordStore } from './record-store.ts';

/** A mark is this letter and the start of a range that no checkpoint refers to. Its value is the end. */
const marks = { start: 'g', end: 'h' };
/** Checkpoints share the batch, so they wait for at most so many time slices. */
const slicesPerBatch = 4;

/** Deletes generations that are no longer used. They are marked in the batch that gives them up, so a crash leaves none behind. */
export class Sweeper {
  /** False while no mark is known that could be swept. */
  isDue = true;
  /** The prefixes of the generations that replicas are using. One that a restore fills is marked until its first checkpoint. */
  readonly inUse: Set<string> = new Set();
  /** Where the last batch has stopped. Starting over would make the database pass all deleted keys again. */
  cursor: { readonly mark: string; readonly key: string } | undefined;
  private readonly store: RecordStore;
  private readonly unreadable = new Set<string>();

  constructor(store: RecordStore) {
    this.store = store;
  }

  mark(batch: DatabaseBatch, { start, end }: KeyRange): void {
    batch.put(marks.start + start, bytesOf(end));
    this.isDue = true;
  }

  unmark(batch: DatabaseBatch, start: string): void {
    batch.delete(marks.start + start);
  }

  /** Returns the next keys to delete, and yields after each time slice. */
  *collect(): Generator<void, string[]> {
    const keys: string[] = [];
    let range: KeyRange | undefined;
    try {
      range = this.nextRange();
      this.isDue = range !== undefined;
      if (range === undefined) return keys;
      for (let slices = 0; slices < slicesPerBatch && !this.collectSlice(range, keys); slices++) yield;
    } catch (error) {
      if (range === undefined) this.isDue = false;
      else this.unreadable.add(range.start);
      const { code, text } = this.store.failureOf(error);
      this.store.onWarning(`${code}: records that are no longer used cannot be deleted, and keep their disk space: ${text}`);
    }
    return keys;
  }

  private nextRange(): KeyRange | undefined {
    for (const [mark, end] of this.store.database.range(marks.start, marks.end, false)) {
      const start = mark.slice(1);
      if (!this.inUse.has(start) && !this.unreadable.has(start)) return { start, end: keyOf(end) };
    }
    return undefined;
  }

  /** Returns true at the end of the range. */
  private collectSlice({ start, end }: KeyRange, keys: string[]): boolean {
    const { store, cursor } = this;
    const isOver = store.timer();
    for (const [key] of store.database.range(cursor?.mark === start ? cursor.key : start, end, false)) {
      keys.push(key);
      store.totals.sweptRecords += 1;
      this.cursor = { mark: start, key: successor(key) };
      if (keys.length % 1024 === 0 || isOver()) return false;
    }
    this.cursor = undefined;
    keys.push(marks.start + start);
    return true;
  }
}
