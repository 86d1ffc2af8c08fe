/** The limits of the znode tree. Like `lockLimits`, they are part of the log format and cannot be configured. */
export const treeLimits = {
  /** The total size of all znodes above which writes that grow the tree are refused. */
  bytes: 2_147_483_648,
  /** The maximum TTL of a znode: 2⁴⁰ − 1, as in ZooKeeper. */
  maxTtlMs: 1_099_511_627_775,
  /** The age at which a container that never had a child is removed. */
  unusedContainerMs: 300_000,
  /** The maximum number of containers and expired znodes that one command deletes. From version 5, by their weight. */
  reaped: 10_000,
  /** The maximum weight of a session's ephemeral znodes. */
  ephemerals: 10_000,
  /** The number of children at which a znode takes no more node locks, because each acquire reads all their names. */
  lockChildren: 20_000,
} as const;

/** What a znode counts against the limits of one step. Deleting it takes time for each character and each level of its path. */
export function weightOf(pathLength: number): number {
  return Math.ceil(pathLength / 128);
}
