import { expect, test } from 'vitest';
import { TestCluster } from '../../../../tests/support/node-cluster.ts';
import { resolveShardNodeOptions, startShardNode } from '../../src/api/open-node.ts';
import { account, all, isSettled, keyAt, scripted, states } from '../support/cluster.ts';
import { ModelDisk } from '../support/disk-partition.ts';

const none = { heapBytes: 0, totalBytes: 0 };

/** Nodes of which those in `disks` have an engine. A node's clock passes `slow.readMs` with each read. */
async function startNodes(disks: Record<string, ModelDisk>, { options = {}, memoryBytes = {}, ...more } = {}) {
  const slow = { readMs: 0, turnMs: 0, longestTurnMs: 0 };
  const start = (given) => {
    const [disk, bytes = 1e9] = [disks[given.name], memoryBytes[given.name]];
    const memory = { limit: { heapBytes: bytes, totalBytes: bytes }, allocated: () => none, collectGarbage() {} };
    if (disk === undefined) return startShardNode(resolveShardNodeOptions(given), { memory });
    let spentMs = 0;
    const host = Object.assign(Object.create(given.host), {
      monotonicMs: () => given.host.monotonicMs() + spentMs,
      at: (atMs, run) => given.host.at(atMs - spentMs, run),
    });
    disk.onAccess = (_key, isRead) => {
      if (!isRead || slow.readMs === 0) return;
      if (slow.turnMs === 0) given.host.endOfTurn(() => (slow.turnMs = 0));
      spentMs += slow.readMs;
      slow.longestTurnMs = Math.max(slow.longestTurnMs, (slow.turnMs += slow.readMs));
    };
    const open = () => ({ ...disk.open(host, () => 0.5, 10), roomBytes: () => 1e12, reclaim() {}, stopWaiting() {} });
    const engine = { name: 'model', directory: 'model', open };
    return startShardNode(resolveShardNodeOptions({ ...given, host, engine }), { memory });
  };
  const records = { account, scripted };
  return { slow, cluster: await TestCluster.start({ ...more, start, options: { records, ...options } }) };
}

test('no call and no split reads for long in one turn', async () => {
  const disk = new ModelDisk();
  const { cluster, slow } = await startNodes({ n1: disk }, { nodes: { n1: {} } });
  const keys = Array.from({ length: 900 }, (_, i) => keyAt(i));
  await cluster.run(cluster.node('n1').createSpace('a', { records: 'account' }));
  const turns: Record<string, number> = {};
  /** A restart empties the overlay and the cache. */
  const cold = async (name: string, work: (node, space) => Promise<unknown>, options = {}) => {
    await cluster.close('n1');
    const { node } = await cluster.restart('n1', options);
    const space = await cluster.run(node.openSpace('a', { records: 'account' }));
    Object.assign(slow, { readMs: 1, turnMs: 0, longestTurnMs: 0 });
    const result = await cluster.run(work(node, space));
    [turns[name], slow.readMs] = [slow.longestTurnMs, 0];
    return result;
  };
  const options = { timeoutMs: 60_000 };
  const hundreds = keys.map(() => 100);
  const valuesIn = (entries) => entries.map(({ record }) => record);
  await cold('transaction', (node, space) =>
    node.transact(
      keys.map((key) => space.step(key, 99)),
      options,
    ),
  );
  await cold('commands', (_, space) => Promise.all(keys.map((key) => space.execute(key, 1, options))));
  for (const consistency of ['local', 'linearizable']) {
    const reads = (_, space) => Promise.all(keys.map((key) => space.read(key, { ...options, consistency })));
    expect(valuesIn(await cold(consistency, reads))).toEqual(hundreds);
  }
  const together = (node, space) =>
    node.readTogether(
      keys.map((key) => space.key(key)),
      options,
    );
  expect(valuesIn(await cold('together', together))).toEqual(hundreds);
  expect(valuesIn(await cold('scan', (_, space) => all(space.scan({ reverse: true }))))).toEqual(hundreds);
  const split = async (node, space) => {
    await using snapshot = await node.snapshot([space]);
    const entries = await all(snapshot.spaces[0].scan());
    while (!isSettled(cluster)) await space.execute(keyAt(0), 0);
    return entries;
  };
  await cold('grow', (node, space) =>
    node.transact(
      keys.map((key) => space.step(`${key}+`, 100)),
      options,
    ),
  );
  expect(valuesIn(await cold('split', split, { partitionBytes: 360_000 }))).toEqual([...hundreds, ...hundreds]);
  expect(states(cluster).map(({ records }) => records.size)).toEqual([900, 900]);
  expect(Object.entries(turns).filter(([, ms]) => ms === 0 || ms > 100)).toEqual([]);
  await cluster.until(() => disk.pins === 0);
});

test('a leader reads for its own and forwarded commands in slices', async () => {
  const nodes = { n1: { region: 'a' }, n2: { region: 'b' }, n3: { region: 'b' } };
  const { cluster, slow } = await startNodes({ n1: new ModelDisk() }, { nodes });
  await cluster.run(cluster.node('n1').createSpace('a', { records: 'account', placement: { leaderRegion: 'a' } }));
  await cluster.until(() => [...cluster.get('n1').shards.partitions.running.keys()].some(({ isLeader }) => isLeader));
  slow.readMs = 1;
  const write = async (name: string) => {
    const space = await cluster.node(name).openSpace('a', { records: 'account' });
    const steps = Array.from({ length: 200 }, (_, i) => space.step(`${name}${i}`, 1));
    const singles = steps.map((_, i) => space.execute(`${name}+${i}`, 1));
    await Promise.all([cluster.node(name).transact(steps), ...singles]);
  };
  await cluster.run(Promise.all([write('n1'), write('n2')]));
  await cluster.until(() => states(cluster).every(({ records }) => records.size === 800));
  expect(slow.longestTurnMs).toBeGreaterThan(0);
  expect(slow.longestTurnMs).toBeLessThan(100);
});

test('a replica that cannot read stops, answers nothing, and is replaced', async () => {
  const disk = new ModelDisk();
  const { cluster } = await startNodes({ n3: disk }, { options: { healAfterMs: 2000 } });
  const space = await cluster.run(cluster.node('n1').createSpace('a', { records: 'account' }));
  await cluster.run(space.execute('k', 7));
  await cluster.until(() => states(cluster).filter(({ records }) => records.size === 1).length === 3);
  await cluster.close('n3');
  const { node, events } = await cluster.restart('n3');
  await cluster.until(() => states(cluster).length === 3);
  const damaged = disk.synced.maxKey();
  disk.onAccess = (key, isRead) => {
    if (isRead && key === damaged) throw new Error('checksum mismatch');
  };
  const local = await cluster.run(node.openSpace('a', { records: 'account', consistency: 'local' }));
  expect(await cluster.run(local.read('k'))).toMatchObject({ record: 7 });
  expect(JSON.stringify(events)).toContain('E_DATA_DAMAGED');
  await cluster.until(() => disk.synced.maxKey() !== damaged && !disk.synced.has(`h${damaged.split('/')[0].slice(1)}`));
  expect(await cluster.run(local.read('k'))).toMatchObject({ record: 7 });
  expect(JSON.stringify(events)).toContain('cannot be deleted');
});

test('a node with an engine holds more than its memory, and a node without one is not asked to', async () => {
  const nodes = { n1: { region: 'a' }, n2: { region: 'a' }, n3: { region: 'b' } };
  const memoryBytes = { n3: 200_000, n4: 200_000 };
  const { cluster } = await startNodes({ n3: new ModelDisk() }, { nodes, memoryBytes });
  const placement = { leaderRegion: 'a' };
  const space = await cluster.run(cluster.node('n1').createSpace('a', { records: 'scripted', placement }));
  for (let i = 0; i < 12; i++) await cluster.run(space.execute(keyAt(i), { record: 'x'.repeat(50_000) }));
  await cluster.join('n4', { region: 'b' });
  await cluster.advance(200);
  const [n3, n4] = [cluster.get('n3').context, cluster.get('n4').context];
  const [{ id }] = n3.directory.partitionsOf([...n3.directory.spaces.keys()][0]);
  expect(cluster.node('n3').status().memory.isFull).toBe(false);
  expect([cluster.get('n1').context.memory.hasRoom(n3.self, id), n3.memory.hasRoom(n4.self, id)]).toEqual([true, false]);
});

test('a node withdraws as a whole for its database, but only one of three if all databases hang', async () => {
  const disks = { n1: new ModelDisk(), n2: new ModelDisk(), n3: new ModelDisk() };
  const { cluster } = await startNodes(disks);
  const space = await cluster.run(cluster.node('n1').createSpace('a', { records: 'account' }));
  await cluster.advance(3000);
  for (const name of Object.keys(disks))
    for (const { machine } of cluster.get(name).context.replicas.all())
      Object.assign(machine?.durable ?? {}, { pressure: () => 2, checkpoint() {} });
  for (const key of ['a', 'b']) void space.execute(key, 1).catch(() => undefined);
  await cluster.advance(100);
  void space.execute('c', 1).catch(() => undefined);
  await cluster.advance(15_000);
  expect(Object.keys(disks).filter((name) => cluster.node(name).metrics().includes('node_disk_stalled 1'))).toHaveLength(1);
  for (const name of Object.keys(disks)) cluster.crash(name);
});
