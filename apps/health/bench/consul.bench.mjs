// Three members of quorate-health against three Consul servers, on this machine's disk and in interleaved rounds: key writes with 64 in
// flight, and the pause of writes when the leader is killed. Needs Linux.
// Usage: node apps/health/bench/consul.bench.mjs PATH-OF-CONSUL [PROTOCOL]
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts, startHealthCluster } from '@quorate/processes';

const [consulPath, protocol = 'raft'] = process.argv.slice(2);
if (consulPath === undefined) throw new Error('Pass the path of the consul program.');
const rounds = 5;
const roundMs = 3000;
const inFlight = 64;
let writes = 0;

/** Starts Consul with the timeouts that its manual recommends for production, in the shape of `startHealthCluster`. */
async function startConsul(directory) {
  const ports = await freePorts(9);
  const members = [0, 3, 6].map((i) => {
    const [http, server, gossip] = ports.slice(i);
    const flags = [
      'agent -server -bootstrap-expect 3 -bind 127.0.0.1 -disable-host-node-id -dns-port -1 -serf-wan-port -1',
      '-hcl disable_update_check=true -hcl performance{raft_multiplier=1}',
      `-node c${i} -http-port ${http} -server-port ${server} -serf-lan-port ${gossip}`,
      ...[2, 5, 8].map((other) => `-retry-join 127.0.0.1:${ports[other]} -retry-interval 1s`),
    ].flatMap((words) => words.split(' '));
    const member = {
      httpPort: http,
      address: `127.0.0.1:${server}`,
      restart() {
        member.process = spawn(consulPath, [...flags, '-data-dir', join(directory, `c${i}`)], { stdio: 'ignore' });
        return once(member.process, 'spawn');
      },
      end: (signal) => member.process.kill(signal) && once(member.process, 'exit'),
    };
    return member;
  });
  await Promise.all(members.map((member) => member.restart()));
  const leader = async () => {
    const address = await (await fetch(`http://127.0.0.1:${ports[0]}/v1/status/leader`)).json();
    return members.find((member) => member.address === address);
  };
  return { members, leader, close: () => Promise.all(members.map((member) => member.end('SIGKILL'))) };
}

/** Writes 256 bytes at a time until `onReply` returns false. Node's HTTP client would take more CPU than the members. */
function keepWriting({ httpPort }, onReply) {
  return new Promise((resolve, reject) => {
    const socket = connect({ port: httpPort, host: '127.0.0.1', noDelay: true }).setEncoding('latin1');
    const send = () => {
      const head = `PUT /v1/kv/bench/${++writes % 1000} HTTP/1.1\r\nHost: localhost\r\nContent-Length: 256`;
      socket.write(`${head}\r\n\r\n${String(writes).padEnd(256)}`);
    };
    let text = '';
    socket.on('data', (chunk) => {
      text += chunk;
      const bodyAt = text.indexOf('\r\n\r\n') + 4;
      if (bodyAt < 4 || text.length < bodyAt + Number(/content-length: (\d+)/iu.exec(text)[1])) return;
      if (onReply(text.startsWith('true', bodyAt))) send();
      else resolve(socket.destroy());
      text = '';
    });
    socket.on('error', reject).on('close', () => reject(new Error('a member has closed a connection')));
    send();
  });
}

/** Waits until every member has accepted a write. */
async function untilReady({ members }) {
  const deadlineMs = performance.now() + 60_000;
  const write = (port) => fetch(`http://127.0.0.1:${port}/v1/kv/ready`, { method: 'PUT' }).catch(() => ({ ok: false }));
  for (const { httpPort } of members)
    while (!(await write(httpPort)).ok) {
      if (performance.now() > deadlineMs) throw new Error('a cluster is not ready after a minute');
      await sleep(100);
    }
}

/** User and system time of all members, which Linux counts in ticks of 10 ms. */
function cpuMicroseconds({ members }) {
  const stats = members.map((member) => readFileSync(`/proc/${member.process.pid}/stat`, 'utf8').split(') ')[1].split(' '));
  return stats.reduce((sum, fields) => sum + (Number(fields[11]) + Number(fields[12])) * 10_000, 0);
}

async function measureWrites(cluster) {
  const leader = await cluster.leader();
  const [startMs, cpuBefore] = [performance.now(), cpuMicroseconds(cluster)];
  const count = { written: 0, failed: 0 };
  const onReply = (isWritten) => (count[isWritten ? 'written' : 'failed']++, performance.now() < startMs + roundMs);
  await Promise.all(Array.from({ length: inFlight }, () => keepWriting(leader, onReply)));
  return {
    'writes per second': (1000 * count.written) / (performance.now() - startMs),
    'µs of CPU per write': (cpuMicroseconds(cluster) - cpuBefore) / count.written,
    'failed writes': count.failed,
  };
}

/** The longest time between two successful writes of one client of a follower. */
async function measurePause(cluster) {
  const leader = await cluster.leader();
  let [lastMs, pauseMs, endMs] = [performance.now(), 0, Infinity];
  const follower = cluster.members.find((member) => member !== leader);
  const writing = keepWriting(follower, (isWritten) => {
    if (isWritten) [pauseMs, lastMs] = [Math.max(pauseMs, performance.now() - lastMs), performance.now()];
    return lastMs < endMs;
  });
  await sleep(300);
  await leader.end('SIGKILL');
  endMs = performance.now() + 500;
  await writing;
  await leader.restart();
  await untilReady(cluster);
  return { "ms of pause at the leader's death": pauseMs };
}

const ours = await startHealthCluster({ protocol });
const clusters = new Map([['quorate-health', ours]]);
try {
  clusters.set('Consul', await startConsul(ours.directory));
  for (const cluster of clusters.values()) await untilReady(cluster).then(() => measureWrites(cluster));
  for (const measure of [measureWrites, measurePause]) {
    const results = new Map([...clusters.keys()].map((name) => [name, []]));
    for (let round = 0; round < rounds; round++)
      for (const [name, cluster] of clusters) results.get(name).push(await measure(cluster));
    for (const [name, all] of results)
      for (const unit of Object.keys(all[0])) {
        const sorted = all.map((result) => Math.round(result[unit])).toSorted((a, b) => a - b);
        console.log(`${name}: ${sorted[rounds >> 1]} ${unit} (median; ${sorted[0]} to ${sorted.at(-1)})`);
      }
  }
} finally {
  await clusters.get('Consul')?.close();
  await ours.close();
}
