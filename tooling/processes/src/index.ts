/**
 * Real member processes on loopback for demonstrations and tests. The code is that of `quorate-bench`.
 *
 * @packageDocumentation
 */

export {
  connectEtcd,
  createUnaryCaller,
  EtcdError,
  etcdctl,
  freePorts,
  hasProgram,
  startCluster,
  startEtcd,
  startMember,
} from '@quorate/bench/processes';
export type {
  ClusterPlan,
  CompareAndPut,
  EtcdConnection,
  EtcdOptions,
  EtcdctlOptions,
  EtcdctlResult,
  EtcdServer,
  MemberCluster,
  MemberClusterOptions,
  MemberPlan,
  MemberProcess,
  ReadOptions,
  UnaryCaller,
} from '@quorate/bench/processes';
export { createAuthority } from './authority.ts';
export type { Authority, IssuedFiles } from './authority.ts';
export { fourLetterWord, startLockEnsemble } from './ensemble.ts';
export type { Ensemble, LockEnsembleOptions } from './ensemble.ts';
export { startZooKeeper } from './zookeeper-servers.ts';
export type { ZooKeeperOptions } from './zookeeper-servers.ts';
