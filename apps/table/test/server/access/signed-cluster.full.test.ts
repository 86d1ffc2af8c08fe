import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { hasProgram, startTableCluster } from '@quorate/processes';
import type { TableCluster, TableClusterNode } from '@quorate/processes';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { clientOf, partitionsOf, polling, send } from '../client.ts';

// What clients and an operator do with a cluster that has access keys. The tests build on each other.

const key = { accessKeyId: 'ann', secretAccessKey: 'secret/of+ann' };
const keysLine = `${key.accessKeyId} ${key.secretAccessKey}\n`;
let folder = '';
let cluster: TableCluster;
let first: TableClusterNode;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-table-keys-'));
  writeFileSync(join(folder, 'keys'), keysLine);
  const flags = ['--access-keys-file', join(folder, 'keys'), '--partition-bytes=65536'];
  cluster = await startTableCluster({ flags, flagsOf: (i) => ['--zone', `z${i % 3}`] });
  [first] = cluster.nodes as [TableClusterNode];
  await clientOf(first.url, key).create('notes');
  await clientOf(first.url, key).fill('notes', 20);
});
afterAll(async () => {
  await cluster?.close();
  rmSync(folder, { recursive: true, force: true });
});

test('the API and changes need a signature; monitoring and the layout of the cluster do not', async () => {
  expect((await send(first.url, { operation: 'ListTables', body: {} })).body['__type']).toContain('#MissingAuthenticationToken');
  for (const [method, path] of [
    ['POST', ''],
    ['DELETE', '/n3'],
    ['POST', '/n3/drain'],
    ['POST', '/n3/undrain'],
  ] as const)
    expect(await send(`${first.url}/v1/members${path}`, { method })).toMatchObject({
      status: 403,
      body: { code: 'E_PERMISSION' },
    });
  const statusOf = async (path: string) => (await fetch(`${first.url}/${path}`)).status;
  for (const path of ['', 'health', 'livez', 'readyz', 'version', 'status.json', 'v1/members'])
    expect(await statusOf(path), path).toBe(200);
  const refused = ['v1/backup', 'v1/partitions', 'v1/partitions?table=none', 'v1/members/n3/drain'];
  expect(await Promise.all(refused.map((path) => statusOf(path)))).toEqual([403, 400, 404, 405]);
  expect(await (await fetch(`${first.url}/metrics`)).text()).toMatch(
    /operation="PutItem"\} 20\n.*expired_items_total 0\n.*\nquorate_node_records /su,
  );
});

test.skipIf(!hasProgram('curl') /* needs curl */)("curl's signature is valid", async () => {
  const signing = ['--noproxy', '*', '-s', '--aws-sigv4', 'aws:amz:local:dynamodb', '--user', keysLine.trim().replace(' ', ':')];
  const curl = async (...words: string[]) => (await promisify(execFile)('curl', [...signing, ...words])).stdout;
  expect(await curl('-H', 'X-Amz-Target: DynamoDB_20120810.ListTables', '-d', '{}', first.url)).toBe('{"TableNames":["notes"]}');
  expect(await curl('-X', 'DELETE', `${first.url}/v1/members/n9?force=true`)).toContain('E_NOT_MEMBER');
  expect(await curl(`${first.url}/v1/backup?tables=notes`)).toContain('GET /v1/backup cannot use tables');
});

test('pages of other sites and foreign host names are refused', async () => {
  const statusWith = (headers: Record<string, string>) =>
    new Promise((resolve, reject) => {
      const all = { ...headers, 'x-amz-target': 'DynamoDB_20120810.ListTables' };
      request(first.url, { method: 'POST', headers: all }, (response) => {
        response.toArray().then((chunks) => resolve(chunks.join('')), reject);
      })
        .on('error', reject)
        .end('{}');
    });
  expect(await statusWith({ origin: 'https://site.example' })).toMatch(/#AccessDeniedException.*--cors/u);
  expect(await statusWith({ host: 'site.example' })).toMatch(/#AccessDeniedException.*--host-whitelist/u);
});

test('a changed keys file takes effect, and a broken one admits nobody', async () => {
  const bob = { accessKeyId: 'bob', secretAccessKey: 'secret-of-bob' };
  const statusFor = async (one: typeof key) => (await send(first.url, { operation: 'ListTables', body: {}, key: one })).status;
  writeFileSync(join(folder, 'keys'), 'bob\n');
  await expect.poll(() => first.process.lastWords(), polling).toMatch(/error .*line 1.*no key is valid/u);
  expect([await statusFor(key), await statusFor(bob)]).toEqual([400, 400]);
  writeFileSync(join(folder, 'keys'), 'bob secret-of-bob\n');
  await expect.poll(() => statusFor(bob), polling).toBe(200);
  expect(await statusFor(key)).toBe(400);
  writeFileSync(join(folder, 'keys'), keysLine);
  await expect.poll(() => statusFor(key), polling).toBe(200);
  expect(first.process.lastWords()).not.toContain('secret-of');
});

test('a node is replaced: its successor joins, and it is drained and removed', async () => {
  const change = (method: string, path: string, body?: object) =>
    send(`${first.url}/v1/members${path}`, { method, key, ...(body && { body }) });
  await expect.poll(async () => (await partitionsOf(first.url, 'notes')).length, polling).toBeGreaterThan(1);
  expect(await change('POST', '/n3/drain')).toMatchObject({
    status: 409,
    body: { code: 'E_PLACEMENT', message: expect.stringMatching(/of the table "notes".* nodes with tables.*quorate:/u) },
  });
  expect(await change('POST', '', { name: 'n4', peerUrls: [], learner: true })).toMatchObject({ status: 400 });
  const added = await cluster.join(async (node) => expect(await change('POST', '', node)).toMatchObject({ status: 200 }));
  const members = (await change('GET', '')).body['members'] as { id: string; name: string; zone: string }[];
  expect(members.map(({ name, zone }) => `${name} ${zone}`)).toEqual(['n1 z0', 'n2 z1', 'n3 z2', 'n4 z0']);
  const id = members[0]?.id;
  expect(await change('DELETE', `/${id}`)).toMatchObject({
    status: 409,
    body: { message: expect.stringContaining('/drain first') },
  });
  expect((await change('POST', `/${id}/drain`)).body['members']).toContainEqual(
    expect.objectContaining({ id, isDraining: true, replicas: 0 }),
  );
  expect((await change('POST', `/${id}/undrain`)).body['members']).toContainEqual(
    expect.objectContaining({ id, isDraining: false }),
  );
  expect((await change('POST', '/n1/drain')).status).toBe(200);
  expect((await send(`${added.url}/v1/members/${id}`, { method: 'DELETE', key })).body['members']).toHaveLength(3);
  expect([await first.process.ended, first.process.lastWords()]).toEqual(['exit code 78', expect.stringContaining('E_REMOVED')]);
  for (const { voters } of await partitionsOf(added.url, 'notes')) expect(voters).toEqual(['n2', 'n3', 'n4']);
  expect(await added.end('SIGTERM')).toBe('exit code 0');
  await added.restart();
  expect(await clientOf(added.url, key).count('notes')).toBe(20);
});
