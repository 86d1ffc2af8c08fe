import { mapKey } from '../storage/bytes.ts';
import { pick } from '../storage/indexes.ts';
import { collectionPrefix } from '../storage/keys.ts';
import type { Write } from '../storage/plans.ts';
import type { Table } from '../tables/definition.ts';
import type { Value } from '../values/value.ts';

/**
 * Returns the `ItemCollectionMetrics` of writes by table, or undefined if none has a local index. Collections are not measured, so the
 * estimate ranges from 0 to the size of the table. Call it before the writes, so that its failure cannot hide their success.
 */
export async function collectionMetrics(writes: readonly Write[]): Promise<Record<string, object[]> | undefined> {
  const byTable = new Map<string, { table: Table; keys: Map<string, object> }>();
  for (const { table, item, action } of writes) {
    if (action === 'check' || table.definition.indexes.every(({ isGlobal }) => isGlobal)) continue;
    const { name } = table.definition.keys[0];
    const keys = byTable.get(table.name)?.keys ?? new Map<string, object>();
    byTable.set(table.name, { table, keys: keys.set(mapKey(collectionPrefix(0, item[name] as Value)), pick(item, [name])) });
  }
  const metrics = [...byTable].map(async ([name, { table, keys }]) => {
    const partitions = await table.space.partitions({ timeoutMs: 500 });
    const bytes = partitions.reduce((sum, partition) => sum + (partition.bytes ?? 0), 0);
    const SizeEstimateRangeGB = [0, Math.floor(bytes / 2 ** 30) + 1];
    return [name, [...keys.values()].map((ItemCollectionKey) => ({ ItemCollectionKey, SizeEstimateRangeGB }))] as const;
  });
  return byTable.size === 0 ? undefined : Object.fromEntries(await Promise.all(metrics));
}
