import type { Host } from '@quorate/interface';
import type { CallContext } from '../context.ts';
import { ApiError, invalid } from '../errors.ts';
import { checkSupport } from '../indexing/check-support.ts';
import type { Indexer } from '../indexing/indexer.ts';
import { nameInArn } from '../requests/names.ts';
import type { TableRequests, TableSettings } from '../requests/table-requests.ts';
import { isMissingTable } from '../storage/catalog.ts';
import { billingOf, checkBillingUpdate, withBilling } from './billing.ts';
import type { TableDefinition } from './definition.ts';
import { describeTable, measure, noItems } from './describe-table.ts';
import { indexChangeOf, isChanging, withIndexAdded, withIndexRemoved } from './index-changes.ts';
import { schemaOf } from './schema.ts';
import { changeTable, createTableSpace, dropTable } from './table-spaces.ts';
import { withTags } from './tags.ts';

/** What the calls for tables work with. */
export interface TableContext extends CallContext {
  readonly indexer: Indexer;
}

type Call<Request> = (context: TableContext, request: Request) => Promise<object>;

/** Gives a call the error that DynamoDB has for it if the table does not exist. */
function ifMissing<Request>(missing: (request: Request) => ApiError, call: Call<Request>): Call<Request> {
  return (context, request) =>
    call(context, request).catch((error: unknown) => {
      throw isMissingTable(error) ? missing(request) : error;
    });
}

function noTable({ TableName }: { TableName: string }): ApiError {
  return new ApiError('ResourceNotFoundException', `Requested resource not found: Table: ${TableName} not found`);
}

function noResource({ ResourceArn }: { ResourceArn: string }): ApiError {
  return new ApiError('ResourceNotFoundException', `Requested resource not found: ResourceArn: ${ResourceArn} not found`);
}

function randomUuid(host: Host): string {
  const digit = (from: number, count: number): string => (from + Math.floor(host.random() * count)).toString(16);
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replaceAll(/[xy]/g, (kind) => (kind === 'x' ? digit(0, 16) : digit(8, 4)));
}

function withOptions(definition: TableDefinition, request: TableSettings): TableDefinition {
  const { DeletionProtectionEnabled: isProtected = definition.isProtected, TableClass: tableClass } = request;
  return { ...definition, isProtected, ...(tableClass !== undefined && { tableClass }) };
}

function withExpiry(
  { expiryAttribute: current, ...rest }: TableDefinition,
  { Enabled, AttributeName }: TableRequests['UpdateTimeToLive']['TimeToLiveSpecification'],
): TableDefinition {
  if (current !== undefined && current !== AttributeName)
    throw invalid(`TimeToLive is active on a different AttributeName: current AttributeName is ${current}`);
  if (Enabled === (current !== undefined)) throw invalid(`TimeToLive is already ${Enabled ? 'enabled' : 'disabled'}`);
  return Enabled ? { ...rest, expiryAttribute: AttributeName } : rest;
}

function statusOf(definition: TableDefinition): 'ACTIVE' | 'UPDATING' {
  return isChanging(definition) ? 'UPDATING' : 'ACTIVE';
}

async function updateTable(context: TableContext, request: TableRequests['UpdateTable']): Promise<object> {
  const updates = checkBillingUpdate(request);
  const { added, removed } = indexChangeOf(request);
  // A new billing mode needs no throughput for the index that goes, and holds for the one that comes.
  const change = (current: TableDefinition): TableDefinition => {
    const rest = removed === undefined ? current : withIndexRemoved(current, removed);
    const billed = withOptions(withBilling(rest, request, updates), request);
    return added === undefined ? billed : withIndexAdded(billed, added, request.AttributeDefinitions);
  };
  const checked = (added ?? removed) === undefined ? undefined : await context.catalog.open(request.TableName, 'linearizable');
  if (checked !== undefined) {
    // An invalid request gets its own error, whatever the nodes support.
    change(checked.definition);
    await checkSupport(context, checked);
  }
  const table = await changeTable(context, request.TableName, (current) => {
    if (checked !== undefined && current.id !== checked.definition.id) throw noTable(request);
    return change(current);
  });
  if (checked !== undefined) context.indexer.begin(table);
  return { TableDescription: describeTable(table.name, table.definition, statusOf(table.definition), await measure(table)) };
}

/** The operations on tables. All of them need a quorum of the directory, so each sees every change that was answered before it. */
export const tableCalls: { readonly [Op in keyof TableRequests]: Call<TableRequests[Op]> } = {
  async CreateTable(context, request) {
    const identity = { format: 1, id: randomUuid(context.host), createdMs: Math.round(context.host.wallMs()) } as const;
    const parts = { ...billingOf(request), ...schemaOf(request), tags: withTags([], request.Tags ?? []) };
    const definition = withOptions({ ...identity, ...parts, isProtected: false }, request);
    await createTableSpace(context, request.TableName, definition);
    return { TableDescription: describeTable(request.TableName, definition, 'ACTIVE', noItems) };
  },

  DescribeTable: ifMissing(noTable, async ({ catalog }, { TableName }) => {
    const table = await catalog.open(TableName, 'linearizable');
    return { Table: describeTable(TableName, table.definition, statusOf(table.definition), await measure(table)) };
  }),

  async ListTables({ node, catalog }, { Limit = 100, ExclusiveStartTableName = '' }) {
    const spaces = await node.listSpaces({ timeoutMs: catalog.callTimeoutMs });
    const names = spaces.filter(({ name, isDropping }) => !isDropping && name > ExclusiveStartTableName).map(({ name }) => name);
    return { TableNames: names.slice(0, Limit), ...(names.length > Limit && { LastEvaluatedTableName: names[Limit - 1] }) };
  },

  UpdateTable: ifMissing(noTable, updateTable),

  DeleteTable: ifMissing(noTable, async (context, { TableName }) => {
    const definition = await dropTable(context, TableName);
    return { TableDescription: describeTable(TableName, definition, 'DELETING', noItems) };
  }),

  UpdateTimeToLive: ifMissing<TableRequests['UpdateTimeToLive']>(
    noTable,
    async (context, { TableName, TimeToLiveSpecification }) => {
      await changeTable(context, TableName, (current) => withExpiry(current, TimeToLiveSpecification));
      return { TimeToLiveSpecification };
    },
  ),

  DescribeTimeToLive: ifMissing(noTable, async ({ catalog }, { TableName }) => {
    const { expiryAttribute: AttributeName } = (await catalog.open(TableName, 'linearizable')).definition;
    return { TimeToLiveDescription: { TimeToLiveStatus: AttributeName === undefined ? 'DISABLED' : 'ENABLED', AttributeName } };
  }),

  DescribeContinuousBackups: ifMissing(
    ({ TableName }) => new ApiError('TableNotFoundException', `Table not found: ${TableName}`),
    async ({ catalog }, { TableName }) => {
      await catalog.open(TableName, 'linearizable');
      const PointInTimeRecoveryDescription = { PointInTimeRecoveryStatus: 'DISABLED' };
      return { ContinuousBackupsDescription: { ContinuousBackupsStatus: 'DISABLED', PointInTimeRecoveryDescription } };
    },
  ),

  TagResource: ifMissing<TableRequests['TagResource']>(noResource, async (context, { ResourceArn, Tags }) => {
    if (Tags.length === 0) throw invalid('Atleast one Tag needs to be provided as Input.');
    await changeTable(context, nameInArn(ResourceArn), (current) => ({ ...current, tags: withTags(current.tags, Tags) }));
    return {};
  }),

  UntagResource: ifMissing<TableRequests['UntagResource']>(noResource, async (context, { ResourceArn, TagKeys }) => {
    if (TagKeys.length === 0) throw invalid('Atleast one Tag Key needs to be provided as Input.');
    const removed = new Set(TagKeys);
    await changeTable(context, nameInArn(ResourceArn), (current) => ({
      ...current,
      tags: current.tags.filter(([key]) => !removed.has(key)),
    }));
    return {};
  }),

  ListTagsOfResource: ifMissing(noResource, async ({ catalog }, { ResourceArn }) => {
    const { tags } = (await catalog.open(nameInArn(ResourceArn), 'linearizable')).definition;
    return { Tags: tags.map(([Key, Value]) => ({ Key, Value })) };
  }),
};
