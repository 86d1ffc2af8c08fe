// Three members of quorate-health against three Consul servers, on this machine's disk and in interleaved rounds: key writes with 64 in
// flight, and the pause of writes when the leader is killed.
// Usage: node apps/health/bench/consul.bench.mjs PATH-OF-CONSUL [PROTOCOL] [--rounds 5] [--seconds 3] [--warm-up 100000]
//   [--sync-delay 2ms]
import { setTimeout as sleep } from 'node:timers/promises';
import { startHealthCluster } from '@quorate/processes';
import { compare, createCluster, delaySyncs, main, readFlags, until } from '../../../tests/support/processes/bench/harness.mjs';
import { keepSending, measureLoad, warmUp } from '../../../tests/support/processes/bench/http-load.mjs';

const {
  positionals,
  rounds,
  seconds,
  'warm-up': warmUpCount,
  'sync-delay': syncDelay,
} = readFlags(
  { rounds: 5, seconds: 3, 'warm-up': 100_000, 'sync-delay': '0ms' },
  { allowPositionals: true, mayBeZero: ['warm-up'] },
);
const [program, protocol = 'raft'] = positionals;
if (program === undefined) throw new Error('Pass the path of the consul program.');
let writes = 0;
const nextWrite = () => [`PUT /v1/kv/bench/${++writes % 1000} HTTP/1.1`, String(writes).padEnd(256)];

/** Consul gets the timeouts that its manual recommends for production. Its gossip uses the launcher's native port. */
function command({ members }, { name, clientPort, peerPort, nativePort, directory }) {
  const flags = [
    'agent -server -bootstrap-expect 3 -bind 127.0.0.1 -disable-host-node-id -dns-port -1 -serf-wan-port -1',
    '-hcl disable_update_check=true -hcl performance{raft_multiplier=1}',
    `-node ${name} -http-port ${clientPort} -server-port ${peerPort} -serf-lan-port ${nativePort}`,
    ...members.map((other) => `-retry-join 127.0.0.1:${other.nativePort} -retry-interval 1s`),
  ];
  return [program, ...flags.flatMap((words) => words.split(' ')), '-data-dir', directory];
}

async function startConsul(own) {
  const { members } = await own(() => createCluster({ program, listeners: ['native'], command }));
  for (const member of members) member.start();
  const leader = async () => {
    const address = await (await fetch(`${members[0].url}/v1/status/leader`)).json();
    return members.find(({ peerUrl }) => peerUrl === `tcp://${address}`);
  };
  return { members, leader };
}

async function untilReady({ members }) {
  for (const { url } of members) {
    const write = () => fetch(`${url}/v1/kv/ready`, { method: 'PUT' }).catch(() => ({ ok: false }));
    await until('every member accepts a write', async () => (await write()).ok, 100);
  }
}

async function measureWrites(cluster) {
  return measureLoad(cluster, { targets: [await cluster.leader()], seconds, requestsOf: () => nextWrite });
}

/** The longest time between two successful writes of one client of a follower. */
async function measurePause(cluster) {
  const leader = await cluster.leader();
  let [lastMs, pauseMs, endMs] = [performance.now(), 0, Infinity];
  const follower = cluster.members.find((member) => member !== leader);
  const writing = keepSending(follower, nextWrite, (isWritten) => {
    if (isWritten) [pauseMs, lastMs] = [Math.max(pauseMs, performance.now() - lastMs), performance.now()];
    return lastMs < endMs;
  });
  await sleep(300);
  await leader.end('SIGKILL');
  endMs = performance.now() + 500;
  await writing;
  leader.start();
  await untilReady(cluster);
  return { 'pause in ms': pauseMs };
}

await delaySyncs(syncDelay);
await main(async (own) => {
  const clusters = { 'quorate-health': await own(() => startHealthCluster({ protocol })), Consul: await startConsul(own) };
  for (const cluster of Object.values(clusters)) await untilReady(cluster);
  await compare('writes of 256 bytes, cold', clusters, measureWrites);
  for (const cluster of Object.values(clusters)) await warmUp(warmUpCount, seconds, () => measureWrites(cluster));
  await compare('writes of 256 bytes', clusters, measureWrites, { rounds });
  await compare('SIGKILL of the leader', clusters, measurePause, { rounds });
});
