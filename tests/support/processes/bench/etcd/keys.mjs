import assert from 'node:assert/strict';
import { PutRequest, RangeRequest, RangeResponse, RequestOp, TxnRequest } from '@quorate/codec-protobuf/etcd';
import { compare, costOf, cpuUsOf, mebibytesOf, median, quantile, report } from '../harness.mjs';
import { callMany } from './client.mjs';
import { launch, leaderFirst } from './cluster.mjs';

const putsPerTxn = 128;
const rangeKeys = 1000;
const rangesPerRound = 150;
// The stride is a prime, so its multiples visit every key once, in scattered order.
const stride = 15_485_863;
const keyOf = (position) => `/registry/objects/${String(position).padStart(9, '0')}/`.padEnd(64, 'k');
const valueOf = (version) => String(version).repeat(256);
const residentMiB = (member, field) => mebibytesOf(member.process.pid, field);

/** Measures memory, ranges and restarts of a large store, and then again with a second version of each key. */
export async function keys(clusters, count, rounds) {
  const fills = (title, version) => compare(title, clusters, (cluster) => fill(cluster, count, version));
  const restarts = (title, version) =>
    compare(title, clusters, (cluster, round) => restart(cluster, { count, round, version }), { rounds });
  const filled = await fills(`${count} keys`, 1);
  await compare(`range of ${rangeKeys} keys`, clusters, (cluster, round) => readRanges(cluster, count, round), {
    rounds,
    warmUpRounds: 1,
  });
  const restarted = await restarts('restart', 1);
  const refilled = await fills('second versions', 2);
  const again = await restarts('restart with two versions', 2);
  const growthOf = (name) => {
    const bytesPerKey = (samples, figure) => (median(samples[name].map((sample) => sample[figure])) * 2 ** 20) / count;
    const growth = (figure, before, after) => bytesPerKey(after, figure) - bytesPerKey(before, figure);
    const atLeader = growth('resident MiB of the leader', filled, refilled);
    return [name, [{ 'at the leader': atLeader, 'after a restart': growth('resident MiB', restarted, again) }]];
  };
  report('bytes per additional version', Object.fromEntries(Object.keys(clusters).map(growthOf)));
}

async function fill(cluster, count, version) {
  const value = Buffer.from(valueOf(version));
  const putOf = (position) =>
    RequestOp.create({ requestPut: PutRequest.create({ key: Buffer.from(keyOf((position * stride) % count)), value }) });
  const requestOf = (txn) => {
    const first = txn * putsPerTxn;
    const success = Array.from({ length: Math.min(putsPerTxn, count - first) }, (_, i) => putOf(first + i));
    return TxnRequest.encode(TxnRequest.create({ success }));
  };
  const [leader] = await leaderFirst(cluster);
  const { seconds, cpuUs } = await costOf(cluster, async () => {
    await callMany(leader, { method: 'KV/Txn', count: Math.ceil(count / putsPerTxn), atOnce: 8, requestOf });
    await leaderFirst(cluster);
  });
  return {
    'seconds to write': seconds,
    'CPU µs per key': cpuUs / count,
    'resident MiB': median(cluster.members.map((member) => residentMiB(member))),
    'resident MiB of the leader': residentMiB(leader),
  };
}

async function readRanges(cluster, count, round) {
  const requestOf = (call) => {
    const first = (((round + 1) * rangesPerRound + call) * stride) % (count - rangeKeys + 1);
    return RangeRequest.encode(
      RangeRequest.create({ key: Buffer.from(keyOf(first)), rangeEnd: Buffer.from(keyOf(first + rangeKeys)) }),
    );
  };
  const check = (answer) => assert.equal(RangeResponse.decode(answer).kvs.length, rangeKeys);
  const calls = { method: 'KV/Range', count: rangesPerRound, atOnce: 1, requestOf, check };
  const [leader] = await leaderFirst(cluster);
  const { result: waitsMs, cpuUs } = await costOf(cluster, () => callMany(leader, calls));
  return { 'median ms': quantile(waitsMs, 0.5), 'p99 ms': quantile(waitsMs, 0.99), 'CPU µs': cpuUs / rangesPerRound };
}

// Restarts a follower, so that the time includes no election. It ends when the follower serves the key that was written last.
async function restart(cluster, { count, round, version }) {
  const follower = (await leaderFirst(cluster))[1 + (round % 2)];
  follower.connection.close();
  await follower.end('SIGTERM');
  const startMs = performance.now();
  assert.equal(await launch(follower, keyOf(((count - 1) * stride) % count)), valueOf(version));
  return {
    'seconds until a read is served': (performance.now() - startMs) / 1000,
    'CPU seconds': cpuUsOf([follower.process.pid]) / 1e6,
    'resident MiB': residentMiB(follower),
    'resident MiB without mapped files': residentMiB(follower, 'RssAnon'),
  };
}
