// The clusters that write-path.bench.mjs measures. `open` starts one from a checkout, and returns its members and `call(count)`.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GrpcConnection } from '@quorate/bench/internal';
import { PutRequest, RangeRequest } from '@quorate/codec-protobuf/etcd';
import { createCluster, LargeTable, serviceProgram, until } from '../harness.mjs';
import { keepSending } from '../http-load.mjs';

const program = fileURLToPath(new URL('embedding-program.mjs', import.meta.url));

/** The callers are in the leader of a member, and in all three nodes of a space. */
export async function openEmbedded(own, { checkout, nodeFlags, tunesHeap, stateStyle = 'commands' }, kind, inFlight) {
  const command = (plan, { name, clientPort: port, directory }) => {
    const members = Object.fromEntries(plan.members.map((other) => [other.name, `tcp://127.0.0.1:${other.peerPort}`]));
    return [
      process.execPath,
      ...nodeFlags,
      program,
      JSON.stringify({ checkout, kind, port, name, members, directory, tunesHeap, stateStyle }),
    ];
  };
  const cluster = await own(() => createCluster({ program, command }));
  await cluster.serve();
  let callers = [];
  const findCallers = async () => {
    const answers = await Promise.all(cluster.members.map(async ({ url }) => (await fetch(url)).json()));
    callers = cluster.members.filter((_, position) => answers[position]);
    return callers.length > 0;
  };
  await until('there is a leader', findCallers);
  const writeAt = async ({ url }, count) => {
    const response = await fetch(`${url}/?inFlight=${Math.ceil(inFlight / callers.length)}&count=${count / callers.length}`);
    if (!response.ok) throw new Error(`a write has failed: ${await response.text()}`);
  };
  return { members: cluster.members, callers, call: (count) => Promise.all(callers.map((caller) => writeAt(caller, count))) };
}

export async function openService(own, { checkout, nodeFlags, protocol, isProfiled, folder }, name) {
  const service = { ...serviceProgram(name), program: join(checkout, `apps/${name}/bin/quorate-${name}.mjs`) };
  if (isProfiled) {
    // The command's bundle would hide the package of each function.
    service.program = join(folder, `${name}.mjs`);
    await writeFile(service.program, `(await import(${JSON.stringify(join(checkout, `apps/${name}/dist/main.js`))})).main();`);
  }
  const cluster = await own(() => createCluster(service, { nodeFlags, protocol }));
  await cluster.serve();
  return cluster;
}

/** Spreads 64 connections over `targets`. `requestOf(key, text)` returns a request for `keepSending`. */
function writeOverHttp(targets, requestOf) {
  let writes = 0;
  return async (count) => {
    let [left, failed] = [count - 64, 0];
    const onReply = (isOk) => ((failed += Number(!isOk)), left-- > 0);
    const send = (_, connection) => {
      const next = () => requestOf(`${connection}-${++writes % 17}`, String(writes).padEnd(256));
      return keepSending(targets[connection % targets.length], next, onReply);
    };
    await Promise.all(Array.from({ length: 64 }, send));
    if (failed > 0) throw new Error(`${failed} writes have failed`);
  };
}

async function openHealth(own, version) {
  const cluster = await openService(own, version, 'health');
  const { members } = cluster;
  return {
    members,
    call: writeOverHttp([members[await cluster.leader()]], (key, text) => [`PUT /v1/kv/${key} HTTP/1.1`, text]),
  };
}

async function openTable(own, version) {
  const { members } = await openService(own, version, 'table');
  await new LargeTable(0).create(members[0].url);
  const head = 'POST / HTTP/1.1\r\nX-Amz-Target: DynamoDB_20120810.PutItem';
  const put = (key, text) => [head, JSON.stringify({ TableName: 'large', Item: { id: { S: key }, text: { S: text } } })];
  return { members, call: writeOverHttp(members, put) };
}

/** Each caller waits for its call. A single connection goes to the store's leader, and more go to all members. Gets are linearizable. */
async function openStore(own, version, method, { callers = 64, connectionCount = 1 } = {}) {
  const cluster = await openService(own, version, 'kv');
  const { members } = cluster;
  const leader = await cluster.leader();
  const connect = (_, i) => own(() => new GrpcConnection(members[(leader + i) % members.length].url));
  const connections = await Promise.all(Array.from({ length: connectionCount }, connect));
  const keys = Array.from({ length: 10_000 }, (_, i) => Buffer.from(`/objects/${(i * 7919) % 10_000}`));
  const requests = {
    Put: keys.map((key) => PutRequest.encode(PutRequest.create({ key, value: Buffer.alloc(256, key) }))),
    Range: keys.map((key) => RangeRequest.encode(RangeRequest.create({ key }))),
  };
  let calls = 0;
  const call = (name, count) => {
    const [path, end] = [`/etcdserverpb.KV/${name}`, calls + count];
    const keepCalling = async (_, caller) => {
      const connection = connections[caller % connectionCount];
      while (calls < end) {
        const request = requests[name][calls++ % keys.length];
        const outcome = await new Promise((resolve) => connection.call(path, request, resolve));
        if (outcome !== 'succeeded') throw new Error(`a call of ${path} has failed`);
      }
    };
    return Promise.all(Array.from({ length: callers }, keepCalling));
  };
  if (method === 'Range') await call('Put', keys.length);
  return { members, call: (count) => call(method, count) };
}

const embedded = (kind, inFlight) => (own, version) => openEmbedded(own, version, kind, inFlight);

/** V8 optimises the code that runs once per batch only after thousands of batches, so `warmUp` follows the size of a batch. */
export const subjects = {
  'member-1': { open: embedded('member', 1), warmUp: 10_000 },
  'member-64': { open: embedded('member', 64), warmUp: 400_000 },
  'member-1024': { open: embedded('member', 1024), warmUp: 1_000_000 },
  'records-1': { open: embedded('records', 1), warmUp: 10_000 },
  'records-16': { open: embedded('records', 16), warmUp: 100_000 },
  'records-1024': { open: embedded('records', 1024), warmUp: 400_000 },
  space: { open: embedded('space', 256), warmUp: 100_000 },
  put: { open: (own, version) => openStore(own, version, 'Put'), warmUp: 200_000 },
  'put-1000': {
    open: (own, version) => openStore(own, version, 'Put', { callers: 1000, connectionCount: 100 }),
    warmUp: 400_000,
  },
  get: { open: (own, version) => openStore(own, version, 'Range'), warmUp: 400_000 },
  health: { open: openHealth, warmUp: 100_000 },
  table: { open: openTable, warmUp: 100_000 },
};
