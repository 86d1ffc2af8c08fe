import { ConsensusError } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import type { Shards } from '@quorate/shards/internal';
import type { TableNode } from './context.ts';
import { ApiError, invalid } from './errors.ts';
import { Expiry } from './expiry.ts';
import { Indexer } from './indexing/indexer.ts';
import { batchGetItem, batchWriteItem } from './items/batches.ts';
import { getItem } from './items/get-item.ts';
import type { ItemContext } from './items/item-context.ts';
import { query, scan } from './items/query-and-scan.ts';
import { deleteItem, putItem, updateItem } from './items/single-writes.ts';
import { transactGetItems, transactWriteItems } from './items/transactions.ts';
import { checkRequest, isOperation } from './requests/check-request.ts';
import type { Operation, Requests } from './requests/check-request.ts';
import { Catalog } from './storage/catalog.ts';
import { Writer } from './storage/writer.ts';
import { tableCalls } from './tables/table-calls.ts';
import type { TableContext } from './tables/table-calls.ts';
import { Diverted, WriteForwarding } from './write-forwarding.ts';

export interface TableApiOptions {
  readonly node: TableNode;
  /** The parts behind `node`. */
  readonly shards: Shards;
  readonly host: Host;
  /** Receives errors that are defects of the service. */
  readonly onError: (error: unknown) => void;
  /** The size of the items that one `BatchGetItem` returns. Default: 16 MiB. */
  readonly maxBatchBytes?: number;
}

/** DynamoDB's API on one node, without HTTP. */
export interface TableApi {
  /** Runs an operation such as `PutItem` on the parsed body of a request. Rejects only with an `ApiError`. */
  call(operation: string, json: unknown): Promise<object>;
  readonly catalog: Catalog;
  /** The number of items that this node has deleted because they expired. */
  readonly expiredItems: number;
  /** Ends the background work. */
  stop(): Promise<void>;
}

type Context = ItemContext & TableContext;

const calls: { readonly [Op in Operation]: (context: Context, request: Requests[Op]) => Promise<object> } = {
  ...tableCalls,
  GetItem: getItem,
  PutItem: putItem,
  UpdateItem: updateItem,
  DeleteItem: deleteItem,
  Query: query,
  Scan: scan,
  BatchGetItem: batchGetItem,
  BatchWriteItem: batchWriteItem,
  TransactGetItems: transactGetItems,
  TransactWriteItems: transactWriteItems,
};

function run(context: Context, operation: Operation, json: unknown): Promise<object> {
  const serve = <Op extends Operation>(name: Op, request: Requests[Op]): Promise<object> => calls[name](context, request);
  return serve(operation, checkRequest(operation, json));
}

/** Each of these is one atomic write, so it has had no effect when that is diverted. */
const forwardable: ReadonlySet<string> = new Set<Operation>(['PutItem', 'UpdateItem', 'DeleteItem', 'TransactWriteItems']);

export function startTableApi({ node, shards, host, onError, maxBatchBytes }: TableApiOptions): TableApi {
  const catalog = new Catalog(node, shards.node.electionTimeoutMs);
  const indexer = new Indexer({ node, host, catalog }, onError);
  const writer = new Writer(node, host, catalog);
  const context: Context = { node, host, maxBatchBytes, catalog, indexer, writer };
  const expiry = new Expiry(context, onError);
  const guarded =
    (serve: (operation: Operation, json: unknown) => Promise<object>): TableApi['call'] =>
    async (operation, json) => {
      if (!isOperation(operation))
        throw new ApiError('UnknownOperationException', `quorate-table does not support the operation ${operation.slice(0, 64)}`);
      try {
        return await serve(operation, json);
      } catch (error) {
        const known = apiErrorOf(error);
        if (known === undefined) onError(error);
        throw known ?? new ApiError('InternalServerError', 'The call failed unexpectedly. See the log of the node.');
      }
    };
  const forwarding = new WriteForwarding(
    shards,
    guarded((operation, json) => run(context, operation, json)),
  );
  const diverting: Context = { ...context, writer: { write: (writes, token) => writer.write(writes, token, forwarding.divert) } };
  return {
    call: guarded((operation, json) =>
      forwardable.has(operation)
        ? run(diverting, operation, json).catch(async (error: unknown) => {
            if (!(error instanceof Diverted)) throw error;
            return (await forwarding.forward(error.node, operation, json)) ?? run(context, operation, json);
          })
        : run(context, operation, json),
    ),
    catalog,
    get expiredItems() {
      return expiry.expiredItems;
    },
    async stop() {
      forwarding.stop();
      await Promise.all([expiry.stop(), indexer.stop()]);
    },
  };
}

/** The library's messages advise its programmers, so clients get their own. Returns undefined for a defect. */
function apiErrorOf(error: unknown): ApiError | undefined {
  if (error instanceof ApiError) return error;
  if (!(error instanceof ConsensusError) || error.code === 'E_USAGE' || error.code === 'E_STATE_MACHINE') return undefined;
  const { code, outcome } = error;
  if (outcome === 'unknown') return new ApiError('InternalServerError', `The call may or may not have taken effect (${code}).`);
  if (code === 'E_NO_SPACE') return new ApiError('ResourceNotFoundException', 'Requested resource not found');
  if (code === 'E_OVERLOADED')
    return new ApiError('ThrottlingException', 'The node or the item is overloaded. Try again after a pause.');
  if (code === 'E_QUOTA')
    return new ApiError(
      'LimitExceededException',
      'A node is full. Delete items, add nodes, or raise --quota-backend-bytes or its memory or disk space.',
    );
  if (code === 'E_TOO_LARGE')
    return invalid('The items of the call and their index entries exceed 16 MB. Use fewer items in one transaction.');
  return new ApiError(
    'ServiceUnavailable',
    `No quorum answered in time, or the item stayed locked (${code}). Nothing was changed.`,
  );
}
