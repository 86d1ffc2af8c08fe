import type { SpaceRecord, Until } from '@quorate/groups/assembly';
import type { Page } from '../calls/reads.ts';
import type { WidePageReader } from '../calls/wide-pages.ts';
import type { Done } from '../errors.ts';
import type { Slice } from '../format/commands.ts';
import type { PageQuery } from '../format/queries.ts';

/** The records of one range, which no longer change, with what a new owner needs so that versions keep rising. */
export interface RangeImage extends Omit<Slice, 'entries'> {
  /** The size of the records, as `partitionBytes` counts it. */
  readonly bytes: number;
  readonly records: number;
  /**
   * Reads one page. The query must lie within the range, and not be empty. `done` is never called within this call. `until` limits the
   * wait for another node, by default to 30 election timeouts.
   */
  readPage(query: PageQuery, done: Done<Page>, until?: Until): void;
  /** Returns a reader of successive pages, which enlarges them on a long link. Absent if the records are never on another node. */
  readonly widePages?: () => WidePageReader;
}

/** A read-only copy of a space. Snapshots and salvage produce it, and scans and backups read it. */
export interface SpaceImage {
  readonly space: SpaceRecord;
  /** The ranges in the order of their keys. They cover all keys, without gaps or overlaps. */
  readonly ranges: readonly RangeImage[];
}

/** Images of several spaces that belong to one moment. */
export interface SpaceImages {
  readonly images: readonly SpaceImage[];
  /** Frees their memory on all nodes. It may be called more than once. */
  close(): void;
}
