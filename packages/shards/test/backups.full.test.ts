import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { account, all, keyAt, protocols, startBank, startCluster } from './support/cluster.ts';
import { verifyBackup } from '../../server/src/backup/embedded-backups.ts';
import { backupSpaces, restoreFrom, restoreSpaces } from '../../server/src/backup/node-backups.ts';
import { readSpaceBackup } from '../../server/src/backup/read-space-backup.ts';

type Cluster = Awaited<ReturnType<typeof startCluster>>;

/** Like `cluster.run`, for a call that also waits for files. */
async function run<T>(cluster: Cluster, call: Promise<T>): Promise<T> {
  const state = { isSettled: false };
  void Promise.allSettled([call]).then(() => (state.isSettled = true));
  while (!state.isSettled) await nextTurn().then(() => cluster.advance(5));
  return call;
}

/** Saves the spaces `accounts`, with 12 records in several partitions, and `empty`. */
async function saveBank(setup = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-spaces-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const bank = await startBank(12, { nodes: { n1: {} }, ...setup });
  await bank.cluster.run(bank.node.createSpace('empty', { records: 'account', settings: { a: 1 } }));
  const file = join(folder, 'saved');
  await run(bank.cluster, backupSpaces(bank.cluster.get('n1').shards, file));
  return { ...bank, file };
}

const restore = (cluster: Cluster, file: string, options?: object) =>
  run(cluster, restoreSpaces(cluster.get('n1').shards, file, options));
const groupsOf = (cluster: Cluster, name = 'n1'): number => cluster.get(name).context.directory.groups.size;
const open = (cluster: Cluster) => cluster.run(cluster.node('n1').openSpace('accounts', { records: 'account' }));

/** Restores from a stream that stops before the checksum, until `finish` is called. */
async function restoreAllButTheEnd(cluster: Cluster, file: string, options = {}) {
  const bytes = readFileSync(file);
  const stream = new Readable({ read: () => undefined });
  stream.push(bytes.subarray(0, -32));
  const backup = await readSpaceBackup(stream, 'the stream', '');
  const result = Promise.allSettled([restoreFrom(cluster.get('n1').shards, backup, (space) => space, options)]);
  const records = () =>
    [...cluster.get('n1').shards.partitions.running.values()].reduce((sum, one) => sum + one.machine.state.records.size, 0);
  await cluster.until(() => records() === 12);
  await cluster.advance(1000);
  const finish = async (end = bytes.subarray(-32)) => {
    stream.push(end);
    stream.push(null);
    return (await run(cluster, result))[0];
  };
  return { finish };
}

test('spaces come back on another protocol and more nodes, and no version is issued twice', async () => {
  const { cluster, accounts, file } = await saveBank();
  const saved = await cluster.run(all(accounts.scan()));
  const { spaces } = await verifyBackup(file);
  expect(spaces).toMatchObject([
    { name: 'accounts', records: 'account', count: 12 },
    { name: 'empty', settings: { a: 1 }, count: 0, partitions: 1 },
  ]);
  expect(spaces[0].partitions).toBeGreaterThan(2);
  expect(statSync(file).mode & 0o777).toBe(0o600);
  await expect(backupSpaces(cluster.get('n1').shards, file)).rejects.toMatchObject({ code: 'E_BACKUP_FILE' });
  await expect(restore(cluster, file)).rejects.toMatchObject({ code: 'E_SPACE_EXISTS', outcome: 'not-applied' });
  const versionAfterWrite = async (where: Cluster, space: typeof accounts): Promise<number> => {
    await where.run(space.execute(keyAt(0), 1));
    return (await where.run(space.read(keyAt(0)))).version;
  };
  const lost = await versionAfterWrite(cluster, accounts);

  const target = await startCluster({ core: new Map(protocols).get('zab') });
  expect((await restore(target, file, { placement: { replicas: 3 } })).spaces).toEqual(spaces);
  const restored = await open(target);
  expect(await target.run(all(restored.scan()))).toEqual(saved);
  expect((await target.run(restored.partitions())).map(({ replicas }) => replicas.length)).toEqual(
    Array(spaces[0].partitions).fill(3),
  );
  expect(await versionAfterWrite(target, restored)).toBeGreaterThan(lost);

  await cluster.run(cluster.node('n1').dropSpace('accounts'));
  await expect(restore(cluster, file, { spaces: ['acounts'] })).rejects.toMatchObject({ code: 'E_NO_SPACE' });
  expect((await restore(cluster, file, { spaces: ['accounts'] })).spaces).toEqual([spaces[0]]);
  expect(await cluster.run(all((await open(cluster)).scan()))).toEqual(saved);
});

test('damage and truncation anywhere are refused, and a slice that lies is refused despite its checksum', async () => {
  const bytes = readFileSync((await saveBank()).file);
  const read = async (content: Buffer) => (await readSpaceBackup(Readable.from([content]), 'it', '')).readSlices(() => undefined);
  const refusal = { code: expect.stringMatching(/^E_(?:BACKUP_DAMAGED|BACKUP_FOREIGN|VERSION)$/u) };
  for (let i = 0; i < bytes.length; i += 5) {
    const flipped = Buffer.from(bytes);
    flipped[i] ^= 1 << (i % 8);
    await expect(read(flipped), `byte ${i}`).rejects.toMatchObject(refusal);
    if (i % 16 === 0) await expect(read(bytes.subarray(0, i))).rejects.toMatchObject(refusal);
  }
  await expect(read(Buffer.concat([bytes, Buffer.of(0)]))).rejects.toMatchObject(refusal);
  const body = Buffer.from(bytes.subarray(0, -32));
  body.write('z', body.lastIndexOf(keyAt(1)));
  await expect(read(Buffer.concat([body, createHash('sha256').update(body).digest()]))).rejects.toThrow('invalid key');
});

test('a restore needs no more than a quorum, also for records of a later version', async () => {
  const options = { records: { account: { ...account, version: 2 } } };
  const { file } = await saveBank({ options });
  const cluster = await startCluster({ options });
  const { directory } = cluster.get('n1').context;
  await cluster.until(() => [...directory.nodes.values()].filter(({ versions }) => versions).length === 3);
  // A partition that n3 does not share says nothing about the version of n3.
  cluster.crash('n3');
  const placement = { replicas: 1 } as const;
  const other = await cluster.run(cluster.node('n1').createSpace('other', { records: 'account', placement, timeoutMs: 30_000 }));
  await cluster.run(other.execute('a', 1));
  await restore(cluster, file);
  expect(await cluster.run(all((await open(cluster)).scan()))).toHaveLength(12);
});

test('a restore that cannot succeed leaves nothing behind', async () => {
  const { file } = await saveBank({ options: { records: { account: { ...account, version: 2 } } } });
  const records = { account: { ...account, version: 2 } };
  const cases = [
    ['E_VERSION', {}, {}],
    ['E_USAGE', { records: { other: account } }, {}],
    ['E_QUOTA', { records, quotaBytes: 1500 }, {}],
    ['E_PLACEMENT', { records }, { placement: { replicas: 3 } }],
    ['E_ABORTED', { records }, { signal: AbortSignal.abort() }],
  ] as const;
  for (const [code, options, given] of cases) {
    const cluster = await startCluster({ nodes: { n1: {} }, options });
    await expect(restore(cluster, file, given)).rejects.toMatchObject({ code, outcome: 'not-applied' });
    expect(groupsOf(cluster)).toBe(0);
  }
  const cluster = await startCluster({ nodes: { n1: {} }, options: { records } });
  await restore(cluster, file);
  writeFileSync(file, readFileSync(file).fill(1, 600, 601));
  await expect(restore(cluster, file)).rejects.toMatchObject({ code: 'E_BACKUP_DAMAGED' });
});

test('nothing is visible before the checksum, and a name that was taken meanwhile cancels all spaces', async () => {
  const { file } = await saveBank();
  const cluster = await startCluster({ nodes: { n1: {} } });
  const node = cluster.node('n1');
  const damaged = await restoreAllButTheEnd(cluster, file);
  expect([await cluster.run(node.listSpaces()), await cluster.run(node.listGroups())]).toEqual([[], []]);
  expect(await damaged.finish(Buffer.alloc(32))).toMatchObject({ reason: { code: 'E_BACKUP_DAMAGED' } });
  await cluster.until(() => cluster.get('n1').shards.partitions.running.size === 0);

  const late = await restoreAllButTheEnd(cluster, file);
  await cluster.run(node.createSpace('empty', { records: 'account' }));
  expect(await late.finish()).toMatchObject({ reason: { code: 'E_SPACE_EXISTS', outcome: 'not-applied' } });
  expect([(await cluster.run(node.listSpaces())).map(({ name }) => name), groupsOf(cluster)]).toEqual([['empty'], 1]);
});

test.each(['restarts', 'stays down'])('the hidden spaces of a node that crashes and %s are removed', async (fate) => {
  const { file } = await saveBank();
  const cluster = await startCluster({ options: { snapshotCount: 5 } });
  await restoreAllButTheEnd(cluster, file);
  cluster.crash('n1');
  if (fate === 'restarts') await cluster.restart('n1');
  expect(groupsOf(cluster, 'n2')).toBeGreaterThan(3);
  await cluster.until(() => [...cluster.running.keys()].every((name) => groupsOf(cluster, name) === 0));
  expect(await cluster.run(cluster.node('n2').listSpaces())).toEqual([]);
});
