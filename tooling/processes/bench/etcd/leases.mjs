import { setTimeout as pause } from 'node:timers/promises';
import {
  LeaseGrantRequest,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
  LeaseLeasesResponse,
} from '@quorate/codec-protobuf/etcd';
import { callMany, openStreams } from './client.mjs';
import { residentMiB } from './cluster.mjs';
import { quantile } from '../contest.mjs';

const ttlSeconds = 30;
// As etcd's Go client does.
const renewAfterMs = (ttlSeconds * 1000) / 3;
const lookMs = 500;
// Longer than a lease lives without a renewal.
const keptMs = (ttlSeconds + 3) * 1000;

/** Leases that are kept alive from their grant on. The bench fails where one expires. */
export async function leases(contest, count) {
  const figures = await contest.once(`${count} leases of ${ttlSeconds} s`, async (cluster) => {
    const [leader] = await cluster.leaderFirst();
    // All go to the leader: a follower of etcd makes an HTTP request for each renewal, which would be most of its cost.
    const streams = openStreams({ members: [leader] }, 'Lease/LeaseKeepAlive');
    const run = { queues: streams.map(() => []), renewals: 0, isOver: false };
    const keepers = streams.map((stream, place) => keepAlive(stream, place, run));
    try {
      return (await Promise.all([grantAndWait(cluster, leader, count, run), ...keepers]))[0];
    } finally {
      run.isOver = true;
      for (const stream of streams) stream.close();
      // Its leases would expire while the other cluster is measured.
      for (const { child } of cluster.members) child.kill('SIGSTOP');
    }
  });
  if (figures.some(({ expired }) => expired > 0)) process.exitCode = 1;
}

async function grantAndWait(cluster, leader, count, run) {
  const grants = await cluster.cost(() =>
    callMany(leader, {
      method: 'Lease/LeaseGrant',
      count,
      atOnce: 200,
      requestOf(place) {
        const ID = BigInt(place + 1);
        run.queues[place % run.queues.length].push({ ID, dueMs: performance.now() + renewAfterMs });
        return LeaseGrantRequest.encode({ ID, TTL: ttlSeconds });
      },
    }),
  );
  const before = run.renewals;
  const { seconds, cpuUs } = await cluster.cost(() => pause(keptMs));
  const renewals = run.renewals - before;
  const memoryMiB = quantile(
    cluster.members.map((member) => residentMiB(member)),
    0.5,
  );
  let alive;
  const check = (answer) => (alive = LeaseLeasesResponse.decode(answer, { depth: 4, items: 4 * count }).leases.length);
  await callMany(leader, { method: 'Lease/LeaseLeases', count: 1, atOnce: 1, requestOf: () => Buffer.alloc(0), check });
  run.isOver = true;
  return {
    'grants per second': count / grants.seconds,
    'renewals per second': renewals / seconds,
    'CPU µs per renewal': cpuUs / renewals,
    'resident MiB': memoryMiB,
    expired: count - alive,
  };
}

async function keepAlive(stream, place, run) {
  const queue = run.queues[place];
  for (await pause((lookMs * place) / run.queues.length); !run.isOver; await pause(lookMs)) {
    const nowMs = performance.now();
    const due = queue.splice(0, queue.findLastIndex(({ dueMs }) => dueMs <= nowMs) + 1);
    if (due.length > 0) stream.send(due.map(({ ID }) => LeaseKeepAliveRequest.encode({ ID })));
    await stream.receive(due.length, (message) => {
      const { ID, TTL } = LeaseKeepAliveResponse.decode(message);
      if (TTL > 0) queue.push({ ID, dueMs: performance.now() + renewAfterMs });
      run.renewals++;
      return 1;
    });
  }
}
