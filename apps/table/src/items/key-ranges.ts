import { invalid, invalidParameter } from '../errors.ts';
import type { KeyCondition } from '../expressions/syntax.ts';
import { compareBytes, concat } from '../storage/bytes.ts';
import { checkKeyValue, checkKeyValues, hasExactly } from '../storage/check-keys.ts';
import { collectionPrefix, entryKey, itemKey, prefixRange, sectionOf } from '../storage/keys.ts';
import type { KeyRange } from '../storage/keys.ts';
import type { IndexDefinition, TableDefinition } from '../tables/definition.ts';
import { encodeKeyPrefix, encodeKeyValue } from '../values/key-encoding.ts';
import { typeOf } from '../values/value.ts';
import type { Item, Value } from '../values/value.ts';

type Term = KeyCondition[number];

/** Returns the keys that a query selects, and all those of its partition key. */
export function queryRange(
  table: TableDefinition,
  index: IndexDefinition | undefined,
  condition: KeyCondition,
): { range: KeyRange; collection: KeyRange } {
  const { keys } = index ?? table;
  if (condition.length > keys.length) throw invalid('Query key condition not supported');
  const [partition, sort] = keys.slice(0, condition.length).map(({ name, type }, position) => {
    const term = condition.find((one) => one.name === name);
    if (term === undefined) throw invalid(`Query condition missed key schema element: ${name}`);
    if (term.values.some((value) => typeOf(value) !== type))
      throw invalidParameter('Condition parameter type does not match schema type');
    if (position === 0 && term.operator !== '=') throw invalid('Query key condition not supported');
    for (const value of term.values) checkKeyValue(name, value, position);
    return term;
  });
  const collection = prefixRange(collectionPrefix(sectionOf(table, index), partition?.values[0] as Value));
  return { range: sort === undefined ? collection : sortRange(collection, sort), collection };
}

/** The entries of an index continue after their sort key, so a value stands for all keys that begin with it. */
function sortRange({ start, end }: KeyRange, { operator, values }: Term): KeyRange {
  const encode = operator === 'begins_with' ? encodeKeyPrefix : encodeKeyValue;
  const [first, last = first] = values.map((value) => prefixRange(concat(start, encode(value)))) as [KeyRange, KeyRange?];
  if (operator === '<') return { start, end: first.start };
  if (operator === '<=') return { start, end: first.end };
  if (operator === '>') return { start: first.end, end };
  if (operator === '>=') return { start: first.start, end };
  return { start: first.start, end: last.end };
}

/** Checks an `ExclusiveStartKey`, and returns the key that it stands for. */
export function startingKey(table: TableDefinition, index: IndexDefinition | undefined, key: Item): Uint8Array {
  if (!hasExactly(key, [...table.keys, ...(index?.keys ?? [])]))
    throw invalid('The provided starting key is invalid: The provided key element does not match the schema');
  checkKeyValues(table.keys, key);
  if (index === undefined) return itemKey(table, key);
  checkKeyValues(index.keys, key);
  return entryKey(table, index, key) as Uint8Array;
}

export function isWithin({ start, end }: KeyRange, key: Uint8Array): boolean {
  return compareBytes(start, key) <= 0 && compareBytes(key, end) < 0;
}
