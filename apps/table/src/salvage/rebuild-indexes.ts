import { keyOf } from '@quorate/shards/internal';
import type { SalvagedSpace } from '@quorate/shards/internal';
import { entryChanges } from '../storage/indexes.ts';
import { segmentRange, tokenRange } from '../storage/keys.ts';
import { definitionOf } from '../tables/stored-definition.ts';
import { decodeItem } from '../values/item-codec.ts';

/** Replaces the entries of all indexes with those that the items imply, because their partitions come from different moments. */
export function rebuildIndexes({ space, records, ranges }: SalvagedSpace): void {
  const stored = definitionOf(JSON.parse(space.settings));
  // The definition may be older than the items, so their attributes are checked as for an index that was added later.
  const table = { ...stored, generation: stored.generation ?? 0 };
  const afterItems = keyOf(segmentRange(0).end);
  records.deleteRange(afterItems, keyOf(tokenRange.start), false);
  // For the same reason a partition may have a later generation, with which it would refuse every write.
  for (const range of ranges) range.generation = Math.min(range.generation, table.generation);
  if (table.indexes.length === 0) return;
  records.clone().forRange('', afterItems, false, (_key, { version, bytes }) => {
    const item = { record: bytes, item: decodeItem(bytes) };
    for (const { key, record } of table.indexes.flatMap((index) => entryChanges(table, index, undefined, item)))
      if (record !== undefined) records.set(keyOf(key), { version, bytes: record });
  });
}
