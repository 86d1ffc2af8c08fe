/**
 * The first byte of every command and query, which determines the content of the other bytes. The numbers are stored in logs: append only.
 */
export const Method = {
  /** Followed by etcd's PutRequest, DeleteRangeRequest, TxnRequest or CompactionRequest. */
  put: 1,
  deleteRange: 2,
  txn: 3,
  compact: 4,
  /** Followed by a `Member` with id, name and client URLs. Such a command takes no revision. */
  memberAttributes: 5,
  /** Queries. `rangeQuery`: followed by etcd's RangeRequest. `txnQuery`: followed by a TxnRequest that changes nothing. */
  rangeQuery: 16,
  txnQuery: 17,
  /** No further bytes. The answer is a MemberListResponse with the attributes that members published. */
  membersQuery: 18,
  /** No further bytes. The answer is a StatusResponse with the sizes. */
  sizeQuery: 19,

  // All later methods need version 2 of the state machine. Without a comment, etcd's request of that name follows.

  /** Followed by a `UserRequest`, which holds another command or query. */
  asUser: 32,
  alarm: 33,
  leaseGrant: 34,
  leaseRevoke: 35,
  /** Followed by ids of eight bytes, big-endian. The answer has the TTL of each as a float64; 0: there is no such lease. */
  leaseRenew: 36,
  /** A command, because only commands know the cluster's time. */
  leaseTimeToLive: 37,
  /** Followed by a `StoredLease`. Revokes it unless it has had another renewal. */
  leaseExpire: 38,
  /** No further bytes. A new leader gives every lease its full time again. */
  leaseExtendAll: 39,
  authEnable: 48,
  authDisable: 49,
  /** Followed by a `StoredToken`. */
  tokenAdd: 50,
  /** These two requests carry only the hash of a password. */
  userAdd: 51,
  userChangePassword: 52,
  userDelete: 53,
  userGrantRole: 54,
  userRevokeRole: 55,
  roleAdd: 56,
  roleDelete: 57,
  roleGrantPermission: 58,
  roleRevokePermission: 59,
  alarmsQuery: 96,
  leasesQuery: 97,
  authStatusQuery: 98,
  userQuery: 99,
  usersQuery: 100,
  roleQuery: 101,
  rolesQuery: 102,
} as const;

/** One of the numbers of {@link Method}. */
export type Method = (typeof Method)[keyof typeof Method];

/** Builds a command or a query. */
export function withMethod(method: Method, message: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(1 + message.length);
  bytes[0] = method;
  bytes.set(message, 1);
  return bytes;
}

/** True for a command that members with version 1 of the state machine cannot apply. */
export function needsVersion2(command: Uint8Array): boolean {
  return (command[0] ?? 0) >= Method.asUser;
}
