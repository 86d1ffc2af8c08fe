/** The raw measurements of `quorate-bench groups`. The report computes every figure from them. */
export interface ManyGroups {
  readonly plan: ManyGroupsPlan;
  readonly processes: GroupsOnProcesses[];
  readonly regions: GroupsInRegions[];
}

/** The sizes of a run. */
export interface ManyGroupsPlan {
  /** The number of groups on the three nodes. */
  readonly groups: number;
  /** How many of them are loaded, and how many plain members they are compared with. */
  readonly busyGroups: number;
  /** The number of groups in virtual time. */
  readonly virtualGroups: number;
  readonly rounds: number;
  readonly sliceMs: number;
  /** How long real nodes get no calls before their groups count as idle. */
  readonly settleMs: number;
  /** The number of writes in flight, over all groups. */
  readonly inFlight: number;
  readonly commandBytes: number;
}

/** What three processes used during one slice of time, together. */
export interface Usage {
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly syncs: number;
  /** The numbers of writes that succeeded and that failed. */
  readonly writes: number;
  readonly failed: number;
}

/** One round: the usage of nodes, and that of the plain members that they are compared with. */
export interface UsagePair {
  readonly nodes: Usage;
  readonly members: Usage;
}

/** What an idle process holds, as the mean of three. */
export interface Footprint {
  /** Heap and buffers, after a garbage collection. */
  readonly bytes: number;
  /** Files, sockets and other descriptors. Absent if the system does not list them. */
  readonly openFiles?: number;
}

/** One protocol on real processes. A part is absent or empty if the run ended before it. */
export interface GroupsOnProcesses {
  readonly protocol: string;
  readonly footprints: Partial<Record<'oneMember' | 'manyMembers' | 'oneGroup' | 'manyGroups', Footprint>>;
  /** All groups against one plain member, without load. */
  readonly idle: UsagePair[];
  /** One group against one plain member, under load. */
  readonly single: UsagePair[];
  /** The busy groups against as many plain members, under load. */
  readonly busy: UsagePair[];
  kill?: Outage;
}

/** The loss of a node or a region. */
export interface Outage {
  /** The number of groups that had their leader there. */
  readonly led: number;
  /** The time from the loss until half of the groups, and until all of them, have acknowledged a write. */
  readonly medianMs: number;
  readonly lastMs: number;
}

/** One protocol in virtual time. */
export interface GroupsInRegions {
  readonly protocol: string;
  readonly latencies: readonly RegionLatency[];
  readonly silence: Outage & { readonly region: string; readonly roundTripMs: number };
  readonly growth: Growth;
}

/** The time that a write takes from one region to a group whose leader is in another, or in the same. */
export interface RegionLatency {
  readonly caller: string;
  readonly leader: string;
  /** The round trip to the leader, plus that from the leader to its nearest quorum. */
  readonly expectedMs: number;
  /** The first write into a quiescent group, and the median of those that follow. */
  readonly firstMs: number;
  readonly medianMs: number;
}

/** What a fourth node holds once the placer has finished, and how the calls fared until then. */
export interface Growth {
  readonly replicaShare: number;
  readonly leaderShare: number;
  /** The time from the node's start until the last change. */
  readonly ms: number;
  readonly calls: number;
  readonly failed: number;
}
