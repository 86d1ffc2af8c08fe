import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startTableCluster } from '@quorate/processes';
import { withSpaceBackup } from '@quorate/server/internal';
import { runNodeService } from '@quorate/server/service';
import { expect, onTestFinished } from 'vitest';
import { tableService } from '../../src/server/table-service.ts';
import { decodeItem } from '../../src/values/item-codec.ts';
import { clientOf, polling, scratch, send } from '../server/client.ts';

const key = { accessKeyId: 'operator', secretAccessKey: 'a-secret-for-this-test' };
const accounts = 20;
const tables = ['left', 'right'];

/** Runs a subcommand in this process. */
export async function command(...argv: string[]) {
  let output = '';
  const write = (text: string): void => void (output += text);
  return { code: await runNodeService(tableService(), { argv, stdout: write, stderr: write }), output };
}

export async function startNodes(protocol: string, size: number, flags: string[] = []) {
  const cluster = await startTableCluster({ protocol, size, flags });
  onTestFinished(() => cluster.close());
  return cluster.nodes;
}

async function totalIn(file: string): Promise<number> {
  let total = 0;
  await withSpaceBackup(file, 'quorate-table', ({ readSlices }) =>
    readSlices(({ slice }) => {
      for (const [name, { bytes }] of slice.entries)
        if (name.startsWith('\0')) total += Number(decodeItem(bytes)['balance']?.['N'] ?? 0);
    }),
  );
  return total;
}

const add = (TableName: string, id: number, amount: number) => ({
  Update: {
    TableName,
    Key: { id: { S: `${id % accounts}` } },
    UpdateExpression: 'ADD balance :n',
    ExpressionAttributeValues: { ':n': { N: `${amount}` } },
  },
});

/** Creates the tables, and returns a transfer that has been made with a token. */
async function openAccounts(source: ReturnType<typeof clientOf>): Promise<object> {
  for (const TableName of tables) {
    await source.create(TableName, [
      { Key: 'quorate:replicas', Value: '3' },
      { Key: 'team', Value: 'blue' },
    ]);
    const puts = Array.from({ length: accounts }, (_, id) => ({
      Put: { TableName, Item: { id: { S: `${id}` }, balance: { N: '100' }, owner: { S: 'ann' } } },
    }));
    await source.call('TransactWriteItems', { TransactItems: puts });
  }
  await source.call('UpdateTimeToLive', {
    TableName: 'left',
    TimeToLiveSpecification: { Enabled: true, AttributeName: 'until' },
  });
  const once = { ClientRequestToken: 'once', TransactItems: [add('left', 0, -5), add('right', 0, 5)] };
  await source.call('TransactWriteItems', once);
  return once;
}

/** Takes backups while money moves between two tables that keep splitting, and restores the last one to a cluster of another kind. */
export async function expectBackupsToAddUp(count: number, from: string, to: { protocol: string; size: number }): Promise<void> {
  const folder = scratch();
  writeFileSync(join(folder, 'keys'), `${key.accessKeyId} ${key.secretAccessKey}\n`);
  const access = `--access-keys-file=${join(folder, 'keys')}`;
  const nodes = await startNodes(from, 3, [access, '--partition-bytes=65536']);
  const source = clientOf(nodes[0].url, key);
  const once = await openAccounts(source);

  const load = { isRunning: true, transfers: 0, padding: 0 };
  const callers = nodes.map(async ({ url }, first) => {
    for (let i = 7 * first; load.isRunning; i++) {
      const TransactItems: object[] = [add('left', i, -1 - (i % 7)), add('right', i + 3, 1 + (i % 7))];
      const Item = { id: { S: `pad-${first}-${i}` }, text: { S: 'x'.repeat(12_000) } };
      if (load.padding-- > 0) TransactItems.push({ Put: { TableName: tables[i % 2], Item } });
      if ((await send(url, { operation: 'TransactWriteItems', body: { TransactItems }, key })).status === 200) load.transfers++;
    }
  });
  const partitions = [];
  let file = '';
  for (let i = 0; i < count; i++) {
    const before = load.transfers;
    load.padding = 10;
    await expect.poll(() => load.transfers, { ...polling, interval: 1 }).toBeGreaterThan(before + 8);
    if (i === count - 1)
      await source.call('UpdateTable', {
        TableName: 'left',
        AttributeDefinitions: [{ AttributeName: 'owner', AttributeType: 'S' }],
        GlobalSecondaryIndexUpdates: [
          {
            Create: {
              IndexName: 'owners',
              KeySchema: [{ AttributeName: 'owner', KeyType: 'HASH' }],
              Projection: { ProjectionType: 'KEYS_ONLY' },
            },
          },
        ],
      });
    file = join(folder, `${i}.backup`);
    expect(await command('backup', file, `--endpoints=${nodes[i % 3].url}`, access)).toEqual({
      code: 0,
      output: expect.stringContaining('tables: 2'),
    });
    expect(await totalIn(file)).toBe(2 * accounts * 100);
    partitions.push(JSON.parse((await command('inspect', file, '--json')).output).tables[0].partitions);
  }
  load.isRunning = false;
  await Promise.all(callers);
  expect(partitions.at(-1)).toBeGreaterThan(partitions[0]);
  await Promise.all(nodes.map((node) => node.end('SIGKILL')));

  await expectRestore(file, to, access, once);
}

async function expectRestore(file: string, to: { protocol: string; size: number }, access: string, once: object): Promise<void> {
  const folder = scratch();
  const [{ url }] = await startNodes(to.protocol, to.size, [access]);
  const restore = (...flags: string[]) => command('restore', file, `--endpoints=${url}`, ...flags);
  expect(await restore()).toEqual({ code: 78, output: expect.stringContaining('--access-keys-file') });
  expect(await command('backup', join(folder, 'x'), `--endpoints=${url}`)).toEqual({
    code: 78,
    output: expect.stringContaining('E_SOURCE_DENIED'),
  });
  if (to.size < 3)
    expect(await restore(access)).toEqual({ code: 78, output: expect.stringMatching(/^E_PLACEMENT.*--placement/u) });
  expect(await restore(access, `--placement=replicas=${to.size}`)).toEqual({
    code: 0,
    output: expect.stringContaining('tables: 2'),
  });
  await expectRestored(url, to.size, once);
  const exported = join(folder, 'left.jsonl');
  expect(await command('export', 'left', `--file=${exported}`, `--endpoints=${url}`, access)).toEqual({
    code: 0,
    output: expect.stringContaining('a snapshot of one moment'),
  });
  const [saved] = JSON.parse((await command('inspect', file, '--json')).output).tables;
  expect(readFileSync(exported, 'utf8').trim().split('\n')).toHaveLength(saved.items);
}

async function expectRestored(url: string, replicas: number, repeated: object): Promise<void> {
  const { call } = clientOf(url, key);
  const balances = async (): Promise<number[]> => {
    const TransactItems = tables.flatMap((TableName) =>
      Array.from({ length: accounts }, (_, id) => ({ Get: { TableName, Key: { id: { S: `${id}` } } } })),
    );
    return ((await call('TransactGetItems', { TransactItems })) as never as { Responses }).Responses.map(({ Item }) =>
      Number(Item.balance.N),
    );
  };
  const before = await balances();
  expect(before.reduce((sum, balance) => sum + balance)).toBe(2 * accounts * 100);
  await call('TransactWriteItems', repeated);
  expect(await balances()).toEqual(before);
  const { Table } = await call('DescribeTable', { TableName: 'left' });
  expect(await call('ListTagsOfResource', { ResourceArn: Table['TableArn'] })).toEqual({
    Tags: [
      { Key: 'quorate:replicas', Value: `${replicas}` },
      { Key: 'team', Value: 'blue' },
    ],
  });
  expect(await call('DescribeTimeToLive', { TableName: 'left' })).toMatchObject({
    TimeToLiveDescription: { AttributeName: 'until' },
  });
  // The index was still being filled at the backup, unless that was very quick.
  const body = { TableName: 'left', IndexName: 'owners', Select: 'COUNT' };
  await expect
    .poll(async () => (await send(url, { operation: 'Scan', body, key })).body, { timeout: 60_000, interval: 250 })
    .toMatchObject({ Count: accounts });
}
