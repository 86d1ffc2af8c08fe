import type { Failure } from '@quorate/interface';
import { ByteReader } from '../format/byte-streams.ts';
import { readResult } from '../format/fields.ts';
import type { StoredEntry, StoredRecord } from '../format/fields.ts';
import { endOfKeys } from '../keys.ts';
import type { Key, KeyRange } from '../keys.ts';
import type { ScannedEntry } from '../partition/records.ts';
import type { SortedMap } from '../partition/sorted-map.ts';
import { LongKeys } from './long-keys.ts';
import type { RecordDatabase } from './record-database.ts';
import type { RecordStore } from './record-store.ts';

/** Changes that are not stored yet. Null stands for a deletion. */
export type Overlay = SortedMap<StoredRecord | null>;

/** Where the stored records of a partition are. */
export interface Generation {
  readonly store: RecordStore;
  readonly prefix: string;
  /** Stops the replica. */
  readonly onFailure: (failure: Failure) => void;
}

/** Is thrown by a read that has failed, after the replica has been told to stop. */
export class ReadFailed extends Error {}

/** Reads the records of a partition from overlays and a database. */
export class RecordView {
  readonly generation: Generation;
  /** Newest first. */
  protected readonly overlays: Overlay[];
  protected readonly stored: LongKeys;
  private readonly pinned: ReturnType<RecordDatabase['pin']> | undefined;

  /** A view that `isPinned` does not see later batches, and must be closed. */
  constructor(generation: Generation, overlays: Overlay[], isPinned: boolean) {
    const { database } = generation.store;
    this.generation = generation;
    this.overlays = overlays;
    try {
      this.pinned = isPinned ? database.pin() : undefined;
    } catch (error) {
      throw this.failed(error);
    }
    this.stored = new LongKeys(this.pinned ?? database, generation.prefix);
  }

  get(key: Key): StoredRecord | undefined {
    for (const overlay of this.overlays) {
      const record = overlay.get(key);
      if (record !== undefined) return record ?? undefined;
    }
    return this.getStored(key);
  }

  /** The caller must leave its loop within this turn. */
  scan(range: KeyRange, isReverse: boolean): Iterable<ScannedEntry> {
    if (range.start >= range.end) return [];
    return this.overlays.reduceRight<Iterable<ScannedEntry>>(
      (older, overlay) => (overlay.size === 0 ? older : overlaid(overlay, older, range, isReverse)),
      this.scanStored(range, isReverse),
    );
  }

  /** Reads all records at once, which only tests can afford. */
  *entries(): Generator<StoredEntry> {
    for (const [key, record] of this.scan({ start: '', end: endOfKeys }, false)) if (record !== null) yield [key, record];
  }

  close(): void {
    if (!this.generation.store.isClosed) this.pinned?.close();
  }

  protected getStored(key: Key): StoredRecord | undefined {
    this.generation.store.totals.reads += 1;
    try {
      const value = this.stored.get(key);
      return value && recordIn(value);
    } catch (error) {
      throw this.failed(error);
    }
  }

  private *scanStored({ start, end }: KeyRange, isReverse: boolean): Generator<StoredEntry> {
    this.generation.store.totals.reads += 1;
    try {
      for (const [key, value] of this.stored.range(start, end, isReverse)) yield [key, recordIn(value)];
    } catch (error) {
      throw this.failed(error);
    }
  }

  private failed(error: unknown): ReadFailed {
    const failure = this.generation.store.failureOf(error);
    this.generation.onFailure(failure);
    return new ReadFailed(`${failure.code}: ${failure.text}`, { cause: error });
  }
}

/** The copy is a plain array with a buffer of its own, so a record function finds the same as on a node without an engine. */
function recordIn(value: Uint8Array): StoredRecord {
  const { version, bytes } = readResult(new ByteReader(value));
  return { version, bytes: new Uint8Array(bytes as Uint8Array) };
}

/** Merges the part of an overlay that is in a range with older entries, which it hides. */
export function* overlaid(
  overlay: Overlay,
  older: Iterable<ScannedEntry>,
  { start, end }: KeyRange,
  isReverse: boolean,
): Generator<ScannedEntry> {
  const changes = isReverse ? overlay.entriesReversed(end, undefined, true) : overlay.entries(start);
  const next = (): ScannedEntry | undefined => {
    const entry = changes.next().value as ScannedEntry | undefined;
    return entry !== undefined && start <= entry[0] && entry[0] < end ? entry : undefined;
  };
  let change = next();
  for (const entry of older) {
    let isHidden = false;
    for (; change !== undefined && (isReverse ? change[0] >= entry[0] : change[0] <= entry[0]); change = next()) {
      isHidden = change[0] === entry[0];
      yield change;
    }
    if (!isHidden) yield entry;
  }
  for (; change !== undefined; change = next()) yield change;
}
