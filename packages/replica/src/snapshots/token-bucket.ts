/**
 * After this long without a commit, throttling stops. Either no client would be slowed down, or the cluster is waiting for this
 * learner.
 */
export const idleMs = 500;

/** The allowance of one member, or of all replicas of a node. */
export interface TokenBucket {
  readonly bytesPerMs: number;
  /** The number of bytes that may be read now. It is negative after an entry that exceeded it, and capped at each refill. */
  allowance: number;
  refilledAtMs: number;
  idleAtMs: number;
}

/** Creates a full bucket. */
export function createBucket(bytesPerSecond: number): TokenBucket {
  return { bytesPerMs: bytesPerSecond / 1000, allowance: Number.POSITIVE_INFINITY, refilledAtMs: 0, idleAtMs: 0 };
}

/** Records that commands are being committed, so that learners are throttled. */
export function noteCommit(bucket: TokenBucket, now: number): void {
  bucket.idleAtMs = now + idleMs;
}
