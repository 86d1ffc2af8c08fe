export { counter, protocols, TestCluster } from '../../../../tests/support/node-cluster.ts';
export type { ClusterOptions } from '../../../../tests/support/node-cluster.ts';
