import { ensembleCluster } from '../../../systems/cluster/ensemble-cluster.ts';
import { startEtcdCluster } from '../../../systems/cluster/etcd-cluster.ts';
import { memberProgram, startQuorate } from '../../../systems/cluster/quorate-cluster.ts';
import type { RunningCluster } from '../../../systems/cluster/running-cluster.ts';
import { startLockEnsemble } from '../../../systems/processes/ensemble.ts';
import { startZooKeeper } from '../../../systems/processes/zookeeper-servers.ts';
import type { ClusterName } from './stages.ts';

/** The settings needed to start a cluster of any product. */
export interface ProductOptions {
  readonly protocol: string;
  /** The parent directory for the members' data. */
  readonly directory: string;
  readonly etcd: string;
  /** The directory with ZooKeeper's jars. */
  readonly zookeeper: string;
}

const size = 3;
/** The quota is raised, because a fast run of `etcdctl check perf` comes near the default of 2 GiB. */
const quota = `--quota-backend-bytes=${8 * 2 ** 30}`;

/** Starts three members with file storage and default flags except for the quota, and resolves once they serve. */
export async function startProduct(name: ClusterName, options: ProductOptions): Promise<RunningCluster> {
  const { protocol, directory: parent } = options;
  if (name === 'lock') return ensembleCluster(await startLockEnsemble({ size, protocol, parent }));
  // Use the same heap size as ZooKeeper's own start script.
  if (name === 'zookeeper')
    return ensembleCluster(await startZooKeeper({ jars: options.zookeeper, size, parent, javaFlags: ['-Xmx1000m'] }));
  if (name === 'etcd') return startEtcdCluster({ size, parent, program: options.etcd, extraFlags: [quota] });
  const transport = name === 'zeromq' ? 'zeromq' : 'tcp';
  return startQuorate({
    system: { protocol, transport, storage: 'file', members: size, door: 'grpc' },
    program: memberProgram(),
    directory: parent,
    flags: name === 'node-http2' ? [quota, '--http2-server=node'] : [quota],
  });
}
