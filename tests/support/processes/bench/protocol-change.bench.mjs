// Measures the longest pause of a writer while the store changes its protocol. One client writes at each member, one put at a time.
// Usage: node tests/support/processes/bench/protocol-change.bench.mjs [--mebibytes 100] [--trials 5]
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { connectEtcd } from '@quorate/processes';
import { createCluster, main, median, readFlags, scope, serviceProgram } from './harness.mjs';

const flags = readFlags({ mebibytes: 100, trials: 5 });
/** All six directions. The first step changes nothing, and shows what the command itself costs the writers. */
const tour = ['raft', 'raft', 'zab', 'multi-paxos', 'raft', 'multi-paxos', 'zab', 'raft'];
const launch = serviceProgram('kv');

async function pauseDuring(connections, work) {
  const seen = { isOver: false, pauseMs: 0, failed: 0 };
  const write = async (connection, i) => {
    for (let lastMs = performance.now(), after = 0; after < 100; after += Number(seen.isOver)) {
      try {
        await connection.put(`writer${i}`, 'value', 10_000);
        seen.pauseMs = Math.max(seen.pauseMs, performance.now() - lastMs);
        lastMs = performance.now();
      } catch {
        seen.failed += 1;
      }
    }
  };
  await Promise.all([...connections.map(write), work.finally(() => (seen.isOver = true))]);
  return seen;
}

async function measure(own) {
  const cluster = await own(() => createCluster(launch, { protocol: tour[0] }));
  await cluster.serve();
  const connections = await Promise.all(cluster.members.map(({ url }) => own(() => connectEtcd(url))));
  const large = 'x'.repeat(256 * 1024);
  for (let n = 0; n < 4 * flags.mebibytes; n++) await connections[0].put(`large${n}`, large, 60_000);
  const change = (to) =>
    promisify(execFile)(process.execPath, [launch.program, 'change-protocol', to, `--endpoints=${cluster.members[0].url}`]);
  // The snapshots that the filling has caused finish meanwhile.
  for (let i = 0; i < 10; i++) await pauseDuring(connections, change(tour[0]));
  const results = tour.slice(1).map(() => []);
  for (let trial = 0; trial < flags.trials; trial++)
    for (const [i, seen] of results.entries()) seen.push(await pauseDuring(connections, change(tour[i + 1])));
  for (const [i, seen] of results.entries()) {
    const pauses = seen.map(({ pauseMs }) => Math.round(pauseMs));
    const failed = seen.reduce((sum, one) => sum + one.failed, 0);
    console.log(
      `${`${tour[i]} to ${tour[i + 1]}`.padEnd(22)}${median(pauses)} ms (${Math.min(...pauses)} to ${Math.max(...pauses)}), ${failed} puts failed`,
    );
  }
}

await main(() => scope(measure));
