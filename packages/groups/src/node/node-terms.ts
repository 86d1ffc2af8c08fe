/** The words with which a node's errors name its calls and options. A service on nodes has routes, flags or tags in their place. */
export interface NodeTerms {
  readonly drainFirst: string;
  readonly followDrain: string;
  readonly listNodes: string;
  readonly forceRemoval: string;
  /** Where the health of a group is shown. */
  readonly groupList: string;
  /** What a space is called. */
  readonly space: string;
  /** Names a kind of records. */
  records(key: string): string;
  /** The names of the fields of a placement. */
  readonly regions: string;
  readonly leaderRegion: string;
  readonly replicas: string;
  readonly survive: string;
  /** Names the setting for a node's region, zone or machine. */
  locality(kind: string): string;
}

/** The terms of a program that calls `openNode`. */
export const programTerms: NodeTerms = {
  drainFirst: 'Call drain first',
  followDrain: 'call listGroups to see why, or undrain',
  listNodes: 'Call listNodes',
  forceRemoval: 'pass { force: true }, and then revive, restore or drop those groups.',
  groupList: 'listGroups',
  space: 'space',
  records: (key) => `the records "${key}"`,
  regions: 'regions',
  leaderRegion: 'leaderRegion',
  replicas: 'replicas',
  survive: 'survive',
  locality: (kind) => `the option ${kind} of openNode`,
};
