/** The regions of a geo-distributed cluster, which has one member in each. */
export interface Regions {
  /** Where the figures come from. */
  readonly source: string;
  readonly names: readonly string[];
  /** A symmetric matrix of round-trip times, with rows and columns in the order of `names`. */
  readonly roundTripsMs: readonly (readonly number[])[];
}

/** Five cloud regions on four continents, chosen so that every leader location gives different latencies. */
export const fiveRegions: Regions = {
  source: 'public inter-region round-trip times, 2017',
  names: ['Virginia', 'Oregon', 'Ireland', 'Tokyo', 'São Paulo'],
  roundTripsMs: [
    [0, 87, 81, 145, 120],
    [87, 0, 137, 89, 183],
    [81, 137, 0, 212, 191],
    [145, 89, 212, 0, 257],
    [120, 183, 191, 257, 0],
  ],
};

/** The first three of {@link fiveRegions}. */
export const threeRegions: Regions = {
  source: fiveRegions.source,
  names: fiveRegions.names.slice(0, 3),
  roundTripsMs: fiveRegions.roundTripsMs.slice(0, 3).map((row) => row.slice(0, 3)),
};

/**
 * Predicts the latency of a write: the round trip from the client's region to the leader, plus the leader's round trip to the
 * farthest member of its nearest quorum. `writeQuorum` includes the leader.
 */
export function expectedLatencyMs({ roundTripsMs }: Regions, client: number, leader: number, writeQuorum: number): number {
  const fromLeader = (roundTripsMs[leader] ?? []).filter((_, position) => position !== leader).toSorted((a, b) => a - b);
  return (roundTripsMs[client]?.[leader] ?? 0) + (fromLeader[writeQuorum - 2] ?? 0);
}
