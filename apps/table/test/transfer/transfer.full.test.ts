import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { startTableCluster } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';
import { clientOf, partitionsOf, polling, scratch } from '../server/client.ts';

const program = fileURLToPath(new URL('../../bin/quorate-table.mjs', import.meta.url));
const key = { accessKeyId: 'operator', secretAccessKey: 'a-secret-for-this-test' };
const itemOf = (id: string, version = 0) => ({ id: { S: id }, text: { S: `${id}/${version}`.padEnd(30_000, '.') } });
const byId = (a, b): number => a.id.S.localeCompare(b.id.S);

function start(words: string[], env = {}) {
  const child = spawn(process.execPath, [program, ...words], { env });
  onTestFinished(() => void child.kill('SIGKILL'));
  const ended = Promise.all([once(child, 'exit'), text(child.stderr)]).then(([[code], stderr]) => ({ code, stderr }));
  return { child, ended };
}

async function startNodes(protocol: string, size: number, flags: string[]) {
  const cluster = await startTableCluster({ protocol, size, flags });
  onTestFinished(() => cluster.close());
  return cluster.nodes;
}

test('a table is exported while it is written, splits and loses a node, and imported into a cluster of another protocol', async () => {
  const folder = scratch();
  const [keys, definition] = [join(folder, 'keys'), join(folder, 'definition')];
  writeFileSync(keys, `${key.accessKeyId} ${key.secretAccessKey}\n`);
  const access = `--access-keys-file=${keys}`;
  const [nodes, [target]] = await Promise.all([
    startNodes('raft', 3, [access, '--partition-bytes=1000000']),
    startNodes('zab', 1, [access]),
  ]);
  const endpoints = `--endpoints=${nodes.map(({ url }) => url).join(',')}`;
  const source = clientOf(nodes[2].url, key);
  const put = (Item: object) => source.call('PutItem', { TableName: 'notes', Item });
  await source.create('notes');
  const withoutKey = start(['export', 'notes', endpoints]);
  const untouched = Array.from({ length: 150 }, (_, i) => itemOf(`old-${i}`));
  // On a busy machine, a burst of all items would exceed the time limit of a call.
  for (const item of [...untouched, itemOf('hot')]) await put(item);
  expect(await withoutKey.ended).toEqual({ code: 78, stderr: expect.stringContaining('--access-keys-file') });

  // While nothing reads its output, the export waits after its first pages.
  const exporter = start(['export', 'notes', '--definition', definition, endpoints, access]);
  await once(exporter.child.stdout, 'readable');
  const partitions = async (): Promise<number> => (await partitionsOf(nodes[2].url, 'notes')).length;
  const before = await partitions();
  const written = [itemOf('hot')];
  const write = async (): Promise<void> => {
    const some = [itemOf('hot', written.length), ...[1, 2, 3, 4].map((i) => itemOf(`new-${written.length + i}`))];
    written.push(...some);
    await Promise.all(some.map(put));
  };
  await expect.poll(() => write().then(partitions), { ...polling, interval: 1 }).toBeGreaterThan(before);
  await nodes[0].end('SIGKILL');
  const output = text(exporter.child.stdout);
  while (exporter.child.exitCode === null) await expect.poll(() => write().then(() => true), polling).toBe(true);
  // The whole snapshot may have fitted into the connection's buffers before the node was killed.
  const first = await exporter.ended;
  const whole = { code: 0, stderr: expect.stringContaining('a snapshot of one moment') };
  expect([whole, { code: 74, stderr: expect.stringContaining('the snapshot broke off') }]).toContainEqual(first);
  const env = { AWS_ACCESS_KEY_ID: key.accessKeyId, AWS_SECRET_ACCESS_KEY: key.secretAccessKey };
  const second = start(['export', 'notes', '--definition', `${definition}2`, endpoints, access]);
  const complete = await text(second.child.stdout);
  expect(await second.ended).toEqual(whole);
  expect((await output).includes('"ExportCount"')).toBe(first.code === 0);

  const lines = complete.trim().split('\n');
  const exported = lines.map((line) => JSON.parse(line).Item).toSorted(byId);
  const ids = exported.map(({ id }) => id.S);
  expect(ids).toEqual([...new Set(ids)]);
  expect(ids).toContain('hot');
  expect(exported.filter(({ id }) => id.S.startsWith('old-'))).toEqual(untouched.toSorted(byId));
  expect(written).toEqual(expect.arrayContaining(exported.filter(({ id }) => !id.S.startsWith('old-'))));

  const startImport = (input: string) => {
    const importer = start(['import', 'copy', '--definition', `${definition}2`, '--endpoints', target.url], env);
    importer.child.stdin.end(gzipSync(input));
    return importer;
  };
  expect(await startImport(lines[0]).ended).toEqual({ code: 65, stderr: expect.stringContaining('incomplete export') });
  const importer = startImport(complete);
  expect(await importer.ended).toEqual({ code: 0, stderr: '' });
  const copied = [];
  let page;
  do {
    page = await clientOf(target.url, key).call('Scan', {
      TableName: 'copy',
      ConsistentRead: true,
      ExclusiveStartKey: page?.LastEvaluatedKey,
    });
    copied.push(...page.Items);
  } while (page.LastEvaluatedKey !== undefined);
  expect(copied.toSorted(byId)).toEqual(exported);
});
