/** The election timeout of the built-in protocols, which is also assumed for a core that declares none. */
export const defaultElectionTimeoutMs = 1000;

/** Lengthens a wait that suits the default election timeout in proportion to a longer one. Disks and processes get no faster with a shorter one. */
export function scaledWaitMs(waitMs: number, electionTimeoutMs: number = defaultElectionTimeoutMs): number {
  return Math.ceil(waitMs * Math.max(1, electionTimeoutMs / defaultElectionTimeoutMs));
}

/** Returns how long a starting member waits for a peer that may know more. A short election timeout does not make a peer redial sooner. */
export function defaultGraceMs(electionTimeoutMs?: number): number {
  return scaledWaitMs(1000, electionTimeoutMs);
}

/** Returns the timers of a built-in protocol that is given only its election timeout. */
export function defaultTimers(electionTimeoutMs: number = defaultElectionTimeoutMs): {
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
} {
  return { electionTimeoutMs, heartbeatMs: Math.ceil(electionTimeoutMs / 10) };
}
