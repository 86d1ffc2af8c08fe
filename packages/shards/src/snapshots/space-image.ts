import type { SpaceRecord } from '@quorate/groups/assembly';
import type { Page } from '../calls/reads.ts';
import type { Done } from '../errors.ts';
import type { Slice } from '../format/commands.ts';
import type { PageQuery } from '../format/queries.ts';

/** The records of one range, which no longer change, with what a new owner needs so that versions keep rising. */
export interface RangeImage extends Omit<Slice, 'entries'> {
  /** The size of the records, as `partitionBytes` counts it. */
  readonly bytes: number;
  readonly records: number;
  /** Reads one page. The query must lie within the range. `done` is never called within this call. */
  readPage(query: PageQuery, done: Done<Page>): void;
}

/** A read-only copy of a space. Snapshots and salvage produce it, and scans and backups read it. */
export interface SpaceImage {
  readonly space: SpaceRecord;
  /** The ranges in the order of their keys. They cover all keys, without gaps or overlaps. */
  readonly ranges: readonly RangeImage[];
}
