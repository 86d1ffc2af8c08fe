import { TestCluster } from '../../../groups/test/support/cluster.ts';
import { resolveShardNodeOptions, startShardNode } from '../../src/assembly.ts';

export { protocols } from '../../../groups/test/support/cluster.ts';

export const account = {
  apply: (balance = 0, amount: number) =>
    balance + amount < 0 ? { refuse: 'overdrawn' } : { record: balance + amount, reply: balance + amount },
};

/** Does what the command says: it is the result of `apply`. */
export const scripted = { apply: (_record: unknown, result: object) => result };

/** Starts nodes with spaces in virtual time. `options` are those of all nodes. */
export function startCluster({ options = {}, ...rest } = {}) {
  return TestCluster.start({
    ...rest,
    options: { records: { account, scripted }, ...options },
    start: (given) => startShardNode(resolveShardNodeOptions(given)),
  });
}

export const keyAt = (i: number): string => `k${String(i).padStart(3, '0')}`;

export async function all(entries: AsyncIterable<unknown>) {
  const found = [];
  for await (const entry of entries) found.push(entry);
  return found;
}

/** The states of the running replicas of all partitions. */
export function states(cluster) {
  return [...cluster.running.values()].flatMap(({ shards }) =>
    [...shards.partitions.running.values()].map(({ machine }) => machine.state),
  );
}

/** True if no split is under way or due, and no transaction is remembered. */
export function isSettled(cluster): boolean {
  const [{ context, shards }] = cluster.running.values();
  const isSplit = [...context.directory.groups.values()].every(({ partition }) => partition?.splitFrom === undefined);
  const isSmall = ({ bytes, records }) => bytes <= shards.options.partitionBytes || records.size === 1;
  return (
    isSplit && states(cluster).every((state) => isSmall(state) && state.transactions.size + state.reservations.all.size === 0)
  );
}

/** Starts a cluster whose space `accounts` has so many accounts of 100, in partitions of at most four. */
export async function startBank(count: number, { options, placement, ...rest } = {}) {
  const cluster = await startCluster({ ...rest, options: { partitionBytes: 1024, ...options } });
  const [{ node }] = cluster.running.values();
  const accounts = await cluster.run(node.createSpace('accounts', { records: 'account', placement }));
  await cluster.run(node.transact(Array.from({ length: count }, (_, i) => accounts.step(keyAt(i), 100))));
  await cluster.until(() => isSettled(cluster));
  const at = (name: string) =>
    cluster.run(cluster.node(name).openSpace('accounts', { records: 'account', consistency: 'local' }));
  return { cluster, node, accounts, at };
}
