import assert from 'node:assert/strict';
import { WatchCreateRequest, WatchRequest, WatchResponse } from '@quorate/codec-protobuf/etcd';
import { openStreams, timeoutMs } from './client.mjs';
import { quantile } from '../contest.mjs';

const puts = 20;
const createRequest = WatchCreateRequest.create({ key: Buffer.from('watched/'), rangeEnd: Buffer.from('watched0') });

/** Watchers of one prefix. A put is sent when all of them have got the one before it. */
export async function watchers(contest, count) {
  await contest.warm(`${count} watchers`, async (cluster) => {
    const [leader] = await cluster.leaderFirst();
    const streams = openStreams(cluster, 'Watch/Watch');
    const each = Math.ceil(count / streams.length);
    try {
      await Promise.all(streams.map((stream) => watch(stream, each)));
      const waitsMs = [];
      const { seconds, cpuUs } = await cluster.cost(async () => {
        for (let put = 0; put < puts; put++) {
          const startMs = performance.now();
          const written = leader.connection.put(`watched/${put}`.padEnd(64, '.'), 'v'.repeat(256), timeoutMs);
          const revisions = await Promise.all([written, ...streams.map((stream) => nextRevision(stream, each))]);
          waitsMs.push(performance.now() - startMs);
          assert.equal(new Set(revisions).size, 1, 'all streams get the put');
        }
      });
      const events = puts * each * streams.length;
      return {
        'ms from a put to its last event': quantile(waitsMs, 0.5),
        'events per second': events / seconds,
        'CPU µs per event': cpuUs / events,
      };
    } finally {
      for (const stream of streams) stream.close();
    }
  });
}

function watch(stream, count) {
  stream.send(Array.from({ length: count }, () => WatchRequest.encode(WatchRequest.create({ createRequest }))));
  return stream.receive(count, (message) => {
    const { created, canceled } = WatchResponse.decode(message);
    assert.ok(created && !canceled, 'a watcher is created');
    return 1;
  });
}

async function nextRevision(stream, count) {
  const [ids, revisions] = [new Set(), new Set()];
  await stream.receive(count, (message) => {
    const { watchId, events } = WatchResponse.decode(message);
    ids.add(watchId);
    for (const { kv } of events) revisions.add(kv.modRevision);
    return events.length;
  });
  assert.ok(ids.size === count && revisions.size === 1, 'each watcher gets each event once');
  return [...revisions][0];
}
