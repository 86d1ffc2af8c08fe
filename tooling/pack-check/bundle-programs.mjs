/** A module with a name, an async function and a plain one. */
export const partsModule = `import { fileStorage } from '@quorate/storage-file';
import { tcpTransport } from '@quorate/transport-tcp';

export default {
  core: 'zab',
  transport: async ({ url }) => tcpTransport({ listen: [url] }),
  storage: ({ directory }) => fileStorage({ directory: directory + '/own', segmentBytes: 1048576 }),
};
`;

/** A member with that module, a client, a backup, a node, and ZeroMQ. It has no top-level await, which CommonJS lacks. */
export const embedded = `import assert from 'node:assert/strict';
import { pathToFileURL } from 'node:url';
import { rocksdb } from '@quorate/engine-rocksdb';
import { connect, openMember, openNode, restoreBackup, verifyBackup } from '@quorate/server';
import { statusPageFiles } from '@quorate/server/service';
import parts from './parts.mjs';

const [zeromq, ...ports] = process.argv.slice(2);
const [n1, clientUrl] = ports.map((port) => 'tcp://127.0.0.1:' + port);
const state = { name: 'counter', initial: { total: 0 }, apply: (now, add) => (now.total += add) };
const alone = { name: 'n1', members: { n1 } };
const call = { timeoutMs: 60000 };

async function add(options) {
  const member = await openMember({ ...alone, state, ...options });
  return member.execute(1, call).finally(() => member.close());
}

async function main() {
  const member = await openMember({ ...alone, state, clientUrl, ...parts });
  const client = connect(clientUrl);
  assert.equal(await client.execute(2, call), 2);
  await member.backup('member.backup');
  await client.close();
  await member.close();
  await restoreBackup('member.backup', { ...alone, state, directory: 'restored' });
  assert.equal(await add({ directory: 'restored' }), 3);

  const node = await openNode({ ...alone, machines: { state }, core: 'multi-paxos', storage: 'memory' });
  assert.equal(await (await node.createGroup('one', { machine: 'state', ...call })).execute(4, call), 4);
  await node.backupGroup('one', 'group.backup');
  await node.close();
  await verifyBackup('group.backup');

  const overZeromq = add({ transport: 'zeromq', storage: 'memory' });
  if (zeromq === 'runs') assert.equal(await overZeromq, 1);
  else await assert.rejects(overZeromq, /E_TRANSPORT: .*--external:zeromq/s);
  assert.throws(() => rocksdb(), /E_ENGINE: (RocksDB needs Node|the package .* is not installed)/);
  assert.ok(statusPageFiles(pathToFileURL('page/'), []).has('/'));
}
main();
`;

/** Starts the key-value store with the module, and writes a key. */
export const service = `import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';

const [peer, client] = process.argv.slice(2).map((port) => '://127.0.0.1:' + port);
const flags = ['--parts=parts.mjs', '--data-dir=kv', '--listen-peer-urls=tcp' + peer, '--listen-client-urls=http' + client];
const options = { stdio: ['ignore', 'pipe', 'inherit'], timeout: 60000 };
const kv = spawn(process.execPath, ['node_modules/@quorate/kv/bin/quorate-kv.mjs', ...flags], options);
const ended = once(kv, 'exit');
try {
  const [ready] = await Promise.race([once(createInterface(kv.stdout), 'line'), ended]);
  assert.match(ready, /is ready: zab/);
  const put = await fetch('http' + client + '/v3/kv/put', { method: 'POST', body: '{"key":"YQ==","value":"Yg=="}' });
  assert.equal(put.status, 200, await put.text());
  assert.ok(existsSync('kv/own/identity'));
} finally {
  kv.kill();
  await ended;
}
`;
