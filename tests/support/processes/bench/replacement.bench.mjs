// Measures the latency of puts before and while a member with a lost disk is replaced, and counts acknowledged puts that it lacks at the end.
// Puts leave on a fixed schedule, and count from when they were due. Needs etcdctl, and about four times the size of the store in memory.
// Usage: node tests/support/processes/bench/replacement.bench.mjs [--mebibytes 1024] [--rate 200] [--protocols raft,zab] [--seconds 15]
import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectEtcd } from '@quorate/processes';
import { createCluster, main, quantile, readFlags, scope, serviceProgram } from './harness.mjs';
import { tell } from './store.mjs';

const flags = readFlags({ mebibytes: 1024, rate: 200, protocols: ['raft', 'multi-paxos', 'zab'], seconds: 15 });
const baselineMs = 1000 * flags.seconds;

/** Sends puts at a fixed rate until `work` settles, and returns their latencies and keys. */
async function underLoad(connection, prefix, work) {
  const seen = { isOver: false, times: [], keys: [], failed: 0 };
  const fromMs = performance.now();
  const put = (key, dueMs) =>
    connection.put(key, 'value', 10_000).then(
      () => {
        seen.times.push(performance.now() - dueMs);
        return seen.keys.push(key);
      },
      () => seen.failed++,
    );
  const write = async () => {
    const puts = [];
    while (!seen.isOver) {
      const dueMs = fromMs + (puts.length * 1000) / flags.rate;
      while (dueMs > performance.now()) await sleep(Math.max(0, dueMs - performance.now()));
      puts.push(put(`${prefix}${puts.length}`, dueMs));
    }
    await Promise.all(puts);
  };
  await Promise.all([write(), work.finally(() => (seen.isOver = true))]);
  const p99 = quantile(seen.times, 0.99);
  return { ...seen, p99, seconds: (performance.now() - fromMs) / 1000 };
}

async function replace(lost, id, leader) {
  await tell(leader.url, 'member', 'remove', id);
  await tell(leader.url, 'member', 'add', lost.name, `--peer-urls=http://127.0.0.1:${lost.plan.peerPort}`);
  const joiner = lost.start({ flags: ['--initial-cluster-state=existing'] });
  // A learner becomes a follower when it gets its vote. Starting etcdctl to ask would add load.
  const metrics = async () => (await fetch(`${lost.url}/metrics`)).text();
  while (!(await metrics().catch(() => '')).includes('quorate_role{role="follower"')) {
    if (joiner.hasEnded()) throw new Error(joiner.lastWords());
    await sleep(100);
  }
}

async function measure(own, protocol) {
  const cluster = await own(() => createCluster(serviceProgram('kv'), { protocol }));
  await cluster.serve();
  const connections = await Promise.all(cluster.members.map(({ url }) => own(() => connectEtcd(url))));
  const large = 'x'.repeat(256 * 1024);
  const filler = connections[await cluster.leader()];
  for (let n = 0; n < 4 * flags.mebibytes; n++) await filler.put(`large${n}`, large, 60_000);
  // Run a warm-up load, during which the snapshots triggered by the filling finish.
  await underLoad(filler, 'warm', sleep(baselineMs));
  const leader = await cluster.leader();
  const before = await underLoad(connections[leader], 'before', sleep(baselineMs));
  const position = (leader + 1) % 3;
  const member = cluster.members[position];
  const id = (await connections[position].status(5000)).memberId.toString(16);
  await member.end('SIGKILL');
  rmSync(member.plan.directory, { recursive: true });
  const during = await underLoad(connections[leader], 'during', replace(member, id, cluster.members[leader]));
  const { kvs } = await connections[position].getPrefix('during', { timeoutMs: 30_000 });
  const lost = during.keys.filter((key) => !kvs.has(key)).length;
  const times = `p99 ${before.p99.toFixed(1)} ms before, ${during.p99.toFixed(1)} ms during ${during.seconds.toFixed(0)} s`;
  console.log(`${protocol.padEnd(11)} ${times}, ${during.failed} puts failed, ${lost} of ${during.keys.length} lost`);
}

await main(async () => {
  for (const protocol of flags.protocols) await scope((own) => measure(own, protocol));
});
