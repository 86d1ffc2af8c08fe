import { TestCluster } from '../../../../tests/support/node-cluster.ts';
import { isSettled, start } from '../../../../tests/support/shard-cluster.ts';

export { protocols } from '../../../../tests/support/node-cluster.ts';
export { isSettled, states } from '../../../../tests/support/shard-cluster.ts';

export const account = {
  apply: (balance = 0, amount: number) =>
    balance + amount < 0 ? { refuse: 'overdrawn' } : { record: balance + amount, reply: balance + amount },
};

/** Does what the command says: it is the result of `apply`. */
export const scripted = { apply: (_record: unknown, result: object) => result };

/** Starts nodes with spaces in virtual time. `options` are those of all nodes. */
export function startCluster({ options = {}, ...rest } = {}) {
  return TestCluster.start({ ...rest, start, options: { records: { account, scripted }, ...options } });
}

export const keyAt = (i: number): string => `k${String(i).padStart(3, '0')}`;

export async function all(entries: AsyncIterable<unknown>) {
  const found = [];
  for await (const entry of entries) found.push(entry);
  return found;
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
