import type { DeleteRangeRequest, PutRequest, RequestOp, TxnRequest } from '@quorate/codec-protobuf/etcd';
import { compareBytes } from './compare-bytes.ts';
import { KeySet } from './key-set.ts';
import { checkRange } from './range.ts';
import { Status } from './status.ts';

/**
 * etcd's `--max-txn-ops`: the limit for each list of a txn. Nested txns share the operations that the longest list of the outer txn leaves.
 */
export const maxTxnOperations = 128;

// The limit for a whole txn. etcd has none, and may need seconds to check nested lists that multiply.
const maxOperationsInAll = 2048;

/** Checks a txn independently of any keys, by the rules of a version of the state machine. Version 1 allows less. */
export function checkTxn(request: TxnRequest, version = 2): Status {
  const status = checkShape(request, maxTxnOperations);
  if (status !== Status.ok) return status;
  if (countOperations(request) > maxOperationsInAll) return Status.tooManyOperations;
  for (const operations of [request.success, request.failure]) {
    if (touched(operations, version) === undefined) return Status.duplicateKey;
  }
  return Status.ok;
}

/** Checks a put independently of any state. */
export function checkPut(request: Pick<PutRequest, 'key' | 'value' | 'lease' | 'ignoreValue' | 'ignoreLease'>): Status {
  if (request.key.length === 0) return Status.keyEmpty;
  if (request.ignoreValue && request.value.length > 0) return Status.valueProvided;
  return request.ignoreLease && request.lease !== 0n ? Status.leaseProvided : Status.ok;
}

/** True where no operation of a txn can change anything. As in etcd, a nested txn counts as a possible change. */
export function isReadOnly(request: TxnRequest): boolean {
  return request.success.every(isRange) && request.failure.every(isRange);
}

/** True where every operation accepts the state that this member has applied. */
export function isSerializable(request: TxnRequest): boolean {
  const local = (operation: RequestOp): boolean => operation.requestRange?.serializable === true;
  return request.success.every(local) && request.failure.every(local);
}

function isRange(operation: RequestOp): boolean {
  return operation.requestRange !== undefined;
}

function checkShape(request: TxnRequest, budget: number): Status {
  const longest = Math.max(request.compare.length, request.success.length, request.failure.length);
  if (longest > budget) return Status.tooManyOperations;
  if (request.compare.some((compare) => compare.key.length === 0)) return Status.keyEmpty;
  for (const operations of [request.success, request.failure]) {
    for (const operation of operations) {
      const status = checkOperation(operation, budget - longest);
      if (status !== Status.ok) return status;
    }
  }
  return Status.ok;
}

function checkOperation(operation: RequestOp, budget: number): Status {
  if (operation.requestRange !== undefined) return checkRange(operation.requestRange);
  if (operation.requestPut !== undefined) return checkPut(operation.requestPut);
  if (operation.requestDeleteRange !== undefined) {
    return operation.requestDeleteRange.key.length === 0 ? Status.keyEmpty : Status.ok;
  }
  return operation.requestTxn === undefined ? Status.keyNotFound : checkShape(operation.requestTxn, budget);
}

function countOperations(request: TxnRequest): number {
  let count = 0;
  for (const operations of [request.success, request.failure]) {
    for (const { requestTxn } of operations) count += requestTxn === undefined ? 1 : 1 + countOperations(requestTxn);
  }
  return count;
}

/** The keys that a list of operations puts, and the ranges that it deletes. */
interface Touched {
  readonly puts: KeySet;
  readonly deletes: DeleteRangeRequest[];
}

// A key may be put only once in a txn, and must not be deleted in the same txn; only the two branches of one nested txn may put the same
// key, because just one of them runs. Returns undefined where the rule is broken. Pairs are compared one by one, since there are at most 2
// 048 operations.
function touched(operations: readonly RequestOp[], version: number): Touched | undefined {
  const all: Touched = { puts: new KeySet(), deletes: [] };
  for (const { requestDeleteRange } of operations)
    if (requestDeleteRange !== undefined && (version === 1 || !endsBeforeKey(requestDeleteRange)))
      all.deletes.push(requestDeleteRange);
  for (const { requestTxn } of operations) {
    if (requestTxn !== undefined && !touchNested(all, requestTxn, version)) return undefined;
  }
  for (const { requestPut } of operations) {
    if (requestPut !== undefined && !touchPut(all, requestPut.key)) return undefined;
  }
  return all;
}

function touchNested(all: Touched, request: TxnRequest, version: number): boolean {
  const success = touched(request.success, version);
  const failure = touched(request.failure, version);
  if (success === undefined || failure === undefined) return false;
  for (const key of success.puts.keys) if (!touchPut(all, key)) return false;
  for (const key of failure.puts.keys) if (!success.puts.has(key) && !touchPut(all, key)) return false;
  all.deletes.push(...success.deletes, ...failure.deletes);
  return true;
}

function touchPut(all: Touched, key: Uint8Array): boolean {
  return all.puts.add(key) && !all.deletes.some((range) => deletes(range, key));
}

// etcd takes the range end literally here: a deletion up to the end of the keyspace (`\0`) conflicts with no put.
function endsBeforeKey({ key, rangeEnd }: DeleteRangeRequest): boolean {
  return rangeEnd.length > 0 && compareBytes(rangeEnd, key) <= 0;
}

function deletes(range: DeleteRangeRequest, key: Uint8Array): boolean {
  const order = compareBytes(range.key, key);
  return order === 0 || (order < 0 && compareBytes(key, range.rangeEnd) < 0);
}

/** True where a branch of a txn, however deep, puts a key. */
export function mayPut({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].some(
    ({ requestPut, requestTxn }) => requestPut !== undefined || (requestTxn !== undefined && mayPut(requestTxn)),
  );
}
