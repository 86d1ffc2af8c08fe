import type { Stamp } from '@quorate/interface';

/** The state machine version that limits what one session owns, because its end frees all of that in one step. */
export const sessionLimitsVersion = 5;

/** True if the limits of {@link sessionLimitsVersion} apply to the command with this stamp. */
export function limitsSessions({ version = sessionLimitsVersion }: Stamp): boolean {
  return version >= sessionLimitsVersion;
}

/**
 * The limits of the lock service. They affect the result of commands, so they are part of the log format and cannot be
 * configured: members with different limits would diverge.
 */
export const lockLimits = {
  /** The minimum and maximum TTL of a session. */
  minTtlMs: 100,
  maxTtlMs: 3_600_000,
  /** The maximum lock delay. */
  maxDelayMs: 60_000,
  /** The maximum length of a lock or session name, in UTF-16 code units. A lock name must not be empty. */
  nameLength: 512,
  /** The largest metadata of a session, a holder or a waiter, and the largest value of an election's leader. */
  metadataBytes: 4_096,
  sessions: 65_536,
  locks: 65_536,
  /** The maximum number of concurrent holders of one lock: readers, or semaphore permits in use. */
  holders: 4_096,
  waiters: 4_096,
  /** The maximum number of requests that hold or wait, over all locks. */
  claims: 131_072,
  /** The maximum number of grants and waits of one session. */
  sessionClaims: 16_384,
  /** The maximum number of re-entrant requests that share one grant. */
  shares: 64,
  /**
   * The number of finished requests that are remembered per session, to deduplicate retries. For older ones only the highest
   * request number is kept, and any new request up to that number is refused.
   */
  finishedRequests: 32,
  /** The maximum number of entries in one reply: locks in a list, holders and waiters of a lock, or edges of the wait graph. */
  listed: 1_000,
  /** The maximum number of holders that a list of locks shows for each lock. */
  listedHolders: 8,
} as const;
