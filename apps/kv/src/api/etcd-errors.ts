import type { ConsensusError, ConsensusErrorCode } from '@quorate/interface';
import { Code, rpcStatus, type RpcStatus } from '../grpc/rpc-status.ts';
import { Status } from '../store/status.ts';

// Go clients recognise errors by their exact text, so do not reword the errors that etcd also has.
export const etcdError = (code: number, text: string): RpcStatus => rpcStatus(code, `etcdserver: ${text}`);

type ServerError =
  | 'requestTooLarge'
  | 'noLeader'
  | 'notLeader'
  | 'badTransferee'
  | 'badUrls'
  | 'timedOut'
  | 'leaderLost'
  | 'linkLost'
  | 'leaderChanged'
  | 'stopped'
  | 'tooManyRequests'
  | 'canceled'
  | 'deadline'
  | 'malformed';

/** The errors that the server reports without involving the state machine. */
export const etcdErrors: Readonly<Record<ServerError, RpcStatus>> = {
  requestTooLarge: etcdError(Code.invalidArgument, 'request is too large'),
  noLeader: etcdError(Code.unavailable, 'no leader'),
  notLeader: etcdError(Code.failedPrecondition, 'not leader'),
  badUrls: etcdError(Code.invalidArgument, 'given member URLs are invalid'),
  badTransferee: etcdError(Code.failedPrecondition, 'bad leader transferee'),
  timedOut: etcdError(Code.unavailable, 'request timed out'),
  leaderLost: etcdError(Code.unavailable, 'request timed out, possibly due to previous leader failure'),
  linkLost: etcdError(Code.unavailable, 'request timed out, possibly due to connection lost'),
  leaderChanged: etcdError(Code.unavailable, 'leader changed'),
  stopped: etcdError(Code.unavailable, 'server stopped'),
  tooManyRequests: { ...etcdError(Code.resourceExhausted, 'too many requests'), held: true },
  canceled: etcdError(Code.canceled, 'request canceled'),
  deadline: rpcStatus(Code.deadlineExceeded, 'context deadline exceeded'),
  malformed: rpcStatus(Code.internal, 'grpc: error unmarshalling request: the message is malformed'),
};

/** The gRPC error for each failure status of the state machine. */
export const storeErrors: Readonly<Record<Exclude<Status, typeof Status.ok>, RpcStatus>> = {
  [Status.compacted]: etcdError(Code.outOfRange, 'mvcc: required revision has been compacted'),
  [Status.futureRevision]: etcdError(Code.outOfRange, 'mvcc: required revision is a future revision'),
  [Status.keyEmpty]: etcdError(Code.invalidArgument, 'key is not provided'),
  [Status.keyNotFound]: etcdError(Code.invalidArgument, 'key not found'),
  [Status.valueProvided]: etcdError(Code.invalidArgument, 'value is provided'),
  [Status.leaseProvided]: etcdError(Code.invalidArgument, 'lease is provided'),
  [Status.leaseNotFound]: etcdError(Code.notFound, 'requested lease not found'),
  [Status.tooManyOperations]: etcdError(Code.invalidArgument, 'too many operations in txn request'),
  [Status.duplicateKey]: etcdError(Code.invalidArgument, 'duplicate key given in txn request'),
  [Status.invalidSort]: etcdError(Code.invalidArgument, 'invalid sort option'),
  [Status.malformed]: etcdErrors.malformed,
  [Status.answerTooLarge]: rpcStatus(Code.resourceExhausted, 'grpc: trying to send message larger than max'),
  [Status.unknownMethod]: rpcStatus(Code.unimplemented, 'the store does not support this method'),
  [Status.leaseExists]: etcdError(Code.failedPrecondition, 'lease already exists'),
  [Status.ttlTooLarge]: etcdError(Code.outOfRange, 'too large lease TTL'),
  [Status.noSpace]: etcdError(Code.resourceExhausted, 'mvcc: database space exceeded'),
  [Status.corrupt]: etcdError(Code.dataLoss, 'corrupt cluster'),
  [Status.permissionDenied]: etcdError(Code.permissionDenied, 'permission denied'),
  [Status.invalidToken]: etcdError(Code.unauthenticated, 'invalid auth token'),
  [Status.userEmpty]: etcdError(Code.invalidArgument, 'user name is empty'),
  [Status.userExists]: etcdError(Code.failedPrecondition, 'user name already exists'),
  [Status.userNotFound]: etcdError(Code.failedPrecondition, 'user name not found'),
  [Status.roleEmpty]: etcdError(Code.invalidArgument, 'role name is empty'),
  [Status.roleExists]: etcdError(Code.failedPrecondition, 'role name already exists'),
  [Status.roleNotFound]: etcdError(Code.failedPrecondition, 'role name not found'),
  [Status.roleNotGranted]: etcdError(Code.failedPrecondition, 'role is not granted to the user'),
  [Status.permissionNotGiven]: etcdError(Code.invalidArgument, 'permission not given'),
  [Status.permissionNotGranted]: etcdError(Code.failedPrecondition, 'permission is not granted to the role'),
  [Status.noRootUser]: etcdError(Code.failedPrecondition, 'root user does not exist'),
  [Status.noRootRole]: etcdError(Code.failedPrecondition, 'root user does not have root role'),
  [Status.authNotEnabled]: etcdError(Code.failedPrecondition, 'authentication is not enabled'),
  [Status.authFailed]: etcdError(Code.invalidArgument, 'authentication failed, invalid user ID or password'),
  [Status.invalidAuthChange]: etcdError(Code.invalidArgument, 'invalid auth management'),
  [Status.writeReadsTooMuch]: rpcStatus(
    Code.resourceExhausted,
    'E_TOO_LARGE: nothing was changed, because the response would exceed 512 MiB. Omit prev_kv, or use smaller ranges.',
  ),
  [Status.tooManyEntries]: rpcStatus(
    Code.resourceExhausted,
    'E_TOO_LARGE: the store allows 4,000,000 leases with as many keys each, 65,536 users and 65,536 roles. Delete some first.',
  ),
};

const byCode: Partial<Record<ConsensusErrorCode, RpcStatus>> = {
  E_QUOTA: storeErrors[Status.noSpace],
  E_COMPACTED: storeErrors[Status.compacted],
  E_TIMEOUT: etcdErrors.timedOut,
  E_NO_LEADER: etcdErrors.timedOut,
  E_NOT_READY: etcdErrors.timedOut,
  E_TRANSFERRING: etcdErrors.leaderChanged,
  E_NOT_LEADER: etcdErrors.leaderChanged,
  E_LINK_LOST: etcdErrors.linkLost,
  E_OVERLOADED: etcdErrors.tooManyRequests,
  E_TOO_LARGE: etcdErrors.requestTooLarge,
  E_STOPPED: etcdErrors.stopped,
  E_ABORTED: etcdErrors.canceled,
  E_NOT_MEMBER: etcdError(Code.notFound, 'member not found'),
  E_MEMBER_EXISTS: etcdError(Code.failedPrecondition, 'Peer URLs already exists'),
  E_NOT_LEARNER: etcdError(Code.failedPrecondition, 'can only promote a learner member'),
  E_NOT_CAUGHT_UP: etcdError(Code.failedPrecondition, 'can only promote a learner member which is in sync with leader'),
  E_NO_QUORUM: etcdError(Code.failedPrecondition, 're-configuration failed due to not enough started members'),
  E_CHANGE_IN_PROGRESS: etcdError(Code.unavailable, 'unhealthy cluster'),
};

/** Maps the status of a state machine reply to a gRPC error. Returns undefined for success. */
export function storeFailure(status: Status): RpcStatus | undefined {
  return status === Status.ok ? undefined : (storeErrors[status] ?? storeErrors[Status.malformed]);
}

/** Maps the replica's error for a command or query to a gRPC error. */
export function consensusFailure(error: ConsensusError, clientDeadlinePassed: boolean): RpcStatus {
  if (error.code === 'E_TIMEOUT' && clientDeadlinePassed) return etcdErrors.deadline;
  // The command may still take effect, so report a timeout after a leader failure, which clients treat as an unknown outcome.
  if (error.code === 'E_NOT_LEADER' && error.outcome === 'unknown') return etcdErrors.leaderLost;
  const failure = byCode[error.code] ?? rpcStatus(Code.unknown, error.message);
  return error.outcome === 'unknown' ? asUnknownOutcome(failure) : failure;
}

const unknownOutcomes: ReadonlySet<number> = new Set([Code.unavailable, Code.deadlineExceeded, Code.canceled]);

/** Returns the error for a write that may have taken effect. Clients take all other errors to mean that it has not. */
export function asUnknownOutcome(failure: RpcStatus): RpcStatus {
  if (unknownOutcomes.has(failure.code) && failure !== etcdErrors.noLeader) return failure;
  return rpcStatus(Code.unavailable, `the write may have taken effect, but its call failed: ${failure.text}`);
}

/** The error for a call from a web page whose origin is not listed in `--cors`. */
export const forbiddenOrigin: RpcStatus = rpcStatus(
  Code.permissionDenied,
  'E_ORIGIN: this web page may not use the store. List its origin explicitly in --cors; * is not enough.',
);
