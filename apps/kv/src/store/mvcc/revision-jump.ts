/**
 * When the revision jumps to the clock, so that a restored or forced cluster repeats no revision that the lost one has issued. Members
 * restore separately, so the jump waits for a command of the new cluster, whose time they all share. These numbers are stored.
 */
export const RevisionJump = {
  none: 0,
  /** After a forced new cluster. As in etcd, its history stays readable, but only until a write needs a new revision. */
  atNextWrite: 1,
  /** After a restore. The command is usually the one with which a member announces itself, so clients see only the new revisions. */
  atNextCommand: 2,
} as const;

/** One of the numbers of {@link RevisionJump}. */
export type RevisionJump = (typeof RevisionJump)[keyof typeof RevisionJump];

/** Decodes the one byte of a scheduled jump. Returns undefined if the bytes are anything else. */
export function decodeJump(bytes: Uint8Array): RevisionJump | undefined {
  const [jump] = bytes;
  return bytes.length === 1 && (jump === RevisionJump.atNextWrite || jump === RevisionJump.atNextCommand) ? jump : undefined;
}
