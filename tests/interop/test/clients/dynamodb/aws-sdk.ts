import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, beforeAll, vi } from 'vitest';
import { credentials, type TableNodes } from './table-nodes.ts';

export type Item = Record<string, unknown>;

/** The fields of responses that the tests read. The SDK is installed outside the workspace, so its own types are out of reach. */
export interface Reply {
  readonly Item?: Item;
  readonly Items?: Item[];
  readonly Attributes?: Item;
  readonly Responses?: unknown;
  readonly TableNames?: string[];
  readonly Table?: { readonly TableArn: string };
  readonly Tags?: unknown;
  readonly UnprocessedItems?: object;
}

type Methods<Name extends string> = Record<Name, (input: object) => Promise<Reply>>;
type TableCall = `${'create' | 'describe' | 'update' | 'delete'}Table` | `${'update' | 'describe'}TimeToLive`;
type OtherCall = `${'tag' | 'untag' | 'listTagsOf'}Resource` | 'describeContinuousBackups' | 'listTables' | 'executeStatement';

export type Client = Methods<TableCall | OtherCall | `${'put' | 'get' | 'update'}Item`> & { destroy(): void };
export type Documents = Methods<
  'put' | 'get' | 'update' | 'delete' | 'query' | 'scan' | `${'batch' | 'transact'}${'Get' | 'Write'}`
>;

type Paginator = (settings: { client: Client | Documents; pageSize?: number }, input: object) => AsyncIterable<Reply>;
type Waiter = (settings: { client: Client; maxWaitTime: number; minDelay: number }, input: object) => Promise<{ state: string }>;

interface ClientPackage extends Record<`waitUntilTable${'' | 'Not'}Exists`, Waiter> {
  readonly DynamoDB: new (settings: object) => Client;
  readonly paginateListTables: Paginator;
}

interface DocumentPackage extends Record<'paginateQuery' | 'paginateScan', Paginator> {
  readonly DynamoDBDocument: { from(client: Client): Documents };
}

/** The AWS SDK for JavaScript. */
export interface Sdk {
  readonly load: NodeJS.Require;
  readonly clientPackage: ClientPackage;
  readonly documentPackage: DocumentPackage;
  /** A client and a document client of one node, with the SDK's defaults unless `settings` changes them. */
  readonly connect: (endpoint: string, settings?: object) => { client: Client; documents: Documents };
}

/** Loads the SDK from a folder of installed packages, for the tests of the current suite. */
export function useSdk(folder: string, nodes: TableNodes): Sdk {
  const load = createRequire(join(folder, 'package.json'));
  const clientPackage = load('@aws-sdk/client-dynamodb') as ClientPackage;
  const documentPackage = load('@aws-sdk/lib-dynamodb') as DocumentPackage;
  const clients: Client[] = [];
  beforeAll(() => {
    for (const [name, value] of Object.entries(nodes.environment())) vi.stubEnv(name, value);
  });
  afterAll(() => {
    for (const client of clients) client.destroy();
    vi.unstubAllEnvs();
  });
  const connect: Sdk['connect'] = (endpoint, settings) => {
    const client = new clientPackage.DynamoDB({ endpoint, region: 'us-east-1', credentials: { ...credentials }, ...settings });
    clients.push(client);
    return { client, documents: documentPackage.DynamoDBDocument.from(client) };
  };
  return { load, clientPackage, documentPackage, connect };
}

/** The items of all pages of a paginator. */
export async function itemsOf(pages: AsyncIterable<Reply>): Promise<Item[]> {
  const items: Item[] = [];
  for await (const page of pages) items.push(...(page.Items ?? []));
  return items;
}

/** The numbers from 0 up to `count`, which is left out. */
export function range(count: number): number[] {
  return Array.from({ length: count }, (_, position) => position);
}
