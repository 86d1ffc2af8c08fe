import { bytesOf, keyOf, measureRecords } from '@quorate/shards/internal';
import type { Salvaged, SalvagedRange, UnsettledTransaction } from '@quorate/shards/internal';
import { uint32At } from '../storage/bytes.ts';
import { hashCount, segmentRange } from '../storage/keys.ts';
import { definitionOf } from '../tables/stored-definition.ts';
import { decodeItem } from '../values/item-codec.ts';
import type { Item } from '../values/value.ts';
import { decodeItemKey } from './decode-item-key.ts';

/** A transaction, with items as DynamoDB's JSON. `before` and `after` are null if there was no item, and absent if they are unknown. */
interface ReportedTransaction {
  readonly writes: readonly {
    readonly table: string;
    readonly key: Item;
    readonly before?: Item | null;
    readonly after?: Item | null;
  }[];
  /** The tables in which it may have written further items. */
  readonly missingIn: readonly string[];
}

/** The report of `salvage`. Items are spread by a hash, so a range of keys is given as its share of the table, from 0 to 1. */
export interface TableReport extends Pick<Salvaged['report'], 'clusterId' | 'survivors' | 'warnings'> {
  readonly tables: readonly {
    readonly name: string;
    readonly items: number;
    readonly lostShare: number;
    readonly outdatedShare: number;
    readonly partitions: readonly { share: number; nodes: readonly string[]; lastCommandAt: string; unconfirmed: number }[];
  }[];
  readonly inDoubt: readonly ReportedTransaction[];
  readonly possiblyTorn: readonly ReportedTransaction[];
}

const afterItems = keyOf(segmentRange(0).end);

/** Describes a salvage in terms of items. It leaves out index entries, which are rebuilt, and tokens. */
export function tableReport({ spaces, report }: Pick<Salvaged, 'spaces' | 'report'>): TableReport {
  const definitions = new Map(spaces.map(({ space }) => [space.name, definitionOf(JSON.parse(space.settings))]));
  const transaction = ({ writes, missing }: UnsettledTransaction<string, Uint8Array>): ReportedTransaction => ({
    writes: writes.flatMap(({ space: table, key, values }) => {
      const keys = definitions.get(table)?.keys;
      if (keys === undefined || key >= afterItems) return [];
      const [before, after] = [values?.before, values?.after].map((bytes) => (bytes === undefined ? null : decodeItem(bytes)));
      return { table, key: decodeItemKey(keys, bytesOf(key)), ...(values && { before: before ?? null, after: after ?? null }) };
    }),
    missingIn: [...new Set(missing.filter(hasItems).map(({ space }) => space))],
  });
  const tables = spaces.map(({ space: { name }, records }) => {
    const own = <Range extends SalvagedRange<string>>(ranges: readonly Range[]): Range[] =>
      ranges.filter((range) => range.space === name && hasItems(range));
    const partitions = own(report.partitions).map(({ nodes, lastCommandMs, unconfirmed, ...range }) => {
      return { share: shareOf([range]), nodes, lastCommandAt: new Date(lastCommandMs).toISOString(), unconfirmed };
    });
    const items = measureRecords(records({ start: '', end: afterItems })).records;
    return { name, items, lostShare: shareOf(own(report.lost)), outdatedShare: shareOf(own(report.outdated)), partitions };
  });
  const torn = report.possiblyTorn.filter(({ missing }) => missing.length === 0 || missing.some(hasItems));
  const { clusterId, survivors, warnings } = report;
  const [inDoubt = [], possiblyTorn = []] = [report.inDoubt, torn].map((list) =>
    list.map(transaction).filter(({ writes, missingIn }) => writes.length + missingIn.length > 0),
  );
  return { clusterId, survivors, tables, warnings, inDoubt, possiblyTorn };
}

function hasItems({ start }: SalvagedRange<string>): boolean {
  return start < afterItems;
}

/** A range within the items of one partition key counts as one hash, so that no loss is rounded to nothing. */
function shareOf(ranges: readonly SalvagedRange<string>[]): number {
  const hashAt = (key = afterItems): number => (key >= afterItems ? hashCount : uint32At(bytesOf(key.padEnd(5, '\0')), 1));
  return ranges.reduce((sum, { start, end }) => sum + Math.max(1, hashAt(end) - hashAt(start)), 0) / hashCount;
}
