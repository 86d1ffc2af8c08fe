// quorate-table on RocksDB. For `size` it needs three times --megabytes of free disk space.
//   size         one node's resident memory against its data, and its restart after SIGKILL against that of a node with a tenth of the data
//   put          PutItem on cached data at three nodes, on RocksDB and in memory, in interleaved rounds with 64 calls in flight
//   checkpoints  how long a checkpoint blocks the event loop of one node, while 64 calls in flight add small items
// Usage: node apps/table/bench/engine.bench.mjs [--parts size,put,checkpoints] [--megabytes 5000] [--item-bytes 100000]
//   [--rounds 5] [--seconds 3] [--checkpoints 100] [--protocol raft]
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  compare,
  createCluster,
  LargeTable,
  main,
  mebibytesOf,
  quantile,
  protocols,
  readFlags,
  report,
  scope,
  serviceProgram,
  until,
} from '../../../tests/support/processes/bench/harness.mjs';
import { measureLoad } from '../../../tests/support/processes/bench/http-load.mjs';

const flags = readFlags(
  {
    parts: ['size', 'put', 'checkpoints'],
    megabytes: 5000,
    'item-bytes': 100_000,
    rounds: 5,
    seconds: 3,
    checkpoints: 100,
    protocol: 'raft',
  },
  { choices: { protocol: protocols } },
);
const { rounds, seconds, protocol } = flags;
const mib = 2 ** 20;

function plan(own, engine, size, more = []) {
  return own(() => createCluster(serviceProgram('table'), { protocol, size, flags: [`--engine=${engine}`, ...more] }));
}

async function serve(cluster, options) {
  await cluster.serve(options);
  const table = new LargeTable(flags['item-bytes']);
  await table.create(cluster.members[0].url);
  return table;
}

const partitionsOf = async ({ url }) => (await (await fetch(`${url}/v1/partitions?table=large`)).json()).partitions;

/** Loads a node. Partitions scale with the data, so that nodes of any size have about equally many. */
async function loaded(own, share) {
  const partitionBytes = Math.round(share * 64 * mib);
  const cluster = await plan(own, 'rocksdb', 1, [`--partition-bytes=${partitionBytes}`]);
  const table = await serve(cluster);
  const [node] = cluster.members;
  // A load that outruns the splits would leave large partitions, whose items are then copied several times.
  const hasSplit = async () => (await partitionsOf(node)).every(({ bytes }) => bytes <= partitionBytes);
  for (const total = (share * flags.megabytes * 1e6) / flags['item-bytes']; table.count < total;) {
    const wanted = Math.min(total, table.count + partitionBytes / flags['item-bytes']);
    await table.grow([node.url], () => table.count < wanted);
    while (!(await hasSplit())) await sleep(250);
  }
  return { members: cluster.members, node, table };
}

/** Both nodes write the same amount before the kill. A restart ends when every part of the table has answered a consistent read. */
async function restart({ node, table }) {
  const wanted = table.count + Math.min(16 * mib, 1e4 * flags.megabytes) / flags['item-bytes'];
  await table.grow([node.url], () => table.count < wanted);
  const { length: partitions } = await partitionsOf(node);
  await node.end('SIGKILL');
  const startMs = performance.now();
  await node.serve();
  await until('all partitions have a leader', async () => (await partitionsOf(node)).every(({ leader }) => leader !== undefined));
  const request = { TableName: table.name, ConsistentRead: true, Select: 'COUNT', Limit: 1, TotalSegments: partitions };
  await Promise.all(Array.from({ length: partitions }, (_, Segment) => table.call([node.url], 'Scan', { ...request, Segment })));
  return { ms: performance.now() - startMs, partitions };
}

/** `keyOf(connection, call)` names the item of a call. Each has about 300 bytes. */
function putLoad({ members }, keyOf) {
  const text = randomBytes(mib).toString('base64');
  const requestsOf = (connection) => {
    let calls = 0;
    return () => {
      const start = Math.floor(Math.random() * mib);
      const Item = { id: { S: keyOf(connection, calls++) }, text: { S: text.slice(start, start + 256) } };
      return ['POST / HTTP/1.1\r\nX-Amz-Target: DynamoDB_20120810.PutItem', JSON.stringify({ TableName: 'large', Item })];
    };
  };
  return measureLoad({ members }, { targets: members, seconds, requestsOf });
}

const parts = {
  async size(own) {
    const large = await loaded(own, 1);
    const { node, table } = large;
    await table.compare(node.url);
    const dataMib = (table.count * flags['item-bytes']) / mib;
    const [residentMib, peakMib] = ['VmRSS', 'VmHWM'].map((field) => mebibytesOf(node.process.pid, field));
    const figures = { 'data, MiB': dataMib, 'resident, MiB': residentMib, 'peak, MiB': peakMib };
    const ratios = { 'data ÷ resident': dataMib / residentMib, 'data ÷ peak': dataMib / peakMib };
    report('after writing and reading all items', { RocksDB: [{ ...figures, ...ratios }] });
    await compare('restart after SIGKILL', { all: large, tenth: await loaded(own, 0.1) }, restart, { rounds });
  },

  async put(own) {
    const clusters = { RocksDB: await plan(own, 'rocksdb', 3), memory: await plan(own, 'memory', 3) };
    for (const cluster of Object.values(clusters)) await serve(cluster);
    // With 64 000 keys, most items have left the changes in memory by the time they are replaced, and are read from the engine's cache.
    const measure = (cluster) => putLoad(cluster, (connection) => `${connection}-${Math.floor(Math.random() * 1000)}`);
    // The nodes take tens of thousands of calls to reach their speed.
    await compare('PutItem', clusters, measure, { rounds, warmUpRounds: 3 });
  },

  async checkpoints(own) {
    const cluster = await plan(own, 'rocksdb', 1);
    const file = join(cluster.directory, 'checkpoints');
    const probe = new URL(`checkpoint-probe.mjs?${new URLSearchParams({ file }).toString()}`, import.meta.url);
    await serve(cluster, { nodeFlags: [`--import=${probe.href}`] });
    const lines = () => (existsSync(file) ? readFileSync(file, 'utf8').trimEnd().split('\n') : []);
    const skipped = lines().length;
    for (let round = 0; lines().length < skipped + flags.checkpoints; round++)
      await putLoad(cluster, (connection, call) => `${round}-${connection}-${call}`);
    for (const [column, title] of ['on the clock', 'of CPU time'].entries()) {
      const times = lines()
        .slice(skipped)
        .map((line) => Number(line.split(' ')[column]));
      const figures = { median: quantile(times, 0.5), p99: quantile(times, 0.99) };
      report(`longest turn during each of ${times.length} checkpoints, ms ${title}`, { RocksDB: [figures] });
    }
  },
};

await main(async () => {
  for (const name of flags.parts) await scope(parts[name]);
});
