import { PutRequest, RangeRequest } from '@quorate/codec-protobuf/etcd';
import { callMany } from './client.mjs';
import { quantile } from '../contest.mjs';

const value = Buffer.alloc(256, 'v');
const keyOf = (place) => Buffer.from(String(place % 1000).padEnd(64, '.'));
const kinds = {
  put: { method: 'KV/Put', requestOf: (place) => PutRequest.encode(PutRequest.create({ key: keyOf(place), value })) },
  get: { method: 'KV/Range', requestOf: (place) => RangeRequest.encode(RangeRequest.create({ key: keyOf(place) })) },
};
const loads = [
  { atOnce: 64, count: 5000 },
  { atOnce: 1, count: 700 },
];

/** Latency and processor time of puts and of linearizable gets at the leader. */
export async function requests(contest) {
  for (const [name, kind] of Object.entries(kinds)) {
    for (const load of loads)
      await contest.warm(`${name}, ${load.atOnce} at a time`, (cluster) => measureCalls(cluster, { ...kind, ...load }));
  }
}

/** The figures of `callMany` at the leader. */
export async function measureCalls(cluster, calls) {
  const [leader] = await cluster.leaderFirst();
  let waitsMs;
  const { cpuUs } = await cluster.cost(async () => (waitsMs = await callMany(leader, calls)));
  return { 'median ms': quantile(waitsMs, 0.5), 'p99 ms': quantile(waitsMs, 0.99), 'CPU µs': cpuUs / calls.count };
}
