/** The operations of ZooKeeper's client protocol, by their numbers on the wire. */
export const opCodes = {
  closeSession: -11,
  error: -1,
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getAcl: 6,
  setAcl: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  getChildren2: 12,
  check: 13,
  multi: 14,
  create2: 15,
  reconfig: 16,
  checkWatches: 17,
  removeWatches: 18,
  createContainer: 19,
  deleteContainer: 20,
  createTtl: 21,
  multiRead: 22,
  auth: 100,
  setWatches: 101,
  sasl: 102,
  getEphemerals: 103,
  getAllChildrenNumber: 104,
  setWatches2: 105,
  addWatch: 106,
  whoAmI: 107,
  /** An extension of this service, which tells `migrate` whether a znode is a container or has a TTL. */
  getLifetime: 7001,
  /** An extension of this service, which tells `migrate` how many named locks are held. They are no znodes. */
  countNamedLocks: 7002,
} as const;

/** The error codes of replies. All are ZooKeeper's own, because its clients throw on a code that they do not know. */
export const errorCodes = {
  ok: 0,
  runtimeInconsistency: -2,
  marshalling: -5,
  unimplemented: -6,
  badArguments: -8,
  newConfigNoQuorum: -13,
  reconfigInProgress: -14,
  noNode: -101,
  noAuth: -102,
  badVersion: -103,
  noChildrenForEphemerals: -108,
  nodeExists: -110,
  notEmpty: -111,
  sessionExpired: -112,
  invalidAcl: -114,
  authFailed: -115,
  notReadOnly: -119,
  noWatcher: -121,
  reconfigDisabled: -123,
  saslRequired: -124,
  quotaExceeded: -125,
} as const;

/** One of {@link errorCodes}. */
export type ErrorCode = (typeof errorCodes)[keyof typeof errorCodes];

/** The reserved xids, which are not part of a client's request sequence. */
export const specialXids = { notification: -1, ping: -2, auth: -4, setWatches: -8 } as const;

/** The flags of a create. They are an enumeration, not bits. */
export const createFlags = {
  persistent: 0,
  ephemeral: 1,
  sequential: 2,
  ephemeralSequential: 3,
  container: 4,
  ttl: 5,
  sequentialTtl: 6,
} as const;

/** The types of watch events. */
export const eventTypes = { created: 1, deleted: 2, dataChanged: 3, childrenChanged: 4 } as const;

/** The permission bits of an ACL entry. */
export const permissions = { read: 1, write: 2, create: 4, delete: 8, admin: 16, all: 31 } as const;

/** A version that matches every version. */
export const anyVersion = -1;
