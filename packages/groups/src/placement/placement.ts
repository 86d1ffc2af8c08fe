/** A kind of failure domain: a set of nodes that may fail together. */
export type FailureDomain = 'machine' | 'zone' | 'region';

/** Where the replicas of a group should be. */
export interface Placement {
  /** The number of voters. Default: 3, or 1 until three nodes can hold the group. It does not fall back to 1 when nodes are lost. */
  readonly replicas?: 1 | 3 | 5 | undefined;
  /**
   * The kind of failure domain whose loss the group must survive: no one of them holds so many voters that the others lack a quorum.
   * Default: the widest that the nodes allow.
   */
  readonly survive?: FailureDomain | undefined;
  /** The regions that the group's data must stay in. Default: all. */
  readonly regions?: readonly string[] | undefined;
  /** The region that has the leader, as long as a voter there is healthy. Default: none. */
  readonly leaderRegion?: string | undefined;
}

/** Where a node runs. A zone is identified by its region and its name, and a machine by its zone and its name. */
export interface Locality {
  readonly region: string;
  readonly zone: string;
  readonly machine: string;
}
