import { createCluster, type LaunchedCluster, type LaunchedMember, type LaunchOptions } from '@quorate/bench/internal';
import { serviceProgram } from './service-programs.ts';

/** The options of {@link startTableCluster}. */
export type TableClusterOptions = LaunchOptions;

/** One node of `quorate-table`. */
export type TableClusterNode = LaunchedMember;

/** A cluster of `quorate-table` processes. */
export interface TableCluster extends Pick<LaunchedCluster, 'directory' | 'join'> {
  readonly nodes: readonly TableClusterNode[];
  /** Kills all nodes and removes the directory. */
  close(): Promise<void>;
}

/** Starts a cluster with the nodes n1, n2 and so on, and waits until all are healthy. */
export async function startTableCluster(options: TableClusterOptions = {}): Promise<TableCluster> {
  const cluster = await createCluster(serviceProgram('table'), options);
  await cluster.serve();
  return { ...cluster, nodes: cluster.members, close: () => cluster.close() };
}
