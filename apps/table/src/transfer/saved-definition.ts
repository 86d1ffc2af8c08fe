import { readJsonFile } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import { ApiError } from '../errors.ts';
import { checkRequest } from '../requests/check-request.ts';
import type { Requests } from '../requests/check-request.ts';
import { RefusedCall } from './table-client.ts';
import type { TableClient } from './table-client.ts';

/** The fields of DynamoDB's `TableDescription` that are not also those of `CreateTable`. */
interface Description extends Partial<Requests['CreateTable']> {
  readonly TableId?: string;
  readonly TableArn?: string;
  readonly TableClassSummary?: { readonly TableClass?: string };
}

/** The responses to `DescribeTable`, `DescribeTimeToLive` and `ListTagsOfResource` in one object. So the output of the first alone will do. */
export interface SavedDefinition {
  readonly Table: Description;
  readonly TimeToLiveDescription?: { readonly TimeToLiveStatus?: string; readonly AttributeName?: string };
  readonly Tags?: unknown;
  /** True if the export's lines have marks, so that even an empty table has a line. */
  readonly ExportHasMarks?: boolean;
}

/** Resolves with undefined if the table does not exist. */
export async function fetchDefinition(client: TableClient, TableName: string): Promise<SavedDefinition | undefined> {
  try {
    const { Table } = await client.call<SavedDefinition>('DescribeTable', { TableName });
    const expiry = await client.call<object>('DescribeTimeToLive', { TableName });
    return { Table, ...expiry, ...(await client.call<object>('ListTagsOfResource', { ResourceArn: Table.TableArn })) };
  } catch (error) {
    if (error instanceof RefusedCall && error.type === 'ResourceNotFoundException') return undefined;
    throw error;
  }
}

export function readDefinition(path: string): SavedDefinition {
  const file = readJsonFile(path);
  if ('problem' in file)
    throw new CommandError(file.exit === 74 ? 'E_BACKUP_FILE' : 'E_FORMAT', `${path} ${file.problem}.`, file.exit);
  const saved = file.value as SavedDefinition | null;
  if (Array.isArray(saved?.Table?.KeySchema)) return saved;
  throw new CommandError(
    'E_FORMAT',
    `${path} has no Table with a KeySchema. Use a file that export or "aws dynamodb describe-table" wrote.`,
    65,
  );
}

/** Returns the request that creates such a table. Streams, encryption and other settings that this service lacks are left out. */
export function createRequestOf({ Table, Tags }: SavedDefinition, TableName: string): Requests['CreateTable'] {
  // A table on demand is described with a throughput of 0, which `CreateTable` does not take.
  const isProvisioned = (Table.ProvisionedThroughput?.ReadCapacityUnits ?? 0) > 0;
  const listed = (Array.isArray(Table.GlobalSecondaryIndexes) ? Table.GlobalSecondaryIndexes : []) as readonly {
    readonly IndexStatus?: string;
  }[];
  const globalIndexes = listed.filter((index) => index?.IndexStatus !== 'DELETING');
  const billed = (part: object): object => (isProvisioned ? part : { ...part, ProvisionedThroughput: null });
  const { AttributeDefinitions, KeySchema, LocalSecondaryIndexes, ProvisionedThroughput, DeletionProtectionEnabled } = Table;
  try {
    return checkRequest('CreateTable', {
      ...billed({
        TableName,
        AttributeDefinitions,
        KeySchema,
        LocalSecondaryIndexes,
        ProvisionedThroughput,
        DeletionProtectionEnabled,
      }),
      GlobalSecondaryIndexes: globalIndexes.length === 0 ? undefined : globalIndexes.map(billed),
      BillingMode: isProvisioned ? 'PROVISIONED' : 'PAY_PER_REQUEST',
      TableClass: Table.TableClassSummary?.TableClass,
      Tags,
    });
  } catch (error) {
    throw error instanceof ApiError
      ? new CommandError('E_FORMAT', `the table's definition is invalid: ${error.message}`, 65)
      : error;
  }
}

export function expiryAttributeOf({ TimeToLiveDescription: expiry }: SavedDefinition): string | undefined {
  return expiry?.TimeToLiveStatus?.startsWith('ENABL') === true ? expiry.AttributeName : undefined;
}

export async function createTable(client: TableClient, saved: SavedDefinition, TableName: string): Promise<void> {
  // The client repeats a call whose answer was lost, and then finds its own work done.
  await client.call('CreateTable', createRequestOf(saved, TableName)).catch((error: unknown) => {
    if (!(error instanceof RefusedCall && error.type === 'ResourceInUseException')) throw error;
  });
  const AttributeName = expiryAttributeOf(saved);
  if (AttributeName === undefined) return;
  const request = { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName } };
  await client.call('UpdateTimeToLive', request).catch(async (error: unknown) => {
    const found = error instanceof RefusedCall ? await fetchDefinition(client, TableName) : undefined;
    if (found === undefined || expiryAttributeOf(found) !== AttributeName) throw error;
  });
}
