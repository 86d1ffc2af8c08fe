import type { NodeServiceDefinition } from '@quorate/server/service';

/** The operator of this service has routes, tags and flags, where a program has the calls and options of a node. */
export const tableTerms: NonNullable<NodeServiceDefinition['terms']> = {
  drainFirst: 'POST to /v1/members/ID/drain first',
  followDrain: 'ask again to keep waiting, see /v1/partitions for the reason, or POST to /v1/members/ID/undrain',
  listNodes: 'GET /v1/members',
  forceRemoval: 'add ?force=true. Those partitions then refuse writes and consistent reads for good.',
  groupList: '/v1/partitions',
  space: 'table',
  records: () => 'tables',
  regions: 'quorate:regions',
  leaderRegion: 'quorate:leader-region',
  replicas: 'quorate:replicas',
  survive: 'quorate:survive',
  locality: (kind) => `the flag --${kind}`,
};
