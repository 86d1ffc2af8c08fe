/**
 * A snapshot is a head and then items, each of which begins with a byte for its kind. Numbers are varints, bytes carry their length.
 *
 *     head     'Q' 'K' 'V', the version, revision, compacted + 1
 *     member   1, a Member of etcd's API
 *     key      2, the key; keys rise
 *     version  3, of the key before it: modRevision, sub, createRevision, version, the value; revisions rise
 *     end      0, number of versions
 *
 * Version 2 adds these. The first five come before the keys, and hold a message of etcd.proto.
 *
 *     settings       4, a StoredSettings and an optional StoredTimes
 *     user           5, a StoredUser
 *     role           6, a StoredRole
 *     token          7, a StoredToken
 *     lease          8, a StoredLease
 *     leasedVersion  9, the high and the low 32 bits of a lease, then as a version
 *
 * State machine version 4 adds an item before the keys, only while a jump of the revision is scheduled.
 *
 *     jump  10, the byte of a RevisionJump
 */
export const snapshotMagic: readonly number[] = [0x51, 0x4b, 0x56];

/** The kinds of items. */
export const Item = {
  end: 0,
  member: 1,
  key: 2,
  version: 3,
  settings: 4,
  user: 5,
  role: 6,
  token: 7,
  lease: 8,
  leasedVersion: 9,
  jump: 10,
} as const;

/** Creates the error for a truncated or corrupt snapshot. */
export function malformedSnapshot(what: string): Error {
  return new Error(
    `E_SNAPSHOT_MALFORMED: the snapshot cannot be restored: ${what}. Pass a complete snapshot written by this state machine.`,
  );
}
