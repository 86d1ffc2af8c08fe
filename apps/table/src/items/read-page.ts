import type { Host } from '@quorate/interface';
import { matches } from '../expressions/matches.ts';
import type { Condition } from '../expressions/syntax.ts';
import { compareBytes } from '../storage/bytes.ts';
import { sizeOf } from '../storage/commands.ts';
import { keyNames, pick } from '../storage/indexes.ts';
import { entryKey, itemKey } from '../storage/keys.ts';
import type { KeyRange } from '../storage/keys.ts';
import type { IndexDefinition, Table } from '../tables/definition.ts';
import { decodeItem } from '../values/item-codec.ts';
import type { Item } from '../values/value.ts';
import { nextTurn } from '../waits.ts';

export interface PageQuery extends KeyRange {
  readonly table: Table;
  readonly index: IndexDefinition | undefined;
  readonly reverse: boolean;
  readonly limit: number | undefined;
  readonly consistency: 'local' | 'linearizable';
  readonly filter: Condition | undefined;
  /** True if a local index lacks attributes that the query needs. */
  readonly fetchesItems: boolean;
}

export interface Page {
  /** The items that passed the filter. */
  readonly items: Item[];
  scanned: number;
  bytes: number;
  /** The size of each item that was fetched from the table. */
  readonly fetched: number[];
  lastKey: Item | undefined;
}

interface Row {
  readonly key: Uint8Array;
  readonly record: Uint8Array;
  /** The record of an index entry's item, if it was fetched and exists. */
  readonly fetched?: Uint8Array | undefined;
}

const maxPageBytes = 1024 * 1024;
const fetchesAtOnce = 32;
/** A costly filter gives way to other work after so many items or bytes. */
const slice = { items: 256, bytes: 128 * 1024 };

/** Reads one page of a query or a scan, across as many partitions as it takes. */
export async function readPage(host: Host, query: PageQuery): Promise<Page> {
  const { table, index, start, end, reverse, limit, consistency, filter } = query;
  const page: Page = { items: [], scanned: 0, bytes: 0, fetched: [], lastKey: undefined };
  const rows: AsyncIterable<Row> = table.space.scan({ start, end, reverse, limit, consistency });
  let [total, yieldAt] = [0, slice.bytes];
  for await (const row of query.fetchesItems ? withItems(query, rows) : rows) {
    const entry = decodeItem(row.record);
    const { fetched } = row;
    const item = query.fetchesItems ? currentItem(query, row.key, fetched) : entry;
    if (item !== undefined && (filter === undefined || matches(filter, item))) page.items.push(item);
    if (query.fetchesItems) page.fetched.push(sizeOf(fetched));
    page.scanned += 1;
    page.bytes += sizeOf(row.record);
    total += sizeOf(row.record) + sizeOf(fetched);
    if (page.scanned === limit || total >= maxPageBytes)
      return { ...page, lastKey: pick(entry, keyNames(table.definition, index)) };
    if (page.scanned % slice.items === 0 || total >= yieldAt) {
      yieldAt = total + slice.bytes;
      await nextTurn(host);
    }
  }
  return page;
}

/** Adds to each entry of an index the record of its item. */
async function* withItems(
  { table: { space, definition }, consistency }: PageQuery,
  rows: AsyncIterable<Row>,
): AsyncGenerator<Row> {
  const fetch = async (row: Row): Promise<Row> => {
    const { record } = await space.read(itemKey(definition, decodeItem(row.record)), { consistency });
    return { ...row, fetched: record };
  };
  const waiting: Row[] = [];
  for await (const row of rows) if (waiting.push(row) === fetchesAtOnce) yield* await Promise.all(waiting.splice(0).map(fetch));
  yield* await Promise.all(waiting.map(fetch));
}

/** The item was read after its entry, and may have been deleted or have moved within the index meanwhile. Then it is left out. */
function currentItem({ table, index }: PageQuery, key: Uint8Array, record: Uint8Array | undefined): Item | undefined {
  const item = record && decodeItem(record);
  const now = item && entryKey(table.definition, index as IndexDefinition, item);
  return now !== undefined && compareBytes(now, key) === 0 ? item : undefined;
}
