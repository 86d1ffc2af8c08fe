import { resolveShardNodeOptions, startShardNode } from '../../packages/shards/src/api/open-node.ts';
import type { PartitionState } from '../../packages/shards/src/partition/partition-state.ts';

/** The option `start` of a `TestCluster` whose nodes have spaces. */
export const start = (given: object): ReturnType<typeof startShardNode> => startWith()(given);

/** The same, for nodes that get a platform, as those of a service do. */
export const startWith =
  (platform?: Parameters<typeof startShardNode>[1]) =>
  (given: object): ReturnType<typeof startShardNode> =>
    startShardNode(resolveShardNodeOptions(given), platform);

type Cluster = { readonly running: ReadonlyMap<string, Awaited<ReturnType<typeof start>>> };

/** The states of the running replicas of all partitions. */
export function states(cluster: Cluster): PartitionState[] {
  return [...cluster.running.values()].flatMap(({ shards }) =>
    [...shards.partitions.running.values()].map(({ machine }) => machine.state),
  );
}

/** True if no split is under way or due, and no transaction is remembered. */
export function isSettled(cluster: Cluster): boolean {
  const [{ context, shards }] = [...cluster.running.values()] as [Awaited<ReturnType<typeof start>>];
  const isSplit = [...context.directory.groups.values()].every(({ partition }) => partition?.splitFrom === undefined);
  const isAtRest = ({ bytes, records, transactions, reservations }: PartitionState) =>
    (bytes <= shards.options.partitionBytes || records.size === 1) && transactions.size + reservations.all.size === 0;
  return isSplit && states(cluster).every(isAtRest);
}
