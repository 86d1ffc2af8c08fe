import { expect, test } from 'vitest';
import { account, all, isSettled, keyAt, protocols, startBank, startCluster } from './support/cluster.ts';

/** Like `account`, but 0 closes the account. */
const closable = {
  apply: (balance: number | undefined, amount: number) => (amount === 0 ? { delete: true } : account.apply(balance, amount)),
};
const records = { account: closable };
const groupsAt = (cluster, name = 'n1'): number => cluster.get(name).context.directory.groups.size;

test.each(protocols)('%s: emptied partitions merge while calls go on, and records keep their versions', async (_name, core) => {
  const { cluster, node, accounts, at } = await startBank(16, { core, options: { records } });
  const [first, last] = [keyAt(0), keyAt(15)];
  const [other, kept] = [await at('n2'), await cluster.run(accounts.read(keyAt(0)))];
  await cluster.run(accounts.execute(keyAt(7), 1));
  const deleted = await cluster.run(accounts.read(keyAt(7)));
  await cluster.run(node.transact(Array.from({ length: 14 }, (_, i) => accounts.step(keyAt(i + 1), 0))));
  for (let balance = 101; groupsAt(cluster) > 1; balance++) {
    const calls = [other.execute(last, 1), other.read(first), all(other.scan({ reverse: true }))];
    expect(await cluster.run(Promise.all(calls))).toMatchObject([balance, kept, [{ key: last }, { key: first }]]);
    await cluster.advance(100);
  }
  await cluster.run(accounts.execute(keyAt(7), 1));
  expect((await cluster.run(accounts.read(keyAt(7)))).version).toBeGreaterThan(deleted.version);
  const [only, ...rest] = await cluster.run(accounts.partitions());
  expect([only.start, only.end, only.records, rest]).toEqual(['', undefined, 3, []]);
  const merges = [...cluster.running.values()].map((one) => Number(/merges_total (\d+)\n/u.exec(one.node.metrics())[1]));
  expect(merges.reduce((a, b) => a + b)).toBeGreaterThanOrEqual(3);
  // The partition that has the space's id is gone.
  await cluster.run(accounts.update({ settings: 1 }));
  await cluster.run(node.createSpace('accounts', { records: 'account' }));
  await cluster.run(node.dropSpace('accounts'));
  expect(groupsAt(cluster)).toBe(0);
});

test('a node that has missed a merge finds the new owner', async () => {
  const nodes = { n1: {}, n2: {}, n3: { region: 'far' } };
  const { cluster, node, accounts, at } = await startBank(6, {
    nodes,
    options: { records },
    placement: { regions: ['default'] },
  });
  const [stale, { directory }] = [await at('n3'), cluster.get('n3').context];
  cluster.isolate('n3');
  await cluster.run(node.transact([1, 2, 3, 4].map((i) => accounts.step(keyAt(i), 0))));
  await cluster.until(() => groupsAt(cluster) === 1);
  expect(directory.groups.size).toBe(2);
  const calls = Promise.all([stale.read(keyAt(0)), all(stale.scan({ limit: 1 })), stale.execute(`${keyAt(0)}a`, 1)]);
  cluster.isolate();
  expect(await cluster.run(calls)).toMatchObject([{ record: 100 }, [{ record: 100 }], 1]);
});

test('partitions that were split for their load merge only a minute after it has ended', async () => {
  const { cluster, accounts } = await startBank(10, {
    nodes: { n1: {} },
    options: { partitionBytes: 1e6, splitCommandsPerSecond: 20 },
  });
  const { counters } = cluster.get('n1').shards;
  for (let i = 0; i < 900; i++) {
    await cluster.run(accounts.execute(keyAt(i % 10), 1));
    await cluster.advance(30);
  }
  await cluster.advance(50_000);
  expect(counters).toMatchObject({ splits: 1, merges: 0 });
  await cluster.advance(20_000);
  expect(counters).toMatchObject({ splits: 1, merges: 1 });
});

test('partitions that were split for their size merge only at half of it', async () => {
  const { cluster, accounts } = await startBank(5, { nodes: { n1: {} }, options: { records } });
  const counts = [];
  for (const i of [0, 1, 2]) {
    await cluster.run(accounts.execute(keyAt(i), 0));
    await cluster.advance(10_000);
    counts.push(groupsAt(cluster));
  }
  expect(counts).toEqual([2, 2, 1]);
});

test('merges wait for a node that is not known to support them', async () => {
  const cluster = await startCluster({ options: { records, partitionBytes: 1024 } });
  const node = cluster.node('n1');
  const accounts = await cluster.run(node.createSpace('accounts', { records: 'account' }));
  const change = (amount: number) => cluster.run(node.transact([0, 1, 2, 3, 4].map((i) => accounts.step(keyAt(i), amount))));
  const activate = (version: number) => {
    for (const { context } of cluster.running.values()) context.directory.versionActivated(version);
  };
  await change(1);
  await cluster.until(() => isSettled(cluster));
  activate(1);
  await change(0);
  await cluster.advance(10_000);
  expect(groupsAt(cluster)).toBe(2);
  activate(2);
  await cluster.until(() => groupsAt(cluster) === 1);
});
