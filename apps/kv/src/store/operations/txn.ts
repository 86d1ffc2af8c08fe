import { CompareResult, CompareTarget } from '@quorate/codec-protobuf/etcd';
import type { Compare, DeleteRangeRequest, PutRequest, RequestOp, TxnRequest } from '@quorate/codec-protobuf/etcd';
import { compareBytes } from '../compare-bytes.ts';
import { KeyCursor } from '../mvcc/key-cursor.ts';
import type { KeyRange, MvccStore } from '../mvcc/mvcc-store.ts';
import type { KeyId } from '../mvcc/row-layout.ts';
import type { Version } from '../mvcc/version.ts';
import { Status } from '../status.ts';
import type { Steps } from '../step-size.ts';
import {
  deleteResult,
  fieldBytesOfAll,
  putResult,
  txnResult,
  type DeleteResult,
  type OpResult,
  type PutResult,
  type TxnResult,
} from './op-result.ts';
import { checkRevision, keyRange, range, withVersions } from './range.ts';
import { readsTooMuch } from './reads-too-much.ts';

/** A txn with the branches that its comparisons selected, before any operation runs. */
interface PlannedTxn {
  readonly succeeded: boolean;
  readonly operations: readonly (RequestOp | PlannedTxn)[];
}

/** Says whether a txn runs as a query or as a command, and whether its result is needed. */
export interface View {
  /** The revision that a query reads. Undefined for a command, which sees its own changes. */
  readonly revision: number | undefined;
  /** Returns false if nobody waits for the reply, so that reads can be skipped. */
  isWanted(): boolean;
}

/**
 * Executes a txn that has passed `checkTxn`. If it is invalid in the current state, returns an error status without changing
 * anything.
 */
export function* runTxn(store: MvccStore, request: TxnRequest, view: View): Steps<TxnResult | Status> {
  const newest = view.revision ?? store.revision;
  const plan = yield* planTxn(store, request, newest);
  const operations = operationsOf(plan);
  const status = checkPlan(store, operations, newest);
  if (status !== Status.ok) return status;
  if (view.revision === undefined && (yield* readsTooMuch(store, operations))) return Status.writeReadsTooMuch;
  return yield* runPlan(store, plan, view);
}

/** Executes a deletion that is not part of a txn. */
export function* runDeletion(store: MvccStore, request: DeleteRangeRequest): Steps<DeleteResult | Status> {
  const isRefused = request.prevKv && (yield* readsTooMuch(store, [{ requestDeleteRange: request }]));
  return isRefused ? Status.writeReadsTooMuch : yield* deleteRange(store, request);
}

function operationsOf(plan: PlannedTxn, found: RequestOp[] = []): RequestOp[] {
  for (const operation of plan.operations) {
    if ('operations' in operation) operationsOf(operation, found);
    else found.push(operation);
  }
  return found;
}

// All comparisons, outer and nested, use the state before the txn.
function* planTxn(store: MvccStore, request: TxnRequest, newest: number): Steps<PlannedTxn> {
  let succeeded = true;
  for (const compare of request.compare) {
    const keys = keyRange(compare.key, compare.rangeEnd);
    if (keys === undefined) succeeded = holdsFor(store.asOf(compare.key, newest), compare);
    else succeeded = yield* holdsInRange(store, compare, { keys, newest });
    if (!succeeded) break;
  }
  const operations: (RequestOp | PlannedTxn)[] = [];
  for (const operation of succeeded ? request.success : request.failure) {
    operations.push(operation.requestTxn === undefined ? operation : yield* planTxn(store, operation.requestTxn, newest));
  }
  return { succeeded, operations };
}

function checkPlan(store: MvccStore, operations: readonly RequestOp[], newest: number): Status {
  if (store.version > 1) return firstError(operations, (operation) => checkOperation(store, operation, newest));
  // Version 1 checks puts before ranges, as etcd 3.4 does.
  const puts = firstError(operations, ({ requestPut }) =>
    requestPut === undefined ? Status.ok : checkPutState(store, requestPut),
  );
  if (puts !== Status.ok) return puts;
  return firstError(operations, ({ requestRange }) =>
    requestRange === undefined ? Status.ok : checkRevision(store, requestRange.revision, newest),
  );
}

function checkOperation(store: MvccStore, { requestPut, requestRange }: RequestOp, newest: number): Status {
  if (requestPut !== undefined)
    return store.leases.allows(requestPut.lease) ? checkPutState(store, requestPut) : Status.leaseNotFound;
  const revision = requestRange?.revision ?? 0;
  // etcd treats a negative revision as the newest only outside a txn. Inside one, it is compared with the compaction revision.
  return revision < 0 && revision < store.compacted ? Status.compacted : checkRevision(store, revision, newest);
}

// Each operation sees the changes of the earlier ones.
function* runPlan(store: MvccStore, plan: PlannedTxn, view: View): Steps<TxnResult> {
  const results: OpResult[] = [];
  for (const operation of plan.operations) {
    if ('operations' in operation) results.push(yield* runPlan(store, operation, view));
    else if (operation.requestPut !== undefined) results.push(put(store, operation.requestPut));
    else results.push(yield* run(store, operation, view));
    if (results.length % store.pace.keys === 0) yield;
  }
  return txnResult(plan.succeeded, results);
}

/** Checks that a put's lease exists and has room, and that its key exists if the put keeps the old value or lease. */
export function checkPutState(store: MvccStore, request: PutRequest): Status {
  if ((request.ignoreValue || request.ignoreLease) && store.current(request.key) === undefined) {
    return Status.keyNotFound;
  }
  const { lease } = request;
  if (!store.leases.allows(lease)) return Status.leaseNotFound;
  const isFull = lease !== 0n && store.leases.keysOf(lease).size >= (store.limits?.keysOfLease ?? Infinity);
  return isFull && store.current(request.key)?.lease !== lease ? Status.tooManyEntries : Status.ok;
}

/** Executes a put that has passed `checkPutState`. */
export function put(store: MvccStore, request: PutRequest): PutResult {
  const old = request.prevKv || request.ignoreValue || request.ignoreLease ? store.current(request.key) : undefined;
  const value = request.ignoreValue && old !== undefined ? old.valueView : request.value;
  store.put(request.key, value, request.ignoreLease ? old?.lease : request.lease);
  return putResult(store.visible, request.prevKv ? old : undefined);
}

function* deleteRange(store: MvccStore, request: DeleteRangeRequest): Steps<DeleteResult> {
  const keys = keyRange(request.key, request.rangeEnd);
  const previous: Version[] = [];
  let deleted = 0;
  let previousBytes = 0;
  const remove = (ids: readonly KeyId[]): void => {
    const found = ids.map((id) => store.histories.current(id)).filter((version) => version !== undefined);
    for (const version of found) store.delete(version.owner);
    deleted += found.length;
    if (!request.prevKv) return;
    previous.push(...found);
    previousBytes += fieldBytesOfAll(found, false);
  };
  if (keys === undefined) remove([store.tree.find(request.key)]);
  else {
    const cursor = new KeyCursor(store, keys);
    for (let next = cursor.next(Infinity); next.length > 0; next = cursor.next(Infinity)) {
      remove(next);
      yield;
    }
  }
  return deleteResult({ revision: store.visible, deleted, previous, previousBytes });
}

function firstError(operations: readonly RequestOp[], check: (operation: RequestOp) => Status): Status {
  for (const operation of operations) {
    const status = check(operation);
    if (status !== Status.ok) return status;
  }
  return Status.ok;
}

function* run(store: MvccStore, operation: RequestOp, view: View): Steps<OpResult> {
  const { requestRange } = operation;
  if (requestRange !== undefined && view.isWanted()) {
    const result = yield* range(store, requestRange, view.revision ?? store.visible);
    return view.revision === undefined ? yield* withVersions(store, result) : result;
  }
  if (operation.requestDeleteRange !== undefined) return yield* deleteRange(store, operation.requestDeleteRange);
  return txnResult(false, []);
}

function* holdsInRange(
  store: MvccStore,
  compare: Compare,
  { keys, newest }: { readonly keys: KeyRange; readonly newest: number },
): Steps<boolean> {
  const cursor = new KeyCursor(store, keys);
  let isEmpty = true;
  for (let next = cursor.next(Infinity); next.length > 0; next = cursor.next(Infinity)) {
    for (const key of next) {
      const current = store.histories.asOf(key, newest);
      if (current === undefined) continue;
      isEmpty = false;
      if (!holdsFor(current, compare)) return false;
    }
    yield;
  }
  return !isEmpty || holdsFor(undefined, compare);
}

function holdsFor(version: Version | undefined, compare: Compare): boolean {
  // A comparison cannot express "no value", so comparing the value of a missing key is always false.
  if (version === undefined && compare.target === CompareTarget.VALUE_OF) return false;
  const order = orderOf(version, compare);
  switch (compare.result) {
    case CompareResult.EQUAL:
      return order === 0;
    case CompareResult.GREATER:
      return order > 0;
    case CompareResult.LESS:
      return order < 0;
    case CompareResult.NOT_EQUAL:
      return order !== 0;
    default:
      return true;
  }
}

function orderOf(version: Version | undefined, compare: Compare): number {
  switch (compare.target) {
    case CompareTarget.VERSION_OF:
      return (version?.version ?? 0) - (compare.version ?? 0);
    case CompareTarget.CREATE_OF:
      return (version?.createRevision ?? 0) - (compare.createRevision ?? 0);
    case CompareTarget.MOD_OF:
      return (version?.modRevision ?? 0) - (compare.modRevision ?? 0);
    case CompareTarget.VALUE_OF:
      return compareBytes(version?.valueView ?? noBytes, compare.value ?? noBytes);
    case CompareTarget.LEASE_OF:
      return Number((version?.lease ?? 0n) - (compare.lease ?? 0n));
    default:
      return 0;
  }
}

const noBytes = new Uint8Array(0);
