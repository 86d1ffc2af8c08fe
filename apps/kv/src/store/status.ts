/**
 * The outcome of a command or query, which is the first byte of its reply. These numbers are stored in sessions and snapshots, so
 * never change or reuse one.
 */
export const Status = {
  ok: 0,
  compacted: 1,
  futureRevision: 2,
  keyEmpty: 3,
  keyNotFound: 4,
  valueProvided: 5,
  leaseProvided: 6,
  leaseNotFound: 7,
  tooManyOperations: 8,
  duplicateKey: 9,
  invalidSort: 10,
  malformed: 11,
  /** The reply did not fit. A command with this status has taken effect. */
  answerTooLarge: 12,
  unknownMethod: 13,
  leaseExists: 14,
  ttlTooLarge: 15,
  noSpace: 16,
  corrupt: 17,
  permissionDenied: 18,
  invalidToken: 19,
  userEmpty: 20,
  userExists: 21,
  userNotFound: 22,
  roleEmpty: 23,
  roleExists: 24,
  roleNotFound: 25,
  roleNotGranted: 26,
  permissionNotGiven: 27,
  permissionNotGranted: 28,
  noRootUser: 29,
  noRootRole: 30,
  authNotEnabled: 31,
  authFailed: 32,
  invalidAuthChange: 33,
  /** The command changed nothing, because its reply would be too large. */
  writeReadsTooMuch: 34,
  /** The command changed nothing, because there are too many leases, keys of its lease, users or roles. */
  tooManyEntries: 35,
} as const;

/** One of the numbers of {@link Status}. */
export type Status = (typeof Status)[keyof typeof Status];
