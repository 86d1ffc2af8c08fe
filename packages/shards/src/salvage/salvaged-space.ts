import type { SpaceRecord } from '@quorate/groups/assembly';
import { invariant } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import type { Page } from '../calls/reads.ts';
import type { StoredEntry } from '../format/fields.ts';
import type { PageQuery } from '../format/queries.ts';
import type { KeyRange } from '../keys.ts';
import type { RangeImage, SpaceImage } from '../snapshots/space-image.ts';
import { measureRecords } from './spilled-records.ts';
import type { RecordSource } from './spilled-records.ts';

/** A space whose records have been spilled. A service may replace them before it takes the image. */
export interface SalvagedSpace {
  readonly space: SpaceRecord;
  records: RecordSource;
  /** They cover all keys, in order. */
  readonly ranges: readonly (KeyRange & { generation: number })[];
  readonly lastVersion: number;
  readonly kindVersion: number;
}

/** Returns an image for a backup. Its `readPage` throws if the spilled records cannot be read. */
export function imageOfSalvaged(salvaged: SalvagedSpace, host: Pick<Host, 'endOfTurn'>): SpaceImage {
  const { space, records, ranges, lastVersion, kindVersion } = salvaged;
  const readPage: RangeImage['readPage'] = (query, done) => {
    const page = pageOf(records, query);
    host.endOfTurn(() => done(undefined, page));
  };
  const imageOf = ({ start, end, generation }: SalvagedSpace['ranges'][number]): RangeImage => {
    const versions = { lastVersion, lastDeletion: lastVersion, kindVersion, ...(generation > 0 && { generation }) };
    return { start, end, ...versions, ...measureRecords(records({ start, end })), readPage };
  };
  return { space, ranges: ranges.map(imageOf) };
}

function pageOf(records: RecordSource, query: PageQuery): Page {
  invariant(query.isReverse, 'salvaged records must be read from the highest key down');
  const entries: StoredEntry[] = [];
  let bytes = 0;
  for (const entry of records(query)) {
    bytes += entry[0].length + entry[1].bytes.length;
    if (entries.push(entry) >= query.maxEntries || bytes >= query.maxBytes) return { is: 'page', entries, next: entry[0] };
  }
  return { is: 'page', entries, next: query.start };
}
