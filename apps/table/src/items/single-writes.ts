import { at, ConsensusError } from '@quorate/interface';
import { ApiError, invalid } from '../errors.ts';
import { wrongType } from '../expressions/apply-update.ts';
import { project } from '../expressions/project.ts';
import { updatedPaths } from '../expressions/syntax.ts';
import type { Requests } from '../requests/check-request.ts';
import type { Change, Rejection } from '../storage/change.ts';
import { Wanted } from '../storage/commands.ts';
import type { Write, Written } from '../storage/plans.ts';
import type { Writer } from '../storage/writer.ts';
import { decodeItem } from '../values/item-codec.ts';
import type { Item } from '../values/value.ts';
import { Capacity } from './capacity.ts';
import { collectionMetrics } from './collection-metrics.ts';
import { usingTable } from './item-context.ts';
import type { ItemContext } from './item-context.ts';
import { changeOf, writeOf } from './prepare-write.ts';

type Request = Requests['PutItem' | 'UpdateItem' | 'DeleteItem'];

export const conditionFailed = 'The conditional request failed';
export const conflictText = 'Transaction is ongoing for the item';

const wantedBy = {
  NONE: 0,
  ALL_OLD: Wanted.oldItem,
  UPDATED_OLD: Wanted.oldItem,
  ALL_NEW: Wanted.newItem,
  UPDATED_NEW: Wanted.newItem,
};

export function putItem(context: ItemContext, request: Requests['PutItem']): Promise<object> {
  return writeItem(context, 'put', request.Item, request);
}

export function updateItem(context: ItemContext, request: Requests['UpdateItem']): Promise<object> {
  return writeItem(context, 'update', request.Key, request);
}

export function deleteItem(context: ItemContext, request: Requests['DeleteItem']): Promise<object> {
  return writeItem(context, 'delete', request.Key, request);
}

function writeItem(context: ItemContext, action: Change['action'], item: Item, request: Request): Promise<object> {
  const { ReturnValues = 'NONE' } = request;
  if (action !== 'update' && ReturnValues !== 'NONE' && ReturnValues !== 'ALL_OLD')
    throw invalid('ReturnValues can only be ALL_OLD or NONE');
  const change = changeOf(action, item, request);
  return usingTable(context, request.TableName, async (table) => {
    const capacity = new Capacity(request);
    const write = writeOf(change, table, wantedBy[ReturnValues] | wantedOf(request, capacity));
    const metrics = request.ReturnItemCollectionMetrics === 'SIZE' ? await collectionMetrics([write]) : undefined;
    const written = await writeOne(context.writer, write).catch((error: unknown) => rethrow(error, request));
    return {
      Attributes: returned(ReturnValues, change, written),
      ItemCollectionMetrics: metrics?.[table.name]?.[0],
      ...capacity.write(table, written).ofTable(),
    };
  });
}

/** Returns the bits of `Wanted` that every kind of write can ask for. */
export function wantedOf(
  request: { readonly ReturnValuesOnConditionCheckFailure?: string | undefined },
  capacity: Capacity,
): number {
  return (
    (capacity.isWanted ? Wanted.sizes : 0) | (request.ReturnValuesOnConditionCheckFailure === 'ALL_OLD' ? Wanted.rejectedItem : 0)
  );
}

export async function writeOne(writer: Pick<Writer, 'write'>, write: Write): Promise<Written> {
  const outcome = await writer.write([write]);
  if (outcome.is === 'written') return at(outcome.results, 0);
  const rejection = (outcome as { rejections: readonly Rejection[] }).rejections[0] as Rejection;
  throw rejection.code === 'ValidationError'
    ? invalid(rejection.message)
    : new ApiError('ConditionalCheckFailedException', conditionFailed, { Item: rejection.item });
}

export function isConflict(error: unknown): boolean {
  return error instanceof ConsensusError && error.code === 'E_CONFLICT';
}

function rethrow(error: unknown, request: Request): never {
  if ('AttributeUpdates' in request && error instanceof ApiError && error.message === wrongType)
    throw invalid('Type mismatch for attribute to update');
  throw isConflict(error) ? new ApiError('TransactionConflictException', conflictText) : error;
}

function returned(values: keyof typeof wantedBy, { update }: Change, { oldRecord, newRecord }: Written): Item | undefined {
  const record = wantedBy[values] === Wanted.oldItem ? oldRecord : newRecord;
  if (values === 'NONE' || record === undefined) return undefined;
  if (values.startsWith('ALL')) return decodeItem(record);
  const changed = project(decodeItem(record), update === undefined ? [] : updatedPaths(update));
  return Object.keys(changed).length === 0 ? undefined : changed;
}
