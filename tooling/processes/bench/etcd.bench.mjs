// Compares the store with etcd: three members with files and default flags each, one client, measured in turns. Needs Linux.
// Usage: node tooling/processes/bench/etcd.bench.mjs --etcd PATH [--parts requests,watchers,leases,keys] [--protocol raft] [--rounds 3]
//   [--watchers 10000] [--leases 100000] [--keys 1000000]
import { execFileSync } from 'node:child_process';
import { availableParallelism, loadavg } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { Cluster } from './etcd/cluster.mjs';
import { Contest } from './contest.mjs';
import { keys } from './etcd/keys.mjs';
import { leases } from './etcd/leases.mjs';
import { requests } from './etcd/requests.mjs';
import { watchers } from './etcd/watchers.mjs';

const parts = { requests, watchers, leases, keys };
const { values } = parseArgs({
  options: {
    etcd: { type: 'string', default: 'etcd' },
    parts: { type: 'string', default: Object.keys(parts).join(',') },
    protocol: { type: 'string', default: 'raft' },
    rounds: { type: 'string', default: '3' },
    watchers: { type: 'string', default: '10000' },
    leases: { type: 'string', default: '100000' },
    keys: { type: 'string', default: '1000000' },
  },
});
const chosen = values.parts.split(',');
if (!chosen.every((name) => name in parts)) throw new Error(`--parts takes ${Object.keys(parts).join(', ')}`);
const program = fileURLToPath(new URL('../../../apps/kv/bin/quorate-kv.mjs', import.meta.url));
const [etcdVersion] = execFileSync(values.etcd, ['--version'], { encoding: 'utf8' }).split('\n');
console.log(`${etcdVersion}; Node ${process.version}; ${availableParallelism()} cores, load ${loadavg()[0]}`);
// So that the clusters' handlers of 'exit' run.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));

for (const name of chosen) {
  const clusters = [
    new Cluster('Quorate', [process.execPath, program, '--protocol', values.protocol], 'tcp'),
    new Cluster('etcd', [values.etcd], 'http'),
  ];
  try {
    for (const cluster of clusters) await cluster.start();
    const contest = new Contest(name, clusters, Number(values.rounds));
    await parts[name](contest, Number(values[name]));
    contest.end();
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.close()));
  }
}
