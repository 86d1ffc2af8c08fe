import type { SpaceRecord } from '@quorate/groups/assembly';
import type { Host } from '@quorate/interface';
import type { Page } from '../calls/reads.ts';
import type { StoredRecord } from '../format/fields.ts';
import type { KeyRange } from '../keys.ts';
import { answerQuery } from '../partition/answer-query.ts';
import { PartitionState, sizeOf } from '../partition/partition-state.ts';
import type { SortedMap } from '../partition/sorted-map.ts';
import type { RangeImage, SpaceImage } from '../snapshots/space-image.ts';

/** A space in memory. A service may correct its records before it takes the image. */
export interface SalvagedSpace {
  readonly space: SpaceRecord;
  readonly records: SortedMap<StoredRecord>;
  /** They cover all keys, in order. */
  readonly ranges: readonly (KeyRange & { generation: number })[];
  readonly lastVersion: number;
  readonly kindVersion: number;
}

export function imageOfSalvaged(salvaged: SalvagedSpace, host: Pick<Host, 'endOfTurn'>): SpaceImage {
  const { space, lastVersion, kindVersion } = salvaged;
  const ranges = salvaged.ranges.map(({ start, end, generation }): RangeImage => {
    let bytes = 0;
    const records = salvaged.records.forRange(start, end, false, (key, record) => void (bytes += sizeOf(key, record.bytes)));
    const versions = { lastVersion, lastDeletion: lastVersion, kindVersion, ...(generation > 0 && { generation }) };
    const state = Object.assign(new PartitionState(), { start, end, records: salvaged.records });
    const readPage: RangeImage['readPage'] = (query, done) =>
      host.endOfTurn(() => done(undefined, answerQuery(state, { ...query, ask: 'page', isLocal: true }, kindVersion) as Page));
    return { start, end, ...versions, bytes, records, readPage };
  });
  return { space, ranges };
}
