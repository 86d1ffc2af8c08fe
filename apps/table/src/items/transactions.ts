import { createHash } from 'node:crypto';
import { at } from '@quorate/interface';
import { ApiError, invalid } from '../errors.ts';
import { parseExpressions } from '../expressions/parse-expressions.ts';
import type { Requests } from '../requests/check-request.ts';
import type { Change, Rejection } from '../storage/change.ts';
import { sizeOf } from '../storage/commands.ts';
import { checkTransactionSize } from '../storage/plans.ts';
import { itemSize } from '../values/size.ts';
import { Capacity } from './capacity.ts';
import { collectionMetrics } from './collection-metrics.ts';
import { checkedKey, projected } from './get-item.ts';
import type { ItemContext } from './item-context.ts';
import { changeOf, hasDuplicates, writeOf } from './prepare-write.ts';
import { conditionFailed, conflictText, isConflict, wantedOf } from './single-writes.ts';

type Action = Requests['TransactWriteItems']['TransactItems'][number];
type ActionFields = NonNullable<Action[keyof Action]>;

const duplicates = 'Transaction request cannot include multiple operations on one item';

export function transactWriteItems({ catalog, writer }: ItemContext, request: Requests['TransactWriteItems']): Promise<object> {
  const actions = request.TransactItems.map(actionOf);
  let bytes = 0;
  for (const { change, fields } of actions) bytes += itemSize(change.item) + itemSize(fields.ExpressionAttributeValues ?? {});
  checkTransactionSize(bytes);
  const text = request.ClientRequestToken;
  const token = text === undefined ? undefined : { text, hash: hashOf(request.TransactItems) };
  const names = actions.map(({ fields }) => fields.TableName);
  return catalog.using(names, async (tables) => {
    const capacity = new Capacity(request, 'Write');
    const writes = checkEach(actions, ({ change, fields }, i) => writeOf(change, at(tables, i), wantedOf(fields, capacity)));
    if (hasDuplicates(writes)) throw invalid(duplicates);
    const metrics = request.ReturnItemCollectionMetrics === 'SIZE' ? await collectionMetrics(writes) : undefined;
    const outcome = await writer.write(writes, token).catch(conflictAsCancellation(writes.length));
    if (outcome.is === 'rejected') throw canceled(outcome.rejections.map(reasonOf));
    if (outcome.is === 'other-request')
      throw new ApiError('IdempotentParameterMismatchException', 'The request token was already used with different parameters');
    if (outcome.is === 'written') {
      for (const [i, written] of outcome.results.entries()) capacity.write(at(tables, i), written);
      return { ItemCollectionMetrics: metrics, ...capacity.ofTables() };
    }
    // DynamoDB charges a repetition as a read.
    const reads = new Capacity(request, 'Read');
    for (const { table, item } of writes) reads.read(table, itemSize(item), true);
    return { ...reads.ofTables() };
  });
}

export function transactGetItems({ catalog, node }: ItemContext, request: Requests['TransactGetItems']): Promise<object> {
  const gets = request.TransactItems.map(({ Get }) => ({ fields: Get, projection: parseExpressions(Get).projection }));
  const names = gets.map(({ fields }) => fields.TableName);
  return catalog.using(names, async (tables) => {
    const reads = checkEach(gets, ({ fields, projection }, i) => ({
      table: at(tables, i),
      key: checkedKey(at(tables, i), fields.Key, projection),
    }));
    if (hasDuplicates(reads)) throw invalid(duplicates);
    const keys = reads.map(({ table, key }) => table.space.key(key));
    const found = await node.readTogether(keys).catch(conflictAsCancellation(keys.length));
    checkTransactionSize(found.reduce((sum, { record }) => sum + sizeOf(record), 0));
    const capacity = new Capacity(request, 'Read');
    for (const [i, { record }] of found.entries()) capacity.read(at(tables, i), sizeOf(record), true);
    const Responses = found.map(({ record }, i) => ({ Item: record && projected(record, at(gets, i).projection) }));
    return { Responses, ...capacity.ofTables() };
  });
}

/** Checks each action against its table. In DynamoDB, a key that does not fit the schema cancels the transaction; an empty one does not. */
function checkEach<Given, Checked>(actions: readonly Given[], check: (action: Given, i: number) => Checked): Checked[] {
  const checked: Checked[] = [];
  const rejections = actions.map((action, i): Rejection | undefined => {
    try {
      checked.push(check(action, i));
      return undefined;
    } catch (error) {
      if (!(error instanceof ApiError) || (error.subject !== 'key-schema' && error.subject !== 'index-key-type')) throw error;
      return { code: 'ValidationError', message: error.message };
    }
  });
  if (checked.length < actions.length) throw canceled(rejections.map(reasonOf));
  return checked;
}

function actionOf({ Put, Update, Delete, ConditionCheck }: Action): { change: Change; fields: ActionFields } {
  if (Put !== undefined) return { change: changeOf('put', Put.Item, Put), fields: Put };
  if (Update !== undefined) return { change: changeOf('update', Update.Key, Update), fields: Update };
  const fields = Delete ?? ConditionCheck;
  return { change: changeOf(Delete === undefined ? 'check' : 'delete', fields.Key, fields), fields };
}

/** Hashes the actions with their fields sorted, because a client may serialise a repetition in another order. The hash is stored. */
function hashOf(actions: readonly Action[]): Uint8Array {
  const sorted = (_name: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  return createHash('sha256').update(JSON.stringify(actions, sorted)).digest().subarray(0, 16);
}

interface CancellationReason {
  readonly Code: string;
  readonly Message?: string;
  readonly Item?: object | undefined;
}

function reasonOf(rejection: Rejection | undefined): CancellationReason {
  if (rejection === undefined) return { Code: 'None' };
  return rejection.code === 'ValidationError'
    ? { Code: rejection.code, Message: rejection.message }
    : { Code: rejection.code, Message: conditionFailed, Item: rejection.item };
}

function canceled(reasons: readonly CancellationReason[]): ApiError {
  const codes = reasons.map(({ Code }) => Code).join(', ');
  const message = `Transaction cancelled, please refer cancellation reasons for specific reasons [${codes}]`;
  // The model of this one error spells the field with a capital letter.
  return new ApiError('TransactionCanceledException', message, { Message: message, CancellationReasons: reasons });
}

/** A transaction does not learn which of its items was contended, so all get the reason. */
function conflictAsCancellation(count: number): (error: unknown) => never {
  return (error) => {
    if (!isConflict(error)) throw error;
    throw canceled(Array.from({ length: count }, () => ({ Code: 'TransactionConflict', Message: conflictText })));
  };
}
