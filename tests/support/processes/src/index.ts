/**
 * Helpers that start real member processes on loopback for demos and tests. Most are re-exported from `@quorate/bench/processes`.
 *
 * @packageDocumentation
 */

export { etcdctl, startCluster, startEtcd, startLockEnsemble, startZooKeeper } from '@quorate/bench/processes';
export {
  connectEtcd,
  createUnaryCaller,
  EtcdError,
  fourLetterWord,
  freePorts,
  hasProgram,
  startMember,
} from '@quorate/bench/internal';
export type {
  ClusterPlan,
  CompareAndPut,
  Ensemble,
  EtcdConnection,
  EtcdOptions,
  EtcdctlOptions,
  EtcdctlResult,
  EtcdServer,
  LockEnsembleOptions,
  MemberCluster,
  MemberClusterOptions,
  MemberPlan,
  MemberProcess,
  ReadOptions,
  ZooKeeperOptions,
} from '@quorate/bench/processes';
export type { UnaryCaller } from '@quorate/bench/internal';
export { createAuthority } from './authority.ts';
export type { Authority, IssuedFiles } from './authority.ts';
export { startHealthCluster } from './health-cluster.ts';
export type { HealthCluster, HealthClusterOptions, HealthMember } from './health-cluster.ts';
export { startTableCluster } from './table-cluster.ts';
export type { TableCluster, TableClusterNode, TableClusterOptions } from './table-cluster.ts';
export { callRedis, hasRedis, startRedis } from './redis-server.ts';
export type { RedisOptions, RedisServer, RedisValue } from './redis-server.ts';
export { startRedisGroup, startRedisWriter } from './redis-group.ts';
export type { RedisGroup, RedisGroupOptions, RedisWriter } from './redis-group.ts';
export { hasNamespaces, openHosts } from './network-hosts.ts';
export type { NetworkHosts } from './network-hosts.ts';
export { createCluster, spawnMember } from '@quorate/bench/internal';
export type { LaunchedCluster, LaunchedMember, LaunchOptions, ServiceProgram } from '@quorate/bench/internal';
export { serviceProgram, tableEngine } from './service-programs.ts';
export { LargeTable } from './large-table.ts';
