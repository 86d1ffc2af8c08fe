/** The election timeout of the built-in protocols, which is also assumed for a core that declares none. */
export const defaultElectionTimeoutMs = 1000;

/** Lengthens a wait that suits the default election timeout in proportion to a longer one. Disks and processes get no faster with a shorter one. */
export function scaledWaitMs(waitMs: number, electionTimeoutMs: number = defaultElectionTimeoutMs): number {
  return Math.ceil(waitMs * Math.max(1, electionTimeoutMs / defaultElectionTimeoutMs));
}
