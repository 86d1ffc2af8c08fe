/**
 * The first byte of every command and query, which says how to interpret the rest. These numbers are stored in logs, so never
 * change or reuse one.
 */
export const Method = {
  /** Followed by etcd's PutRequest, DeleteRangeRequest, TxnRequest or CompactionRequest. */
  put: 1,
  deleteRange: 2,
  txn: 3,
  compact: 4,
  /** Followed by a `Member` with id, name and client URLs. It does not increase the revision. */
  memberAttributes: 5,
  /** These are queries. `rangeQuery` is followed by etcd's RangeRequest, and `txnQuery` by a read-only TxnRequest. */
  rangeQuery: 16,
  txnQuery: 17,
  /** Takes no argument. The reply is a MemberListResponse with the attributes that members have published. */
  membersQuery: 18,
  /** Takes no argument. The reply is a StatusResponse with the store's size. */
  sizeQuery: 19,

  // All methods below need version 2 of the state machine. Unless noted otherwise, each is followed by etcd's request of the same
  // name.

  /** Followed by a `UserRequest`, which holds another command or query. */
  asUser: 32,
  alarm: 33,
  leaseGrant: 34,
  leaseRevoke: 35,
  /**
   * Followed by lease ids of eight bytes each, big-endian. The reply has the TTL of each as a float64, or 0 if the lease does not
   * exist.
   */
  leaseRenew: 36,
  /** It changes nothing, but logs hold it. The server asks `timeToLiveQuery` instead. */
  leaseTimeToLive: 37,
  /** Followed by a `StoredLease`. Revokes that lease, unless it has been renewed since. */
  leaseExpire: 38,
  /** Takes no argument. A new leader sends it to reset every lease to its full TTL. */
  leaseExtendAll: 39,
  authEnable: 48,
  authDisable: 49,
  /** Followed by a `StoredToken`. */
  tokenAdd: 50,
  /** The requests of these two methods carry the password's hash, never the password. */
  userAdd: 51,
  userChangePassword: 52,
  userDelete: 53,
  userGrantRole: 54,
  userRevokeRole: 55,
  roleAdd: 56,
  roleDelete: 57,
  roleGrantPermission: 58,
  roleRevokePermission: 59,
  /** Needs version 4. Followed by the byte of a `RevisionJump`, which it schedules. */
  recover: 64,
  alarmsQuery: 96,
  leasesQuery: 97,
  authStatusQuery: 98,
  userQuery: 99,
  usersQuery: 100,
  roleQuery: 101,
  rolesQuery: 102,
  /** Followed by the cluster time as a big-endian float64, and then by etcd's LeaseTimeToLiveRequest. */
  timeToLiveQuery: 103,
} as const;

/** One of the numbers of {@link Method}. */
export type Method = (typeof Method)[keyof typeof Method];

/** Builds a command or query by putting the method byte in front of an encoded request. */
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
