// Compares the lock service with ZooKeeper: three members with files and sync each, one client, measured in turns. It installs ZooKeeper
// and kazoo as the interop tests do, which needs Maven, a JDK and pip. Memory needs Linux.
// Usage: node tests/support/processes/bench/zookeeper.bench.mjs [--parts lock,neighbor,failover,memory] [--protocol raft] [--rounds 5]
//   [--warm-up 30]   seconds of writes for each cluster before the first measurement, in which both compile their code
//   [--pipelined 50000] [--sessions 10000]   the sizes of the parts neighbor and memory
//   [--sync-delay 2ms]
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { startLockEnsemble, startZooKeeper } from '@quorate/processes';
import { software } from '../../../../tooling/interop/software.mjs';
import { compare, delaySyncs, main, quantile, protocols, readFlags, scope } from './harness.mjs';
import { failover } from './zookeeper/failover.mjs';
import { memory } from './zookeeper/memory.mjs';
import { neighbor } from './zookeeper/neighbor.mjs';
import { writes } from './zookeeper/writes.mjs';

const names = ['lock', 'neighbor', 'failover', 'memory'];
const flags = readFlags(
  { parts: names, protocol: 'raft', rounds: 5, 'warm-up': 30, pipelined: 50_000, sessions: 10_000, 'sync-delay': '0ms' },
  { choices: { protocol: protocols }, mayBeZero: ['warm-up'] },
);
await delaySyncs(flags['sync-delay']);
const { rounds, pipelined, sessions } = flags;
const jars = await software.zookeeper();

/** Measures the time from releasing kazoo's lock until the next of six contenders holds it. */
async function lock({ connectString }) {
  const script = fileURLToPath(new URL('zookeeper/contended_lock.py', import.meta.url));
  const env = { ...process.env, PYTHONPATH: await software.kazoo() };
  const times = JSON.parse((await promisify(execFile)('python3', [script, connectString], { env })).stdout);
  return { 'median ms': quantile(times, 0.5), 'p99 ms': quantile(times, 0.99) };
}

const warm = { rounds, warmUpRounds: 1 };
const parts = {
  lock: ["handover of kazoo's lock", lock, warm],
  neighbor: [`a write beside ${pipelined} pipelined ones`, (cluster) => neighbor(cluster, pipelined), warm],
  failover: ['SIGKILL of the leader', failover, { rounds }],
  memory: [`${sessions} sessions with ten znodes and one watch each`, (cluster) => memory(cluster, sessions)],
};

async function measure(own, chosen, warmUpMs) {
  const clusters = {
    Quorate: await own(() => startLockEnsemble({ protocol: flags.protocol })),
    // The heap that ZooKeeper's start script gives it.
    ZooKeeper: await own(() => startZooKeeper({ jars, size: 3, javaFlags: ['-Xmx1000m'] })),
  };
  if (warmUpMs > 0) for (const cluster of Object.values(clusters)) await writes(cluster, warmUpMs);
  for (const [title, part, plan] of chosen.map((name) => parts[name])) await compare(title, clusters, part, plan);
}

await main(async () => {
  const timed = flags.parts.filter((name) => name !== 'memory');
  if (timed.length > 0) await scope((own) => measure(own, timed, 1000 * flags['warm-up']));
  // Measure memory on fresh processes, because a heap that grew under the writes does not shrink again.
  if (flags.parts.includes('memory')) await scope((own) => measure(own, ['memory'], 0));
});
