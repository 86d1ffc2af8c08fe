import { expect, test } from 'vitest';
import { resolveShardNodeOptions, startShardNode } from '../src/api/open-node.ts';
import { TestCluster } from '../../../tests/support/node-cluster.ts';
import { account, all, keyAt, protocols, scripted, startBank } from './support/cluster.ts';
import { metric, startTransfers, totalOf } from './support/transfers.ts';

const sumOf = (cluster, name: string): number =>
  [...cluster.running.values()].reduce((sum, { node }) => sum + metric(node, name), 0);
/** The node n1 has no replicas, so other nodes hold the pins of its snapshots. */
const apart = { nodes: { n1: { region: 'far' }, n2: {}, n3: {}, n4: {} }, placement: { regions: ['default'] } };
const lost = { code: 'E_COMPACTED', outcome: 'not-applied' };

test.each(protocols)('%s: snapshots add up during transfers and splits, and no transfer fails', async (_name, core) => {
  const bank = await startBank(8, { core });
  const { cluster, node, accounts } = bank;
  const splits = sumOf(cluster, 'splits_total');
  await cluster.run(node.transact(Array.from({ length: 8 }, (_, i) => accounts.step(`${keyAt(i)} empty`, 0))));
  const stop = await startTransfers(bank, { accounts: 8, callers: 3 });
  const snapshots = [];
  while (snapshots.length < 4 || sumOf(cluster, 'splits_total') === splits) {
    snapshots.push(await cluster.run(node.snapshot([accounts])));
    await cluster.advance(20);
  }
  await stop();
  for (const { spaces } of snapshots) expect(await cluster.run(totalOf(spaces[0]))).toBe(800);
  expect(metric(node, 'write_pause_seconds_total') / metric(node, 'write_pauses_total')).toBeLessThan(0.2);
});

test('a snapshot outlives the merge and the drop of its partitions, and one can be taken at every step of a merge', async () => {
  const closable = { apply: (balance, amount) => (amount === 0 ? { delete: true } : account.apply(balance, amount)) };
  const { cluster, node, accounts } = await startBank(8, { options: { records: { account: closable } } });
  const first = await cluster.run(node.snapshot([accounts]));
  await cluster.run(node.transact([1, 2, 3, 4, 5, 6].map((i) => accounts.step(keyAt(i), 0))));
  const { groups } = cluster.get('n1').context.directory;
  await cluster.until(() => [...groups.values()].some(({ partition }) => partition.mergeInto !== undefined));
  while (groups.size > 1) {
    const snapshot = await cluster.run(node.snapshot([accounts]));
    expect(await cluster.run(totalOf(snapshot.spaces[0]))).toBe(200);
    await snapshot.close();
    if ([...groups.values()].some(({ partition }) => partition.isMerged)) await cluster.advance(500);
  }
  await cluster.run(node.dropSpace('accounts'));
  expect(await cluster.run(totalOf(first.spaces[0]))).toBe(800);
});

test('a snapshot is read from a node whose replicas have moved away, until that restarts', async () => {
  const { cluster, node, accounts } = await startBank(6, {
    nodes: { n1: { region: 'a' }, n2: {}, n3: {} },
    placement: { replicas: 1, regions: ['default'] },
  });
  const snapshot = await cluster.run(node.snapshot([accounts]));
  const holder = ['n2', 'n3'].find((name) => metric(cluster.node(name), 'pins') > 0);
  await cluster.run(node.drain(holder));
  await cluster.until(() => metric(cluster.node(holder), 'pinned_bytes') > 0);
  expect(await cluster.run(totalOf(snapshot.spaces[0]))).toBe(600);
  cluster.crash(holder);
  await expect(cluster.run(totalOf(snapshot.spaces[0]))).rejects.toMatchObject({ code: 'E_UNAVAILABLE' });
  await cluster.restart(holder);
  await expect(cluster.run(totalOf(snapshot.spaces[0]))).rejects.toMatchObject(lost);
});

test('the pause and the pages go round a cut link', async () => {
  const bank = await startBank(8, apart);
  const { cluster, node, accounts } = bank;
  const before = await cluster.run(node.snapshot([accounts]));
  const far = ['n2', 'n3', 'n4'].findLast((name) => metric(cluster.node(name), 'pins') > 0);
  cluster.cut('n1', far);
  await cluster.until(() => !cluster.get('n1').context.network.isUp(cluster.get(far).context.self));
  await cluster.advance(5000);
  expect(await cluster.run(totalOf(before.spaces[0]))).toBe(800);
  const stop = await startTransfers(bank, { accounts: 8, callers: 2, names: [far] });
  const snapshot = await cluster.run(node.snapshot([accounts]));
  await stop();
  expect(await cluster.run(totalOf(snapshot.spaces[0]))).toBe(800);
  expect(metric(cluster.node(far), 'write_pauses_total')).toBe(1);
  expect(metric(cluster.node(far), 'write_pause_seconds_total')).toBeLessThan(0.2);
});

test('pins stay while a snapshot is read, however slowly, and go when it is abandoned or its node is lost', async () => {
  const nodes = { n1: { region: 'far' }, n2: {} };
  const { cluster, node, accounts } = await startBank(2, { nodes, placement: { replicas: 1, regions: ['default'] } });
  const take = async () => (await cluster.run(node.snapshot([accounts], { idleTimeoutMs: 20_000 }))).spaces[0];
  const [slow, abandoned] = [await take(), await take()];
  for (const key of [keyAt(0), keyAt(1)]) {
    await cluster.advance(16_000);
    expect(await cluster.run(slow.read(key))).toMatchObject({ record: 100 });
  }
  await expect(cluster.run(abandoned.read('a'))).rejects.toMatchObject(lost);
  cluster.crash('n1');
  expect(sumOf(cluster, 'pins')).toBe(1);
  await cluster.advance(31_000);
  expect(sumOf(cluster, 'pins')).toBe(0);
});

test('writers wait for one pause at most, which ends by itself, and readers and other spaces do not wait', async () => {
  const { cluster, node, accounts } = await startBank(2);
  const other = await cluster.run(node.createSpace('other', { records: 'account' }));
  const pause = (id: string) => cluster.get('n2').shards.pauses.pauseAll(id, [accounts.info().id]);
  const startMs = cluster.nowMs;
  pause('first');
  await cluster.advance(10);
  const write = accounts.execute(keyAt(0), 1);
  await cluster.run(Promise.all([other.execute('a', 1), node.transact([accounts.key(keyAt(0))]), all(accounts.scan())]));
  const late = { code: 'E_TIMEOUT', outcome: 'not-applied' };
  await expect(cluster.run(accounts.execute(keyAt(0), 1, { timeoutMs: 1000 }))).rejects.toMatchObject(late);
  pause('second');
  expect(await cluster.run(write)).toBe(101);
  expect(cluster.nowMs - startMs).toBeGreaterThanOrEqual(2000);
  expect(cluster.nowMs - startMs).toBeLessThan(2100);
});

test('nobody is paused while a partition has no quorum, and the error names it', async () => {
  const bank = await startBank(8, {
    nodes: { n1: {}, n2: {}, n3: { region: 'far' } },
    placement: { regions: ['default'], replicas: 1 },
  });
  const { cluster, node, accounts } = bank;
  const far = await cluster.run(node.createSpace('far', { records: 'account', placement: { replicas: 1, regions: ['far'] } }));
  cluster.crash('n3');
  await cluster.advance(5000);
  const stop = await startTransfers(bank, { accounts: 8, callers: 1 });
  const message = expect.stringContaining(`partition/${far.info().id}`);
  await expect(cluster.run(node.snapshot([accounts, far], { timeoutMs: 200 }))).rejects.toMatchObject({
    code: 'E_UNAVAILABLE',
    message,
  });
  await stop();
  expect([sumOf(cluster, 'write_pauses_total'), sumOf(cluster, 'pins'), metric(node, 'space_snapshot_failures_total')]).toEqual([
    0, 0, 1,
  ]);
});

test('a full node can be copied, and gives up the snapshot before its old records exceed the memory', async () => {
  const limit = { heapBytes: 400_000, totalBytes: 400_000 };
  const memory = { limit, allocated: () => ({ heapBytes: 0, totalBytes: 0 }), collectGarbage() {} };
  const start = (given) => startShardNode(resolveShardNodeOptions(given), { memory });
  const cluster = await TestCluster.start({ nodes: { n1: {} }, options: { records: { scripted } }, start });
  const node = cluster.node('n1');
  const notes = await cluster.run(node.createSpace('notes', { records: 'scripted' }));
  const put = (i: number, letter: string) => cluster.run(notes.execute(keyAt(i), { record: letter.repeat(4000) }));
  for (let i = 0; !node.status().memory.isFull; i++) await put(i, 'a');
  const { usedBytes } = node.status().memory;
  const { spaces } = await cluster.run(node.snapshot([notes]));
  for (let i = 0; i < 20; i++) await put(0, 'b');
  await cluster.advance(200);
  expect(node.status().memory.usedBytes - usedBytes).toBe(288 + 4 + 4002);
  expect((await cluster.run(spaces[0].read(keyAt(0)))).record[0]).toBe('a');
  for (let i = 1; i < 8; i++) await put(i, 'b');
  await cluster.until(() => metric(node, 'pin_evictions_total') === 1, 200);
  expect(node.status().memory.usedBytes).toBe(usedBytes);
  await expect(cluster.run(spaces[0].read(keyAt(0)))).rejects.toMatchObject(lost);
});

test('the snapshots of a node are limited, and end with their signal or the node', async () => {
  const { cluster, node, accounts } = await startBank(2);
  const controller = new AbortController();
  const aborted = node.snapshot([accounts], { signal: controller.signal });
  controller.abort();
  await expect(aborted).rejects.toMatchObject({ code: 'E_ABORTED' });
  await cluster.until(() => metric(node, 'open_space_snapshots') === 0, 100);
  const [first, second] = await cluster.run(Promise.all(Array.from({ length: 64 }, () => node.snapshot([accounts]))));
  await expect(node.snapshot([accounts])).rejects.toMatchObject({ code: 'E_OVERLOADED' });
  await first.close();
  const calls = Promise.allSettled([node.snapshot([accounts]), node.close()]);
  expect((await cluster.run(calls))[0].reason).toMatchObject({ code: 'E_STOPPED' });
  await expect(cluster.run(second.spaces[0].read('a'))).rejects.toMatchObject({ code: 'E_STOPPED' });
});

test('no snapshot is taken before version 2 of the directory is active', async () => {
  const { cluster, node, accounts } = await startBank(2, { nodes: { n1: {} } });
  cluster.get('n1').context.directory.versionInForce = 1;
  await expect(cluster.run(node.snapshot([accounts]))).rejects.toMatchObject({ code: 'E_VERSION', outcome: 'not-applied' });
});
