// Measures in virtual time how long a snapshot pauses the writers of three nodes, whose disks and code take no time.
// Run after a build: node packages/shards/bench/snapshot-pause.bench.mjs [PARTITIONS] [ROUND_TRIP_MS] [raft|multi-paxos|zab]
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { VirtualNodes } from '@quorate/simulator/internal';
import { memorySharedStorage } from '@quorate/storage-memory';
import { zab } from '@quorate/zab';
import { openNode } from '../dist/index.js';

const [partitions = 64, roundTripMs = 2] = process.argv.slice(2, 4).map(Number);
const core = { raft, 'multi-paxos': multiPaxos, zab }[process.argv[4] ?? 'raft'];
const [names, callers, snapshots] = [['n1', 'n2', 'n3'], 24, 10];
/** Four accounts fill a partition. */
const accountCount = 4 * partitions;
const records = { account: { apply: (balance, amount) => ({ record: (balance ?? 0) + amount }) } };
const keyAt = (i) => String(i % accountCount).padStart(6, '0');
const metric = (node, name) => Number(new RegExp(`^quorate_node_${name} (\\S+)$`, 'mu').exec(node.metrics())[1]);

const world = new VirtualNodes({
  seed: 1,
  founders: names,
  limitMs: 3_600_000,
  distancesMs: names.map((a) => names.map((b) => (a === b ? 0 : roundTripMs / 2))),
  open: (options, { host }) =>
    openNode({ ...options, records, core: core(), partitionBytes: 1024, storage: memorySharedStorage({ host }) }),
  step(time, endMs) {
    time.step(endMs);
    time.runUntil(time.nowMs + 0.5);
    return time.nowMs < endMs;
  },
});
const nodes = await world.run(Promise.all(names.map((name) => world.open(name))));
const spaces = await world.run(Promise.all(nodes.map((node) => node.createSpace('accounts', { records: 'account' }))));
await world.run(nodes[0].transact(Array.from({ length: accountCount }, (_, i) => spaces[0].step(keyAt(i), 0))));
const isSplit = ({ records: count, isFilling }) => count <= 4 && !isFilling;
while (!(await world.run(spaces[0].partitions())).every(isSplit)) await world.advance(2000);

let [isRunning, transfers] = [true, 0];
async function keepTransferring(node, space) {
  for (;;) {
    if (!isRunning) return;
    const from = 37 * transfers++;
    await node.transact([space.step(keyAt(from), -1), space.step(keyAt(from + accountCount / 2), 1)], { timeoutMs: 30_000 });
  }
}

async function measure() {
  const pauses = [];
  while (pauses.length < snapshots) {
    await world.pause(10 * roundTripMs);
    const before = nodes.map((node) => metric(node, 'write_pause_seconds_total'));
    const snapshot = await nodes[0].snapshot([spaces[0]]);
    await world.pause(2 * roundTripMs);
    pauses.push(1000 * Math.max(...nodes.map((node, i) => metric(node, 'write_pause_seconds_total') - before[i])));
    await snapshot.close();
  }
  isRunning = false;
  return pauses.toSorted((a, b) => a - b);
}

const load = Array.from({ length: callers }, (_, i) => keepTransferring(nodes[i % 3], spaces[i % 3]));
const [pauses] = await world.run(Promise.all([measure(), ...load]));
const { length } = await world.run(spaces[0].partitions());
console.log(`${length} partitions, round trips of ${roundTripMs} ms, ${callers} callers, ${snapshots} snapshots`);
console.log(`pause of writers: median ${pauses[snapshots / 2].toFixed(0)} ms, longest ${pauses.at(-1).toFixed(0)} ms`);
