import { about, invalid, invalidParameter } from '../errors.ts';
import type { Path } from '../expressions/syntax.ts';
import type { KeyAttribute, KeySchema, TableDefinition } from '../tables/definition.ts';
import { valueSize } from '../values/size.ts';
import { typeOf } from '../values/value.ts';
import type { Item, Value } from '../values/value.ts';

const maxKeyBytes = [2048, 1024] as const;
const notValid = 'One or more parameter values are not valid.';
export const keyMismatch = 'The provided key element does not match the schema';
const isNested = (path: Path): boolean => path.length > 1;

/** True if the item has exactly these attributes, with their types. */
export function hasExactly(key: Item, attributes: readonly KeyAttribute[]): boolean {
  return (
    Object.keys(key).length === new Set(attributes.map(({ name }) => name)).size &&
    attributes.every(({ name, type }) => key[name] !== undefined && typeOf(key[name]) === type)
  );
}

/** Checks the `Key` of a request against the table's schema. */
export function checkKey({ keys }: TableDefinition, key: Item): void {
  if (!hasExactly(key, keys)) throw about('key-schema', invalid(keyMismatch));
  checkKeyValues(keys, key);
}

/** Checks the attributes that are keys of the table or its indexes, in an item that is about to be stored. */
export function checkItemKeys(table: TableDefinition, item: Item): void {
  for (const { name, type } of table.keys) {
    const value = item[name];
    if (value === undefined) throw about('key-schema', invalidParameter(`Missing the key ${name} in the item`));
    if (typeOf(value) !== type)
      throw about('key-schema', invalidParameter(`Type mismatch for key ${name} expected: ${type} actual: ${typeOf(value)}`));
  }
  checkKeyValues(table.keys, item);
  checkIndexKeys(table, item);
}

/** True if a value can be the partition key (`position` 0) or the sort key (1). */
export function fitsKey({ type }: KeyAttribute, value: Value, position: number): boolean {
  const size = typeOf(value) === type ? valueSize(value) : 0;
  return size > 0 && size <= (maxKeyBytes[position] as number);
}

/** A value that the item shares with `old` passes, so that an item which is older than an index, and does not fit it, can be updated. */
export function checkIndexKeys({ indexes }: TableDefinition, item: Item, old?: Item): void {
  for (const index of indexes)
    for (const [position, { name, type }] of index.keys.entries()) {
      const value = item[name];
      if (value === undefined || value === old?.[name]) continue;
      const actual = typeOf(value);
      if (actual !== type)
        throw about(
          'index-key-type',
          invalidParameter(`Type mismatch for Index Key ${name} Expected: ${type} Actual: ${actual} IndexName: ${index.name}`),
        );
      const size = valueSize(value);
      if (size === 0)
        throw about(
          'index-key',
          invalid(
            `${notValid} A value specified for a secondary index key is not supported. ${emptyKey(value)} IndexName: ${index.name}, IndexKey: ${name}`,
          ),
        );
      const limit = maxKeyBytes[position] as number;
      if (size > limit)
        throw about(
          'index-key',
          invalidParameter(
            `Size limit exceeded for Index Key ${name} Actual Size: ${size} bytes Max Size: ${limit} bytes IndexName: ${index.name}`,
          ),
        );
    }
}

/** Refuses a path that leads into a key of the table or of an index. DynamoDB checks projections, filters and updates. */
export function checkKeyPaths({ keys, indexes }: TableDefinition, paths: readonly Path[] | undefined): void {
  if (paths?.some(isNested) !== true) return;
  const nested = new Set(paths.filter(isNested).map(([name]) => name));
  const key = [...keys, ...indexes.flatMap((index) => index.keys)].find(({ name }) => nested.has(name));
  if (key === undefined) return;
  const kind = keys.includes(key) ? 'Key' : 'IndexKey';
  throw invalid(
    `Key attributes must be scalars; list random access '[]' and map lookup '.' are not allowed: ${kind}: ${key.name}`,
  );
}

export function checkKeyValues(keys: KeySchema, item: Item): void {
  for (const [position, { name }] of keys.entries()) checkKeyValue(name, item[name] as Value, position);
}

/** `position` is 0 for a partition key and 1 for a sort key. */
export function checkKeyValue(name: string, value: Value, position: number): void {
  const size = valueSize(value);
  if (size === 0) throw invalid(`${notValid} ${emptyKey(value)} Key: ${name}`);
  if (size <= (maxKeyBytes[position] as number)) return;
  // DynamoDB's message lacks the space before 2048.
  throw invalidParameter(
    position === 0
      ? 'Size of hashkey has exceeded the maximum size limit of2048 bytes'
      : 'Aggregated size of all range keys has exceeded the size limit of 1024 bytes',
  );
}

function emptyKey(value: Value): string {
  return `The AttributeValue for a key attribute cannot contain an empty ${'S' in value ? 'string' : 'binary'} value.`;
}
