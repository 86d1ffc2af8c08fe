import { all, keyAt } from './cluster.ts';

/** Returns the value of `quorate_node_NAME`. */
export const metric = (node, name: string): number =>
  Number(new RegExp(`^quorate_node_${name} (\\S+)$`, 'mu').exec(node.metrics())?.[1]);

export const totalOf = async (space): Promise<number> => (await all(space.scan())).reduce((sum, { record }) => sum + record, 0);

/**
 * Lets callers at all running nodes move money between the accounts of `startBank`.
 * Returns a function that stops them, and rejects if a transfer has failed.
 */
export async function startTransfers({ cluster, at }, { accounts, callers, names = [...cluster.running.keys()] }) {
  let [isRunning, count] = [true, 0];
  const spaces = [];
  for (const name of names) spaces.push([cluster.node(name), await at(name)]);
  const call = async ([node, space]) => {
    for (;;) {
      if (!isRunning) return;
      const from = (count++ * 7) % accounts;
      const [a, b] = [keyAt(from), keyAt((from + accounts / 2) % accounts)];
      await node.transact([space.step(a, -1), space.step(b, 1)]);
    }
  };
  const ended = Promise.allSettled(Array.from({ length: callers }, (_, i) => call(spaces[i % spaces.length])));
  await cluster.advance(20);
  return async (): Promise<void> => {
    isRunning = false;
    for (const end of await cluster.run(ended)) if (end.status === 'rejected') throw end.reason;
  };
}
