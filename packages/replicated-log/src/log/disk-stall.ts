/** A disk counts as stalled if a write takes this many election timeouts, which is far more than a merely slow disk needs. */
const stalledDiskTimeouts = 5;
/**
 * A disk that has completed a write within this many election timeouts is working through a backlog. The other members have the
 * same backlog, so an election would only add to the delay. A write waits for at most the one before it unless there is a backlog,
 * so less than half of `stalledDiskTimeouts` excuses no disk that is slow for every write.
 */
const progressTimeouts = 2;

/** True if the oldest write has been in flight for so long that this member is useless to a quorum, and must not lead. */
export function isDiskStalled(
  state: { readonly now: number; readonly persistedAt: number; readonly writesInFlight: readonly { readonly since: number }[] },
  electionTimeoutMs: number,
): boolean {
  const { now, persistedAt } = state;
  const oldest = state.writesInFlight[0];
  if (oldest === undefined || now - persistedAt < progressTimeouts * electionTimeoutMs) return false;
  return now - oldest.since >= stalledDiskTimeouts * electionTimeoutMs;
}
