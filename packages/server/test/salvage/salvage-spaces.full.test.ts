import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { at } from '@quorate/interface';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { openNode, salvageSpaces } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const records = { count: { apply: (count: number | undefined, amount: number) => ({ record: (count ?? 0) + amount }) } };
const folder = mkdtempSync(join(tmpdir(), 'quorate-salvage-'));
const path = (name: string): string => join(folder, name);

async function open(...names: string[]) {
  const ports = await freePorts(names.length);
  const members = Object.fromEntries(names.map((name, i) => [name, `tcp://127.0.0.1:${ports[i]}`]));
  const options = { members, records, electionTimeoutMs: 300, partitionBytes: 4096, onEvent() {} };
  const snapshotCountOf = (name: string): number => (name === 'west' ? 10 : 10_000);
  return Promise.all(
    names.map((name) =>
      openNode({ ...options, name, snapshotCount: snapshotCountOf(name), region: name, directory: path(name) }),
    ),
  );
}

/** Each of the two nodes is the only one with the space of its name. */
beforeAll(async () => {
  const nodes = await open('east', 'west');
  const node = at(nodes, 0);
  await vi.waitUntil(async () => (await node.listNodes()).filter(({ name, region }) => name === region).length === 2, 20_000);
  const create = (name: string) => node.createSpace(name, { records: 'count', placement: { replicas: 1, regions: [name] } });
  const [east, west] = [await create('east'), await create('west')];
  await node.transact(Array.from({ length: 30 }, (_, i) => east.step(`key${i}`, i)));
  await vi.waitUntil(async () => (await east.partitions()).length > 1, 20_000);
  for (let i = 0; i < 12; i++) await node.transact([east.step('é', -1), west.step('w', 1)]);
  // The snapshots of an orderly stop would erase the traces of the transactions.
  await Promise.all(nodes.map((one) => one.close({ timeoutMs: 0 })));
}, 60_000);
afterAll(() => rmSync(folder, { recursive: true }));

test('survivors that each hold some partitions are salvaged into a backup that another cluster restores', async () => {
  const report = await salvageSpaces(path('whole'), { directories: [path('east'), path('west')], records });
  expect(report).toMatchObject({
    survivors: ['east', 'west'],
    lost: [],
    outdated: [],
    inDoubt: [],
    warnings: [],
  });
  const node = at(await open('new'), 0);
  onTestFinished(() => node.close());
  await node.restoreSpaces(path('whole'), { placement: {} });
  const [east, west] = [await node.openSpace('east', { records: 'count' }), await node.openSpace('west', { records: 'count' })];
  expect(await node.readTogether([east.key('é'), west.key('w')])).toMatchObject([{ record: -12 }, { record: 12 }]);
  let total = 0;
  for await (const { record } of east.scan({ prefix: 'key' })) total += record;
  expect(total).toBe(435);

  const salvage = (...names: string[]) => salvageSpaces(path('refused'), { directories: names.map(path), records });
  await expect(salvage('new')).rejects.toMatchObject({ code: 'E_DATA_LOCKED' });
  await expect(salvage('east', 'new')).rejects.toMatchObject({ code: 'E_CLUSTER_ID' });
}, 60_000);

test('a range that no survivor has needs consent, and its transactions are reported as torn', async () => {
  const options = { directories: [path('east')], records };
  await expect(salvageSpaces(path('half'), options)).rejects.toThrow(/E_RANGES_LOST: .* keys of west\. .*acceptLostRanges/u);
  expect(existsSync(path('half'))).toBe(false);
  const { lost, possiblyTorn } = await salvageSpaces(path('half'), { ...options, acceptLostRanges: true });
  const west = { space: 'west', start: '', end: undefined };
  expect(lost).toEqual([west]);
  expect(possiblyTorn).toContainEqual({ writes: [expect.objectContaining({ space: 'east', key: 'é' })], missing: [west] });
  await expect(salvageSpaces(path('half'), options)).rejects.toMatchObject({ code: 'E_BACKUP_FILE' });
});

test('the directories of two clusters with the same id are refused', async () => {
  const members = { twin: `tcp://127.0.0.1:${at(await freePorts(1), 0)}` };
  const directories = [path('first twin'), path('second twin')];
  for (const directory of directories) {
    const node = await openNode({ name: 'twin', members, records, directory });
    await node.createSpace('counts', { records: 'count' });
    await node.close();
  }
  await expect(salvageSpaces(path('refused'), { directories, records })).rejects.toThrow(/E_CLUSTER_ID: .* with the same id/u);
});

test('a damaged snapshot is taken from another directory', async () => {
  cpSync(path('west'), path('damaged'), { recursive: true });
  const files = readdirSync(path('damaged/replicas'), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  for (const { parentPath, name } of files) writeFileSync(join(parentPath, name), 'damaged');
  const report = await salvageSpaces(path('mended'), { directories: ['east', 'damaged', 'west'].map(path), records });
  expect(report).toMatchObject({ lost: [], warnings: [expect.stringContaining('west has a snapshot that cannot be read')] });
});

test.each([
  ['E_USAGE', { directories: [] }],
  ['E_USAGE', { records: {} }],
  ['E_USAGE', { core: 'raft' }],
  ['E_PROTOCOL', { core: { protocol: 'own', abilities: {} } }],
  ['E_IDENTITY_MISSING', { directories: [path('nowhere')] }],
  ['E_SERVICE', { records: { count: { ...records.count, encoding: 'bytes' } } }],
])('is refused with %s for %j', async (code, options) => {
  const salvage = salvageSpaces(path('refused'), { directories: [path('east')], records, ...(options as object) });
  await expect(salvage).rejects.toMatchObject({ code });
  expect([existsSync(path('refused')), existsSync(path('nowhere'))]).toEqual([false, false]);
});
