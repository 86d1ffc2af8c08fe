import type { RunningCluster } from '../systems/cluster/running-cluster.ts';
import type { ChildProcesses } from './child-processes.ts';
import type { ChildOptions } from './child/request-child.ts';
import { LoadGenerator } from './load/load-generator.ts';

/** How to start a cluster and its load process. */
export interface LoadedCluster {
  readonly start: () => Promise<RunningCluster>;
  /** Set if the load process runs a user's workload. */
  readonly loadGuard?: ChildOptions['guard'];
}

/** Starts a cluster and a load process, runs `work` under the cluster's supervisor, and always stops both. */
export function underLoad<T>(
  children: ChildProcesses,
  { start, loadGuard }: LoadedCluster,
  work: (cluster: RunningCluster, generator: LoadGenerator) => Promise<T>,
): Promise<T> {
  return children.using(start, (cluster) =>
    children.using(
      () => new LoadGenerator(loadGuard),
      (generator) => cluster.supervisor?.during(() => work(cluster, generator)) ?? work(cluster, generator),
    ),
  );
}
