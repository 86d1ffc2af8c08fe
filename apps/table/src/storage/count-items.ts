import type { IndexDefinition, Table } from '../tables/definition.ts';
import { storedItemSize } from '../values/item-codec.ts';
import { uint32At } from './bytes.ts';
import { hashCount, sectionOf, segmentRange } from './keys.ts';

const sample = { count: 10_000, bytes: 4 * 1024 * 1024 };

/**
 * Counts the items of a table or an index, from replicas that may be stale. Beyond a sample it estimates: keys are in the order of their
 * hashes, so the last hash tells which share has been read. With few partition keys that is rough.
 */
export async function countItems(table: Table, index?: IndexDefinition): Promise<{ count: number; bytes: number }> {
  const range = segmentRange(sectionOf(table.definition, index));
  let [count, bytes] = [0, 0];
  for await (const { key, record } of table.space.scan({ ...range, consistency: 'local', timeoutMs: 1000 })) {
    count += 1;
    bytes += storedItemSize(record);
    if (count < sample.count && bytes < sample.bytes) continue;
    const partitions = await table.space.partitions({ timeoutMs: 1000 });
    const records = partitions.reduce((sum, partition) => sum + (partition.records ?? 0), 0);
    const factor = Math.max(1, Math.min(hashCount / (uint32At(key, 1) + 1), records / count));
    return { count: Math.round(count * factor), bytes: Math.round(bytes * factor) };
  }
  return { count, bytes };
}
