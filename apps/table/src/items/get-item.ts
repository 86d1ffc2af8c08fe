import { parseExpressions } from '../expressions/parse-expressions.ts';
import { project } from '../expressions/project.ts';
import type { Projection } from '../expressions/syntax.ts';
import type { Requests } from '../requests/check-request.ts';
import { checkKey, checkKeyPaths } from '../storage/check-keys.ts';
import { sizeOf } from '../storage/commands.ts';
import { itemKey } from '../storage/keys.ts';
import type { Table } from '../tables/definition.ts';
import { decodeItem } from '../values/item-codec.ts';
import type { Item } from '../values/value.ts';
import { Capacity } from './capacity.ts';
import { consistencyOf, usingTable } from './item-context.ts';
import type { ItemContext } from './item-context.ts';

export function getItem(context: ItemContext, request: Requests['GetItem']): Promise<object> {
  const { projection } = parseExpressions(request);
  return usingTable(context, request.TableName, async (table) => {
    const { record } = await table.space.read(checkedKey(table, request.Key, projection), consistencyOf(request));
    const capacity = new Capacity(request).read(table, sizeOf(record), request.ConsistentRead === true);
    return { Item: record && projected(record, projection), ...capacity.ofTable() };
  });
}

export function checkedKey({ definition }: Table, key: Item, projection: Projection | undefined): Uint8Array {
  checkKey(definition, key);
  checkKeyPaths(definition, projection);
  return itemKey(definition, key);
}

export function projected(record: Uint8Array, projection: Projection | undefined): Item {
  const item = decodeItem(record);
  return projection === undefined ? item : project(item, projection);
}
