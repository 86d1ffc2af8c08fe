import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { createAuthority, freePorts, startTableCluster } from '@quorate/processes';
import type { TableClusterNode, TableClusterOptions } from '@quorate/processes';
import { tlsFetch } from '@quorate/server';
import { expect, onTestFinished, test } from 'vitest';
import { clientOf, polling, scratch, send } from './client.ts';

const programOf = (app: string): string => fileURLToPath(new URL(`../../../${app}/bin/quorate-${app}.mjs`, import.meta.url));
const run = (app: string, ...words: string[]) =>
  promisify(execFile)(process.execPath, [programOf(app), ...words], { timeout: 20_000 });

async function start(options: TableClusterOptions) {
  const cluster = await startTableCluster(options);
  onTestFinished(() => cluster.close());
  return cluster.nodes as [TableClusterNode, TableClusterNode, TableClusterNode];
}

/** Starts one process on free ports, and waits until it listens. */
async function startAlone(app: string, scheme: string, ...more: string[]) {
  const [client, peer] = await freePorts(2);
  const url = `${scheme}://127.0.0.1:${client}`;
  const flags = [`--listen-client-urls=${url}`, `--listen-peer-urls=tcp://127.0.0.1:${peer}`, ...more];
  const child = spawn(process.execPath, [programOf(app), ...flags], { stdio: ['ignore', 'pipe', 'ignore'] });
  const exited = once(child, 'exit');
  const stop = async (): Promise<void> => void (child.kill('SIGTERM'), await exited);
  onTestFinished(stop);
  await Promise.race([once(child.stdout, 'data'), exited]);
  expect(child.exitCode).toBeNull();
  return { url, flags, stop };
}

test('nodes run Multi-Paxos over ZeroMQ, and keep their items when all are killed', async () => {
  const nodes = await start({ protocol: 'multi-paxos', transport: 'zeromq' });
  await clientOf(nodes[0].url).create('notes');
  await clientOf(nodes[1].url).fill('notes', 5);
  await Promise.all(nodes.map((node) => node.end('SIGKILL')));
  await Promise.all(nodes.map((node) => node.restart()));
  expect(await clientOf(nodes[2].url).count('notes')).toBe(5);
});

test('nodes run ZAB over TLS; the last one is unhealthy, and a forced cluster takes new tables', async () => {
  const { certFile, keyFile, trustedCaFile } = createAuthority(scratch(), 'peers')('node');
  const flags = ['--peer-cert-file', certFile, '--peer-key-file', keyFile, '--peer-trusted-ca-file', trustedCaFile];
  const [last, ...others] = await start({ protocol: 'zab', flags });
  const client = clientOf(last.url);
  await client.create('notes');
  await client.fill('notes', 5);
  await expect.poll(() => client.count('notes', false), polling).toBe(5);
  await Promise.all(others.map((node) => node.end('SIGKILL')));
  await expect
    .poll(() => send(`${last.url}/health`, { method: 'GET' }), polling)
    .toMatchObject({ status: 503, body: { reason: expect.stringContaining('NO LEADER') } });
  expect(await client.count('notes', false)).toBe(5);
  expect(await last.end('SIGTERM')).toBe('exit code 0');
  await last.restart(['--force-new-cluster']);
  expect(await client.call('ListTables', {})).toEqual({ TableNames: ['notes'] });
  // The old partition has no majority, so the way on is a new table, which may have the old name.
  await client.call('DeleteTable', { TableName: 'notes' });
  expect(await send(`${last.url}/v1/partitions?table=notes`, { method: 'DELETE' })).toMatchObject({ status: 200 });
  await client.create('notes');
  await client.fill('notes', 2);
  expect(await client.count('notes', true)).toBe(2);
});

test('https asks for a client certificate, without which it may not listen beyond loopback', async () => {
  const issue = createAuthority(scratch(), 'clients');
  const { certFile, keyFile, trustedCaFile } = issue('node');
  const flags = ['--storage=memory', '--cert-file', certFile, '--key-file', keyFile];
  const exposed = ['--listen-client-urls=https://0.0.0.0:8000', '--advertise-client-urls=https://localhost:8000'];
  // The bad size keeps the node from listening even if the address were accepted.
  await expect(run('table', ...flags, ...exposed, '--partition-bytes=1')).rejects.toMatchObject({
    stderr: expect.stringMatching(/E_INSECURE.*--access-keys-file/u),
  });
  const { url } = await startAlone('table', 'https', ...flags, '--trusted-ca-file', trustedCaFile);
  const list = { method: 'POST', headers: { 'x-amz-target': 'DynamoDB_20120810.ListTables' }, body: '{}' };
  expect(await (await tlsFetch(issue('client'))(url, list)).text()).toBe('{"TableNames":[]}');
  await expect(tlsFetch({ trustedCaFile })(url, list)).rejects.toBeInstanceOf(Error);
});

test('a data directory serves only the service and the protocol that created it', async () => {
  const [ofStore, ofTable] = [`--data-dir=${join(scratch(), 'kv')}`, `--data-dir=${join(scratch(), 'table')}`];
  const [store, table] = await Promise.all([startAlone('kv', 'http', ofStore), startAlone('table', 'http', ofTable)]);
  await Promise.all([store.stop(), table.stop()]);
  const refusal = (text: RegExp) => ({ code: 78, stderr: expect.stringMatching(text) });
  await expect(run('table', ...store.flags)).rejects.toMatchObject(refusal(/^E_DATA_KIND/mu));
  await expect(run('kv', ...table.flags)).rejects.toMatchObject(refusal(/^E_DATA_KIND/mu));
  await expect(run('table', ...table.flags, '--protocol=zab')).rejects.toMatchObject(refusal(/--protocol/u));
});
