// Measures the longest turn of the event loop, in CPU time, during each call whose cost grows with the data. The member runs in this
// process, on storage in memory, and the client only discards what it receives.
// Usage: node bench/long-turns.bench.mjs [--size 300000]. Prints one line of JSON per case.
import { once } from 'node:events';
import { connect } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import * as etcd from '@quorate/codec-protobuf/etcd';
import { nodeHost, openMember } from '@quorate/server';
import { memoryStorage } from '@quorate/storage-memory';
import { memoryNetwork } from '@quorate/transport-memory';
import { startEtcdServer } from '../dist/index.js';
import { kvStateMachine, Method, withMethod } from '../dist/store/index.js';

const size = Number(parseArgs({ options: { size: { type: 'string', default: '300000' } } }).values.size);
const [host, machine] = [nodeHost(), kvStateMachine()];
let tenure;
const duties = machine.duties.bind(machine);
machine.duties = (given) => duties((tenure = given));
const replica = await openMember({
  name: 'n1',
  members: { n1: 'memory://n1' },
  stateMachine: machine,
  storage: memoryStorage({ host }),
  transport: memoryNetwork({ host }).transport('memory://n1'),
});
const { config } = replica.status();
const server = await startEtcdServer({
  replica,
  machine,
  host,
  self: config.voters[0],
  clusterId: 'fedcba9876543210',
  genesis: config,
  maxRequestBytes: 1_572_864,
  requestTimeoutMs: 120_000,
  version: '3.7.0',
  observe() {},
  listenUrls: ['http://127.0.0.1:0'],
  maxConcurrentCalls: 250,
  health: () => ({ healthy: true, reason: '' }),
  metrics: () => '',
});
const session = connect(server.urls[0]);

const types = new Map(Object.entries(etcd));
const encode = (type, fields) => types.get(`${type}Request`).encode(types.get(`${type}Request`).create(fields));
const execute = (method, type, fields) => replica.execute(withMethod(method, encode(type, fields)), { timeoutMs: 120_000 });
const keyOf = (i) => Buffer.from(`/registry/pods/${String((i * 15_485_863) % size).padStart(9, '0')}`);
const all = { key: Buffer.from('/registry/'), rangeEnd: Buffer.from('/registry0') };
const idOf = (i) => 2n ** 62n + BigInt(i);

function open(path, type, fields, headers = {}) {
  const [message, head] = [encode(type, fields), Buffer.alloc(5)];
  head.writeUInt32BE(message.length, 1);
  const stream = session.request({
    ':method': 'POST',
    ':path': `/etcdserverpb.${path}`,
    'content-type': 'application/grpc',
    ...headers,
  });
  stream.write(Buffer.concat([head, message]));
  return stream;
}

async function call(...request) {
  const stream = open(...request).end();
  const seen = {};
  for (const event of ['response', 'trailers']) stream.on(event, (fields) => Object.assign(seen, fields));
  stream.once('data', (first) => (seen.first = first));
  await once(stream, 'close');
  if (seen['grpc-status'] !== '0') throw new Error(`${request[0]}: ${seen['grpc-message']}`);
  return seen.first.subarray(5);
}

async function until(holds) {
  while (!holds()) await sleep(20);
}

async function inBatches(count, run) {
  for (let from = 0; from < count; from += 500)
    await Promise.all(Array.from({ length: Math.min(500, count - from) }, (_, i) => run(from + i)));
}

async function fill(leaseOf) {
  const putOf = (i) => etcd.PutRequest.create({ key: keyOf(i), value: Buffer.alloc(64, i), lease: leaseOf(i) });
  for (let from = 0; from < size; from += 125) {
    const success = Array.from({ length: Math.min(125, size - from) }, (_, i) =>
      etcd.RequestOp.create({ requestPut: putOf(from + i) }),
    );
    await execute(Method.txn, 'Txn', { success });
  }
}

const cpuMs = ({ user, system } = process.threadCpuUsage()) => (user + system) / 1000;

async function measure(name, run) {
  const startMs = cpuMs();
  let [lastMs, longestMs] = [startMs, 0];
  const timer = setInterval(() => {
    longestMs = Math.max(longestMs, cpuMs() - lastMs);
    lastMs = cpuMs();
  }, 1);
  await run();
  await sleep(5);
  clearInterval(timer);
  console.log(JSON.stringify({ name, longestTurnMs: Math.round(longestMs), cpuMs: Math.round(lastMs - startMs) }));
}

async function watched(count, run) {
  const createRequest = etcd.WatchCreateRequest.create({ ...all, prevKv: true });
  const streams = Array.from({ length: count }, () => open('Watch/Watch', 'Watch', { createRequest }));
  await Promise.all(streams.map((stream) => once(stream, 'data')));
  let bytes = 0;
  for (const stream of streams) stream.on('data', ({ length }) => (bytes += length));
  await run();
  await until(() => bytes > count * size * 100);
  for (const stream of streams) stream.close();
}

/** Runs a call as a user who is not root, without any permission checks left in the caches. */
async function measureAsUser(name, ...request) {
  await call('Auth/RoleAdd', 'AuthRoleAdd', { name });
  await call('Auth/AuthEnable', 'AuthEnable', {});
  const logIn = async (user) => {
    const response = await call('Auth/Authenticate', 'Authenticate', { name: user, password: user });
    return { token: etcd.AuthenticateResponse.decode(response).token };
  };
  const [root, user] = [await logIn('root'), await logIn('ann')];
  await measure(`${name}, as a user`, () => call(...request, user));
  await call('Auth/AuthDisable', 'AuthDisable', {}, root);
}

for (const name of ['root', 'ann']) {
  await call('Auth/UserAdd', 'AuthUserAdd', { name, password: name });
  await call('Auth/RoleAdd', 'AuthRoleAdd', { name });
  await call('Auth/UserGrantRole', 'AuthUserGrantRole', { user: name, role: name });
}
await call('Auth/RoleGrantPermission', 'AuthRoleGrantPermission', { name: 'ann', perm: { ...all, permType: 2 } });

await call('Lease/LeaseGrant', 'LeaseGrant', { ID: 1n, TTL: 3600 });
await measure('attach keys to a lease', () => fill(() => 1n));
await measure('sorted range', () => call('KV/Range', 'Range', { ...all, sortTarget: etcd.SortTarget.VALUE }));
await measure('range as JSON', async () => {
  const body = JSON.stringify({ key: all.key.toString('base64'), range_end: all.rangeEnd.toString('base64') });
  await (await fetch(`${server.urls[0]}/v3/kv/range`, { method: 'POST', body })).body.pipeTo(new WritableStream());
});
await measure('hash', () => call('Maintenance/HashKV', 'HashKV', {}));
await measure('time to live with keys', () => call('Lease/LeaseTimeToLive', 'LeaseTimeToLive', { ID: 1n, keys: true }));
await measureAsUser('time to live with keys', 'Lease/LeaseTimeToLive', 'LeaseTimeToLive', { ID: 1n, keys: true });
await measureAsUser('put with a large lease', 'KV/Put', 'Put', { key: keyOf(0), lease: 1n });
await measure('revoke a lease, with 5 watchers', () => watched(5, () => call('Lease/LeaseRevoke', 'LeaseRevoke', { ID: 1n })));

await fill(() => 0n);
await measure('txn that compares, reads and deletes all keys', () =>
  call('KV/Txn', 'Txn', {
    compare: [etcd.Compare.create({ ...all, result: etcd.CompareResult.GREATER, version: 0 })],
    success: [
      etcd.RequestOp.create({ requestRange: etcd.RangeRequest.create(all) }),
      etcd.RequestOp.create({ requestDeleteRange: { ...all, prevKv: true } }),
    ],
  }),
);
await measure('compact', () => call('KV/Compact', 'Compaction', { revision: machine.store.revision, physical: true }));

await measure('grant leases', () => inBatches(size, (i) => execute(Method.leaseGrant, 'LeaseGrant', { ID: idOf(i), TTL: 3600 })));
await fill(idOf);
await measure('list leases', () => call('Lease/LeaseLeases', 'LeaseLeases', {}));
await measureAsUser('list leases', 'Lease/LeaseLeases', 'LeaseLeases', {});
await measure('delete a range with prev_kv', () => call('KV/DeleteRange', 'DeleteRange', { ...all, prevKv: true }));
await measure('timers of a new leader', async () => {
  duties(tenure);
  await sleep(size / 50);
});
// To this tenure all renewals are very old, so it gives each lease ten seconds, and then they expire together.
duties({
  now: () => tenure.now(),
  at: (...timer) => tenure.at(...timer),
  propose: (command) => tenure.propose(command),
  clusterMs: () => 1e12,
});
await sleep(9000);
await measure('expire leases that end together', () => until(() => machine.store.leases.size < 0.85 * size));
duties(undefined);

const users = Math.min(size, 65_000);
await inBatches(users, (i) => execute(Method.userAdd, 'AuthUserAdd', { name: String(keyOf(i)) }));
await measure(`list ${users} users`, () => call('Auth/UserList', 'AuthUserList', {}));
await measure(`delete a role among ${users} users`, () => call('Auth/RoleDelete', 'AuthRoleDelete', { role: 'ann' }));
process.exit(0);
