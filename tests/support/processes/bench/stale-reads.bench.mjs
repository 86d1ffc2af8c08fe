// How often a client of ZooKeeper's protocol reads the old value at a follower, without `sync`, right after another client's write was
// answered. ZooKeeper's guarantees allow that, but recipes and tests count on it being rare. Three members with files and sync.
// Usage: node tests/support/processes/bench/stale-reads.bench.mjs [--protocols raft,multi-paxos,zab] [--tries 2000]
import { connectZooKeeper } from '@quorate/lock';
import { startLockEnsemble } from '@quorate/processes';
import { main, readFlags, scope } from './harness.mjs';
import { must } from './zookeeper/writes.mjs';

const { protocols, tries } = readFlags({ protocols: ['raft', 'multi-paxos', 'zab'], tries: 2000 });
const path = '/value';

async function measure(writer, reader, count) {
  let stale = 0;
  let readMs = 0;
  const startMs = performance.now();
  for (let i = 0; i < count; i++) {
    const written = await must(writer, { op: 'setData', path, data: Buffer.from(String(i)) });
    const askedMs = performance.now();
    const read = await must(reader, { op: 'getData', path });
    readMs += performance.now() - askedMs;
    if (read.stat.version < written.stat.version) stale += 1;
  }
  const writeMs = performance.now() - startMs - readMs;
  return `${((100 * stale) / count).toFixed(2)} % old values; write ${(writeMs / count).toFixed(2)} ms, read ${(readMs / count).toFixed(2)} ms`;
}

async function measureProtocol(own, protocol) {
  const ensemble = await own(() => startLockEnsemble({ protocol }));
  const first = await ensemble.leaderPlace();
  const ports = [0, 1, 2].map((offset) => ensemble.ports[(first + offset) % 3]);
  const [leader, follower, other] = await Promise.all(ports.map((port) => connectZooKeeper({ port })));
  await must(leader, { op: 'create', path, data: Buffer.alloc(0) });
  for (const link of [follower, other]) await must(link, { op: 'sync', path });
  // Warm up the JIT compiler of all members.
  await measure(leader, follower, 300);
  await measure(follower, other, 300);
  console.log(`${protocol}, written at the leader: ${await measure(leader, follower, tries)}`);
  console.log(`${protocol}, written at the other follower: ${await measure(other, follower, tries)}`);
  await Promise.all([leader, follower, other].map((link) => link.close()));
}

await main(async () => {
  for (const protocol of protocols) await scope((own) => measureProtocol(own, protocol));
});
