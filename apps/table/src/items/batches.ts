import { at, ConsensusError } from '@quorate/interface';
import { ApiError, invalid } from '../errors.ts';
import { parseExpressions } from '../expressions/parse-expressions.ts';
import type { Requests } from '../requests/check-request.ts';
import { checkKey } from '../storage/check-keys.ts';
import { sizeOf } from '../storage/commands.ts';
import { keyNames, pick } from '../storage/indexes.ts';
import type { Written } from '../storage/plans.ts';
import type { Item } from '../values/value.ts';
import { nextTurn } from '../waits.ts';
import { Capacity } from './capacity.ts';
import { collectionMetrics } from './collection-metrics.ts';
import { checkedKey, projected } from './get-item.ts';
import { consistencyOf } from './item-context.ts';
import type { ItemContext } from './item-context.ts';
import { changeOf, hasDuplicates, writeOf } from './prepare-write.ts';
import { wantedOf, writeOne } from './single-writes.ts';

const maxResponseBytes = 16 * 1024 * 1024;
const duplicates = 'Provided list of item keys contains duplicates';

export function batchGetItem(
  { catalog, host, maxBatchBytes = maxResponseBytes }: ItemContext,
  request: Requests['BatchGetItem'],
): Promise<object> {
  const parts = [...request.RequestItems].map(([name, fields]) => ({
    name,
    fields,
    projection: parseExpressions(fields).projection,
  }));
  return catalog.using([...request.RequestItems.keys()], async (tables) => {
    const reads = parts.flatMap((part, i) =>
      part.fields.Keys.map((given) => ({
        ...part,
        given,
        table: at(tables, i),
        key: checkedKey(at(tables, i), given, part.projection),
      })),
    );
    if (hasDuplicates(reads)) throw invalid(duplicates);
    const results = await sideBySide(reads.map(({ table, key, fields }) => table.space.read(key, consistencyOf(fields))));
    const capacity = new Capacity(request);
    const responses = new Map<string, Item[]>(parts.map(({ name }) => [name, []]));
    const unprocessed = new Map<string, { Keys: readonly Item[] }>();
    let bytes = 0;
    for (const [i, { name, fields, projection, given, table }] of reads.entries()) {
      const result = results[i];
      const size = sizeOf(result?.record);
      bytes += size;
      if (result === undefined || bytes > maxBatchBytes) {
        unprocessed.set(name, { ...fields, Keys: [...(unprocessed.get(name)?.Keys ?? []), given] });
        continue;
      }
      capacity.read(table, size, fields.ConsistentRead === true);
      if (result.record !== undefined) responses.get(name)?.push(projected(result.record, projection));
      if (size > 65_536) await nextTurn(host);
    }
    return { Responses: Object.fromEntries(responses), UnprocessedKeys: Object.fromEntries(unprocessed), ...capacity.ofTables() };
  });
}

export function batchWriteItem({ catalog, writer }: ItemContext, request: Requests['BatchWriteItem']): Promise<object> {
  const parts = [...request.RequestItems].flatMap(([name, list]) =>
    list.map((given) => {
      const { PutRequest: put, DeleteRequest: remove } = given;
      return {
        name,
        given,
        change: put === undefined ? changeOf('delete', remove.Key, {}) : changeOf('put', put.Item, {}),
      };
    }),
  );
  const names = parts.map(({ name }) => name);
  // The catalog repeats the call if a table was recreated. A second write could undo what another client has written since the first.
  const applied: (Written | undefined)[] = [];
  const unprocessed = (): object => {
    const left = Map.groupBy(
      parts.filter((_, i) => applied[i] === undefined),
      ({ name }) => name,
    );
    return Object.fromEntries([...left].map(([name, some]) => [name, some.map(({ given }) => given)]));
  };
  const batch = catalog.using(names, async (tables) => {
    const capacity = new Capacity(request);
    const writes = parts.map(({ change }, i) => {
      const table = at(tables, i);
      // Unlike PutItem, DynamoDB's batch does not say which key of an item is wrong.
      checkKey(table.definition, pick(change.item, keyNames(table.definition)));
      return writeOf(change, table, wantedOf({}, capacity));
    });
    if (hasDuplicates(writes)) throw invalid(duplicates);
    const metrics = request.ReturnItemCollectionMetrics === 'SIZE' ? await collectionMetrics(writes) : undefined;
    const results = await sideBySide(writes.map(async (write, i) => (applied[i] ??= await writeOne(writer, write))));
    for (const [i, written] of results.entries()) if (written !== undefined) capacity.write(at(tables, i), written);
    return { UnprocessedItems: unprocessed(), ItemCollectionMetrics: metrics, ...capacity.ofTables() };
  });
  return batch.catch((error: unknown) => {
    const isRefusal = error instanceof ApiError || (error instanceof ConsensusError && error.outcome === 'not-applied');
    // A refusal would say that nothing was written. The client gets it when it sends the rest again.
    if (isRefusal && applied.some((written) => written !== undefined)) return { UnprocessedItems: unprocessed() };
    throw error;
  });
}

const lasting = new Set(['E_NO_SPACE', 'E_TOO_LARGE', 'E_STATE_MACHINE', 'E_USAGE']);

/**
 * Waits for all calls. One that has certainly changed nothing, and may succeed later, gives undefined. Any other failure fails the batch, and so
 * does the failure of all calls, which tells the client why.
 */
async function sideBySide<Result>(calls: readonly Promise<Result>[]): Promise<(Result | undefined)[]> {
  const settled = await Promise.allSettled(calls);
  const errors = settled.flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : []));
  const isUnprocessed = (error: unknown): boolean =>
    error instanceof ConsensusError && error.outcome === 'not-applied' && !lasting.has(error.code);
  const fatal = errors.filter((error) => !isUnprocessed(error));
  const unknown = fatal.filter((error) => error instanceof ConsensusError && error.outcome === 'unknown');
  if (fatal.length > 0 || errors.length === calls.length) throw [...unknown, ...fatal, ...errors][0];
  return settled.map((one) => (one.status === 'fulfilled' ? one.value : undefined));
}
