import {
  Compare,
  CompareTarget,
  DeleteRangeRequest,
  emptyBytes,
  LeaseGrantRequest,
  LeaseGrantResponse,
  PutRequest,
  RangeRequest,
  RequestOp,
  SortOrder,
  SortTarget,
  TxnRequest,
  TxnResponse,
  WatchCreateRequest,
  WatchFilter,
  WatchResponse,
} from '@quorate/codec-protobuf/etcd';
import type { Event, KeyValue, LeaderKey, LockRequest, MessageType } from '@quorate/codec-protobuf/etcd';
import { invariant } from '@quorate/interface';
import { Code, RpcError, rpcStatus, statusOf } from '../../grpc/rpc-status.ts';
import type { RequestedKeys } from '../../store/key-interval.ts';
import { encoded } from '../../store/operations/operation.ts';
import type { WatchStream } from '../../store/watch/watch-stream.ts';
import type { CallHandler, MemberContext } from '../context.ts';
import { asUnknownOutcome, etcdErrors } from '../etcd-errors.ts';
import { callLocally, catchUp } from '../local-call.ts';
import type { LocalCaller } from '../local-call.ts';
import type { AuthRouteContext, SingleRequestCall } from '../route.ts';
import type { WatchScheduler } from '../watch/watch-scheduler.ts';

/** What locks and elections need: they are built on local txns and watchers. */
export interface ConcurrencyContext extends AuthRouteContext, CallHandler {
  readonly watches: Pick<WatchScheduler, 'hub'>;
}

// As in etcd, a caller without a lease gets one with this TTL. Nothing renews it.
const defaultTtlSeconds = 60;
const sessionExpired = rpcStatus(Code.unknown, 'mutex: session is expired');

/** Runs a txn on behalf of a caller. */
export function transact(service: CallHandler, caller: LocalCaller, txn: Partial<TxnRequest>): Promise<TxnResponse> {
  return decodeResponse(TxnResponse, callLocally(service, caller, '/etcdserverpb.KV/Txn', encoded(TxnRequest, txn)));
}

/** Builds a comparison that is true if the key was created at `createRevision`, or, for 0, if the key does not exist. */
export function createdAt(key: Uint8Array, createRevision: number): Compare[] {
  return [Compare.create({ key, target: CompareTarget.CREATE_OF, createRevision })];
}

export function putOp(fields: Partial<PutRequest>): RequestOp {
  return RequestOp.create({ requestPut: PutRequest.create(fields) });
}

export function deleteOp(key: Uint8Array): RequestOp {
  return RequestOp.create({ requestDeleteRange: DeleteRangeRequest.create({ key }) });
}

function rangeOp(fields: Partial<RangeRequest>): RequestOp {
  return RequestOp.create({ requestRange: RangeRequest.create(fields) });
}

/** Returns the key range of the candidates for a lock or an election: all keys with the prefix `name/`. */
export function candidatesOf(name: Uint8Array): RequestedKeys {
  return { key: Buffer.concat([name, Buffer.from('/')]), rangeEnd: Buffer.concat([name, Buffer.from('0')]) };
}

/** Returns the candidate with the lowest create revision, which holds the lock or leads the election. */
export async function firstCandidate(
  service: CallHandler,
  caller: LocalCaller,
  name: Uint8Array,
): Promise<{ readonly kv: KeyValue | undefined; readonly revision: number }> {
  const found = await transact(service, caller, {
    success: [rangeOp({ ...candidatesOf(name), sortTarget: SortTarget.CREATE, limit: 1 })],
  });
  return { kv: keyIn(found), revision: revisionOf(found) };
}

/**
 * Joins the queue of candidates and waits until it is first. It uses the same keys as the `concurrency` package of etcd's Go
 * client, so server-side and client-side locks exclude each other.
 */
export async function becomeFirst(
  call: SingleRequestCall<ConcurrencyContext>,
  request: LockRequest & { readonly value?: Uint8Array },
): Promise<{ readonly leader: LeaderKey; readonly enteredRevision: number; readonly revision: number }> {
  const { service, stream, signal } = call;
  const { name, value } = request;
  const candidates = candidatesOf(name);
  const caller = await service.credentials.admit(stream, (permissions) => permissions.reads(candidates.key, candidates.rangeEnd));
  // Check for a quorum first. Without one the put would stay in the log, and might create the key long after the caller has
  // disconnected.
  await catchUp(service);
  throwIfGone(call);
  const lease = request.lease === 0n ? await grantLease(service, caller) : request.lease;
  const key = Buffer.concat([candidates.key, Buffer.from(lease.toString(16))]);
  const put = putOp({ key, value: value ?? emptyBytes, lease });
  const entered = await transact(service, caller, { compare: createdAt(key, 0), success: [put], failure: [rangeOp({ key })] });
  const enteredRevision = revisionOf(entered);
  const earlier = keyIn(entered);
  const rev = earlier?.createRevision ?? enteredRevision;
  /** The revision at which this call wrote the key, or 0 if it has only found the key of an earlier call with the same lease. */
  let written = entered.succeeded ? enteredRevision : 0;
  const writeAgain = async (): Promise<void> => {
    const again = value === undefined ? putOp({ key, lease, ignoreValue: true }) : put;
    const result = await transact(service, caller, { compare: createdAt(key, rev), success: [again] });
    if (result.succeeded) written = revisionOf(result);
  };
  if (earlier !== undefined && value !== undefined && Buffer.compare(earlier.value, value) !== 0) await writeAgain();
  const before = rangeOp({
    ...candidates,
    sortTarget: SortTarget.CREATE,
    sortOrder: SortOrder.DESCEND,
    maxCreateRevision: rev - 1,
    limit: 1,
    keysOnly: true,
  });
  let predecessor: KeyValue | undefined;
  try {
    for (;;) {
      // One txn checks both our key and its predecessor, so that a candidate whose lease has expired is never told that it won.
      const found = await transact(service, caller, { compare: createdAt(key, rev), success: [before] });
      predecessor = keyIn(found);
      throwIfGone(call);
      if (!found.succeeded && written === 0) break;
      if (!found.succeeded) throw new RpcError(sessionExpired);
      if (predecessor === undefined) return { leader: { name, key, rev, lease }, enteredRevision, revision: revisionOf(found) };
      // A call that must wait rewrites the key, so that the earlier call does not delete it on withdrawing. A call that is
      // already first writes nothing, as in etcd.
      if (written === 0) await writeAgain();
      const watched = { startRevision: revisionOf(found) + 1, filters: [WatchFilter.NOPUT] };
      await nextEvents(
        service,
        [
          { key: predecessor.key, ...watched },
          { key, ...watched },
        ],
        signal,
      );
    }
  } catch (error) {
    const isUndone = await withdraw(service, caller, { key, written, predecessor, isOwn: entered.succeeded });
    throw isUndone ? error : new RpcError(asUnknownOutcome(statusOf(error)));
  }
  // The earlier call has deleted the key meanwhile, so join the queue again.
  return becomeFirst(call, { ...request, lease });
}

/** Throws if the call is cancelled or past its deadline. It reads the clock, because the deadline timer may fire late. */
function throwIfGone({ service, stream, signal }: SingleRequestCall): void {
  signal.throwIfAborted();
  if (service.options.host.monotonicMs() >= stream.deadlineMs) throw new RpcError(etcdErrors.deadline);
}

/** Describes the candidate key that a failed call must delete. */
interface Withdrawal {
  readonly key: Uint8Array;
  readonly written: number;
  readonly predecessor: KeyValue | undefined;
  /**
   * False if another call may have granted the lock under this key. The key is then deleted only while its predecessor still
   * exists.
   */
  readonly isOwn: boolean;
}

/**
 * Deletes the key of a failed call, and resolves after the first attempt: with false if a write of the call may remain. It keeps
 * retrying while the member is overloaded or has no leader, because the key would block all later candidates.
 */
async function withdraw(service: MemberContext & CallHandler, caller: LocalCaller, withdrawal: Withdrawal): Promise<boolean> {
  const { key, written, predecessor, isOwn } = withdrawal;
  const { host } = service.options;
  if (written === 0 || (!isOwn && predecessor === undefined)) return written === 0;
  const compare = [Compare.create({ key, target: CompareTarget.MOD_OF, modRevision: written })];
  if (!isOwn && predecessor !== undefined) compare.push(...createdAt(predecessor.key, predecessor.createRevision));
  try {
    await transact(service, caller, { compare, success: [deleteOp(key)] });
    return true;
  } catch (error) {
    const failure = statusOf(error);
    if (service.stopping || (failure.code !== Code.unavailable && failure !== etcdErrors.tooManyRequests)) return false;
    // By the time of the retry, the client may have repeated its call and acquired the lock.
    const later = { ...withdrawal, isOwn: false };
    host.at(host.monotonicMs() + service.settings.electionTimeoutMs / 4, () => void withdraw(service, caller, later));
    return false;
  }
}

/**
 * Resolves with the first events that any of these watchers receives, or with an empty list if a start revision has been
 * compacted.
 */
export function nextEvents(
  service: Pick<ConcurrencyContext, 'watches'>,
  watchers: readonly Partial<WatchCreateRequest>[],
  signal: AbortSignal,
): Promise<readonly Event[]> {
  let stream: WatchStream | undefined;
  const settled = new AbortController();
  return new Promise<readonly Event[]>((resolve, reject) => {
    signal.throwIfAborted();
    signal.addEventListener('abort', () => reject(new RpcError(etcdErrors.canceled)), { signal: settled.signal });
    stream = service.watches.hub.open({
      isFull: false,
      send(_revision, chunks) {
        const response = WatchResponse.decode(Buffer.concat(chunks));
        if (response?.created !== true) resolve(response?.events ?? []);
        else if (response.canceled) reject(new RpcError(etcdErrors.tooManyRequests));
      },
    });
    for (const watcher of watchers) stream.create(WatchCreateRequest.create(watcher));
  }).finally(() => {
    settled.abort();
    stream?.close();
  });
}

export function revisionOf({ header }: TxnResponse): number {
  return header?.revision ?? 0;
}

function keyIn({ responses }: TxnResponse): KeyValue | undefined {
  return responses[0]?.responseRange?.kvs[0];
}

async function grantLease(service: CallHandler, caller: LocalCaller): Promise<bigint> {
  const request = encoded(LeaseGrantRequest, { TTL: defaultTtlSeconds });
  return (await decodeResponse(LeaseGrantResponse, callLocally(service, caller, '/etcdserverpb.Lease/LeaseGrant', request))).ID;
}

async function decodeResponse<Response>(type: MessageType<Response>, answer: AsyncIterable<Uint8Array>): Promise<Response> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of answer) chunks.push(chunk);
  const response = type.decode(Buffer.concat(chunks));
  invariant(response !== undefined, 'the response to a local call can be decoded');
  return response;
}
