import { keyOf, mergeRecords, RecordSorter, recordsWithin } from '@quorate/shards/internal';
import type { SalvagedSpace, Spill } from '@quorate/shards/internal';
import { entryChanges } from '../storage/indexes.ts';
import { segmentRange, tokenRange } from '../storage/keys.ts';
import { definitionOf } from '../tables/stored-definition.ts';
import { decodeItem } from '../values/item-codec.ts';

/** Replaces the entries of all indexes with those that the items imply, because their partitions come from different moments. */
export function rebuildIndexes(salvaged: SalvagedSpace, spill: Spill): void {
  const { space, records, ranges } = salvaged;
  const stored = definitionOf(JSON.parse(space.settings));
  // The definition may be older than the items, so their attributes are checked as for an index that was added later.
  const table = { ...stored, generation: stored.generation ?? 0 };
  // For the same reason a partition may have a later generation, with which it would refuse every write.
  for (const range of ranges) range.generation = Math.min(range.generation, table.generation);
  const items = recordsWithin(records, { start: '', end: keyOf(segmentRange(0).end) });
  const tokens = recordsWithin(records, { start: keyOf(tokenRange.start), end: keyOf(tokenRange.end) });
  const entries = new RecordSorter(spill);
  for (const [, { version, bytes }] of table.indexes.length === 0 ? [] : items()) {
    const item = { record: bytes, item: decodeItem(bytes) };
    for (const { key, record } of table.indexes.flatMap((index) => entryChanges(table, index, undefined, item)))
      if (record !== undefined) entries.add(keyOf(key), version, record);
  }
  salvaged.records = mergeRecords([tokens, entries.finish(), items]);
}
