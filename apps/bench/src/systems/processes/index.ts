/**
 * Starts real Quorate, etcd and ZooKeeper processes on loopback for demos, tests and benchmarks, and provides a minimal etcd
 * client.
 *
 * @packageDocumentation
 */

export { startLockEnsemble } from './ensemble.ts';
export type { Ensemble, LockEnsembleOptions } from './ensemble.ts';
export type { CompareAndPut, EtcdConnection, ReadOptions } from './etcd-connection.ts';
export { startEtcd } from './etcd-server.ts';
export type { EtcdOptions, EtcdServer } from './etcd-server.ts';
export { etcdctl } from './etcdctl.ts';
export type { EtcdctlOptions, EtcdctlResult } from './etcdctl.ts';
export { startCluster } from './member-cluster.ts';
export type { MemberCluster, MemberClusterOptions } from './member-cluster.ts';
export type { ClusterPlan, MemberPlan, MemberProcess } from './member-process.ts';
export { startZooKeeper } from './zookeeper-servers.ts';
export type { ZooKeeperOptions } from './zookeeper-servers.ts';
