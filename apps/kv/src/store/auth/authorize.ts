import {
  AuthRoleGetRequest,
  AuthUserGetRequest,
  DeleteRangeRequest,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  PutRequest,
  RangeRequest,
  UserRequest,
} from '@quorate/codec-protobuf/etcd';
import type { MessageType, RequestOp } from '@quorate/codec-protobuf/etcd';
import { decodeTxn } from '../encoding/decode-txn.ts';
import { timeBytes } from '../leases/lease-commands.ts';
import { Method } from '../method.ts';
import type { MvccStore } from '../mvcc/mvcc-store.ts';
import type { KeyId } from '../mvcc/row-layout.ts';
import { Status } from '../status.ts';
import { checkPermissions } from './user-permissions.ts';
import type { UserPermissions } from './user-permissions.ts';

/** The methods that need no user: members send them internally, or the server has already authorized the caller. */
const withoutUser: ReadonlySet<number | undefined> = new Set([
  Method.memberAttributes,
  Method.membersQuery,
  Method.sizeQuery,
  Method.alarmsQuery,
  Method.authStatusQuery,
  Method.leaseRenew,
  Method.leaseExpire,
  Method.leaseExtendAll,
  Method.tokenAdd,
]);

/**
 * Authorizes a command or query, and returns it without its `asUser` wrapper, or an error status. The state machine does this at
 * apply time, so that a revoked permission takes effect at one log position, even for requests already in flight.
 */
export function authorize(store: MvccStore, bytes: Uint8Array): Uint8Array | Status {
  const hasUser = bytes[0] === Method.asUser;
  if (!hasUser && !store.auth.enabled) return bytes;
  const principal = hasUser ? UserRequest.decode(bytes.subarray(1)) : undefined;
  if (hasUser && principal === undefined) return Status.malformed;
  const request = principal?.request ?? bytes;
  if (withoutUser.has(request[0])) return request;
  const status = checkPermissions(store.auth, principal, (permissions) => permits(store, permissions, request));
  return status === Status.ok ? request : status;
}

/**
 * True if the user may write every key of the lease. Revoking or renewing a lease requires that, because it affects all those
 * keys.
 */
export function writesLease(store: MvccStore, permissions: UserPermissions, id: bigint): boolean {
  return store.leases.everyKey(
    id,
    (key) => permissions.has('writable', store.histories.locate(key)),
    permissions.writableLeaseKeys,
  );
}

// Decides on a request of a user who is not root. Any method that is not listed here is denied.
function permits(store: MvccStore, permissions: UserPermissions, request: Uint8Array): boolean {
  const message = request.subarray(request[0] === Method.timeToLiveQuery ? 1 + timeBytes : 1);
  const holds = <Message>(type: Pick<MessageType<Message>, 'decode'>, rule: (decoded: Message) => boolean): boolean => {
    const decoded = type.decode(message);
    return decoded !== undefined && rule(decoded);
  };
  const may = (operation: Partial<RequestOp>): boolean => {
    // Collect the leases and check each once: a lease may have very many keys, and a txn may name it in every put.
    const leases = new Set<bigint>();
    return permitsOperation(permissions, operation, leases) && [...leases].every((id) => writesLease(store, permissions, id));
  };
  const reads = (key: KeyId): boolean => permissions.has('readable', store.histories.locate(key));
  switch (request[0] ?? 0) {
    case Method.put:
      return holds(PutRequest, (requestPut) => may({ requestPut }));
    case Method.rangeQuery:
      return holds(RangeRequest, (requestRange) => may({ requestRange }));
    case Method.deleteRange:
      return holds(DeleteRangeRequest, (requestDeleteRange) => may({ requestDeleteRange }));
    case Method.txn:
    case Method.txnQuery:
      return holds({ decode: decodeTxn }, (requestTxn) => may({ requestTxn }));
    case Method.leaseGrant:
      return true;
    case Method.leaseRevoke:
      return holds(LeaseRevokeRequest, ({ ID }) => writesLease(store, permissions, ID));
    case Method.leaseTimeToLive:
    case Method.timeToLiveQuery:
      return holds(LeaseTimeToLiveRequest, ({ ID, keys }) => !keys || [...store.leases.keysOf(ID)].every(reads));
    case Method.leasesQuery:
      return store.leases.everyLeasedKey(reads);
    case Method.userQuery:
      return holds(AuthUserGetRequest, ({ name }) => name === permissions.user.name);
    case Method.roleQuery:
      return holds(AuthRoleGetRequest, ({ role }) => permissions.user.roles.includes(role));
    default:
      return false;
  }
}

// Checks every key that an operation could reveal or change, including both branches, comparisons and previous values. Adds the
// leases that it uses to `leases`, for the caller to check.
function permitsOperation(permissions: UserPermissions, operation: Partial<RequestOp>, leases: Set<bigint>): boolean {
  const { requestRange, requestPut, requestDeleteRange, requestTxn } = operation;
  if (requestRange !== undefined && !permissions.reads(requestRange.key, requestRange.rangeEnd)) return false;
  if (requestPut !== undefined) {
    const { key, prevKv, lease } = requestPut;
    if (!permissions.writes(key) || (prevKv && !permissions.reads(key))) return false;
    leases.add(lease);
  }
  if (requestDeleteRange !== undefined) {
    const { key, rangeEnd, prevKv } = requestDeleteRange;
    if (!permissions.writes(key, rangeEnd) || (prevKv && !permissions.reads(key, rangeEnd))) return false;
  }
  if (requestTxn === undefined) return true;
  const { compare, success, failure } = requestTxn;
  return (
    compare.every(({ key, rangeEnd }) => permissions.reads(key, rangeEnd)) &&
    [...success, ...failure].every((inner) => permitsOperation(permissions, inner, leases))
  );
}
