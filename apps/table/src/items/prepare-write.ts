import { invalid, invalidParameter } from '../errors.ts';
import { parseExpressions } from '../expressions/parse-expressions.ts';
import type { ExpressionFields } from '../expressions/parse-expressions.ts';
import { pathsOfUpdate, updatedPaths } from '../expressions/syntax.ts';
import { mapKey } from '../storage/bytes.ts';
import type { Change } from '../storage/change.ts';
import { checkItemKeys, checkKey, checkKeyPaths } from '../storage/check-keys.ts';
import { itemKey } from '../storage/keys.ts';
import type { Write } from '../storage/plans.ts';
import type { Table } from '../tables/definition.ts';
import { itemSize, maxItemBytes } from '../values/size.ts';
import type { Item } from '../values/value.ts';

const operations = { put: 'PutItem', update: 'UpdateItem', delete: 'DeleteItem', check: 'ConditionCheck' };

/** Makes the checks of a write that need no table. `item` is the item of a put, and otherwise the key. */
export function changeOf(action: Change['action'], item: Item, fields: ExpressionFields): Change {
  if (action === 'put' && itemSize(item) > maxItemBytes) throw invalid('Item size has exceeded the maximum allowed size');
  const { condition, update } = parseExpressions(fields, operations[action]);
  return { action, item, condition, update };
}

/** Checks a change against its table. */
export function writeOf({ action, item, condition, update }: Change, table: Table, wanted: number): Write {
  const { definition } = table;
  if (action === 'put') checkItemKeys(definition, item);
  else checkKey(definition, item);
  for (const [name] of update === undefined ? [] : updatedPaths(update))
    if (definition.keys.some((key) => key.name === name))
      throw invalidParameter(`Cannot update attribute ${name}. This attribute is part of the key`);
  checkKeyPaths(definition, update && pathsOfUpdate(update));
  return { action, item, condition, update, table, key: itemKey(definition, item), wanted };
}

export function hasDuplicates(items: readonly { readonly table: Table; readonly key: Uint8Array }[]): boolean {
  return new Set(items.map(({ table, key }) => `${table.name}/${mapKey(key)}`)).size < items.length;
}
