/**
 * The advice about the administration of nodes. Code that fails writes the wording for `node`. The operator is that of the table
 * service, who has routes instead of calls.
 */
export const nodeAdvice = {
  drainFirst: { node: 'Call drain first', operator: 'POST to /v1/members/ID/drain first' },
  followDrain: {
    node: 'call listGroups to see why, or undrain',
    operator: 'ask again to keep waiting, see /v1/partitions for the reason, or POST to /v1/members/ID/undrain',
  },
  seeHealth: { node: 'See its health in listGroups', operator: 'See its health in /v1/partitions' },
  findPartition: { node: 'without a quorum in listGroups', operator: 'without a quorum in /v1/partitions' },
  listNodes: { node: 'Call listNodes', operator: 'GET /v1/members' },
  forceRemoval: {
    node: 'pass { force: true }, and then revive, restore or drop those groups.',
    operator: 'add ?force=true. Those partitions then refuse writes and consistent reads for good.',
  },
  ofSpace: { node: ' of the space ', operator: ' of the table ' },
} as const;

/** The advice in `E_PLACEMENT`. The operator of the table service has tags and flags instead of options. */
export const placementAdvice = {
  records: { node: 'the records "{}"', operator: 'tables' },
  leaderRegion: { node: 'leaderRegion', operator: 'quorate:leader-region' },
  changeRegions: { node: 'change regions', operator: 'change quorate:regions' },
  correctRegions: { node: 'correct regions', operator: 'correct quorate:regions' },
  raiseReplicas: { node: 'Raise replicas', operator: 'Raise quorate:replicas' },
  lowerReplicas: { node: 'lower replicas', operator: 'lower quorate:replicas' },
  omitSurvive: { node: 'omit survive', operator: 'omit quorate:survive' },
  setSurvive: { node: 'set survive', operator: 'set quorate:survive' },
  locality: { node: 'the option {} of openNode', operator: 'the flag --{}' },
} as const;

/** The causes of `E_PLACEMENT` that the table service tells apart. An error has no field for its cause. */
export const placementCauses = {
  fullNodes: 'Full nodes take no new replicas',
  regions: 'regions allows only',
} as const;

/** The refusal of a change of protocol on nodes. */
export const nodesKeepProtocol =
  'nodes cannot change their protocol. Restore a backup into a new cluster that runs the other one.';
