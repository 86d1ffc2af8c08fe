import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { serviceProgram, startTableCluster } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';
import { clientOf, polling, send } from '../../../../apps/table/test/server/client.ts';
import { storyProtocols } from '../../../support/story-protocols.ts';
import { runNode } from '../contract/calls.ts';
import { imageOf } from '../fixtures/kv-commands.ts';
import { blocksRunBy, openShell } from './manual-shell.ts';

/** Each table is one partition. A split could lead to a snapshot, which would hide a tear from the report. */
const tables = ['north', 'south', 'west'];
const accounts = 12;
const { program, flags = [] } = serviceProgram('table');
const keyOf = (i: number) => ({ id: { S: `account-${i}` } });
const tableOf = (i: number) => tables[i % tables.length];
const balanceOf = (item): number => Number(item.balance.N);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

async function start(protocol: string, size: number) {
  const cluster = await startTableCluster({ protocol, size, flagsOf: (i) => [`--region=r${i}`] });
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Creates accounts with an index of their balances, and waits until the node has them all. */
async function openAccounts(url: string): Promise<void> {
  const { call, count } = clientOf(url);
  const definition = {
    BillingMode: 'PAY_PER_REQUEST',
    KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
    AttributeDefinitions: [
      { AttributeName: 'id', AttributeType: 'S' },
      { AttributeName: 'balance', AttributeType: 'N' },
    ],
    GlobalSecondaryIndexes: [
      {
        IndexName: 'balances',
        KeySchema: [{ AttributeName: 'balance', KeyType: 'HASH' }],
        Projection: { ProjectionType: 'KEYS_ONLY' },
      },
    ],
  };
  await Promise.all(tables.map((TableName) => call('CreateTable', { TableName, ...definition })));
  for (let i = 0; i < accounts; i++)
    await call('PutItem', { TableName: tableOf(i), Item: { ...keyOf(i), balance: { N: '100' } } });
  await expect.poll(async () => sum(await Promise.all(tables.map((name) => count(name, false)))), polling).toBe(accounts);
}

function transfer(url: string, from: number, to: number) {
  const add = (i: number, N: string) => ({
    Update: {
      TableName: tableOf(i),
      Key: keyOf(i % accounts),
      UpdateExpression: 'ADD balance :n',
      ExpressionAttributeValues: { ':n': { N } },
    },
  });
  return send(url, { operation: 'TransactWriteItems', body: { TransactItems: [add(from, '-1'), add(to, '1')] } });
}

test.each(storyProtocols('multi-paxos'))(
  "the manual's steps save the tables after two of three nodes die during transfers, with %s",
  async (protocol) => {
    const [salvage = '', restore = ''] = blocksRunBy(import.meta.url, 'docs/operating/nodes.md');
    const { nodes, directory } = await start(protocol, 3);
    const [survivor, ...lost] = nodes;
    const tags = Object.entries({ 'quorate:replicas': '1', 'quorate:regions': 'r0' }).map(([Key, Value]) => ({ Key, Value }));
    await clientOf(survivor.url).create('local', tags);
    await openAccounts(survivor.url);
    let done = 0;
    const callers = Array.from({ length: 6 }, async (_, caller) => {
      for (let i = caller; ; i += 6) if ((await transfer(lost[caller % 2].url, i, i + 7)).status === 200) done += 1;
    });
    const ended = Promise.allSettled(callers);
    await expect.poll(() => done, polling).toBeGreaterThan(30);
    await Promise.all(lost.map((node) => node.end('SIGKILL')));
    await ended;
    await survivor.end('SIGTERM');

    const before = imageOf(survivor.plan.directory);
    const shell = await openShell();
    const summary = await shell.run(
      `cd ${directory}; ln -s "$OLDPWD/apps"; ln -s ${survivor.plan.directory} n1.quorate\n${salvage.replace('table salvage tables.backup', ['$&', ...flags].join(' '))}`,
    );
    expect(summary).toContain('north: 4 items.');
    expect(imageOf(survivor.plan.directory)).toEqual(before);
    for (const file of ['tables.backup', 'tables.backup.report.json'])
      expect(statSync(join(directory, file)).mode & 0o77).toBe(0);

    const [target] = (await start(protocol === 'raft' ? 'zab' : 'raft', 1)).nodes;
    await shell.run(`cd ${directory}\n${restore.replace('http://127.0.0.1:8000', target.url)}`);
    const { call } = clientOf(target.url);
    const scan = async (options: object) =>
      (await Promise.all(tables.map((TableName) => call('Scan', { TableName, ...options })))).flatMap((page) => page['Items']);
    const items = await scan({ ConsistentRead: true });
    const report = JSON.parse(readFileSync(join(directory, 'tables.backup.report.json'), 'utf8'));
    const halves = report.possiblyTorn.flatMap(({ writes }) =>
      writes.map(({ before, after }) => balanceOf(after) - balanceOf(before)),
    );
    expect(sum(items.map(balanceOf)) - sum(halves)).toBe(100 * accounts);
    expect(items.some((item) => balanceOf(item) !== 100)).toBe(true);
    expect(new Set(await scan({ IndexName: 'balances' }))).toEqual(new Set(items));
    expect((await transfer(target.url, 0, 1)).status).toBe(200);

    const all = `--data-dirs=${nodes.map(({ plan }) => plan.directory).join(',')}`;
    expect(await runNode(program, 'salvage', join(directory, 'all'), all, ...flags).output()).toContain('Possibly torn: 0.');
    const words = ['salvage', join(directory, 'part'), `--data-dirs=${lost[0].plan.directory}`, ...flags];
    const refused = runNode(program, ...words);
    expect([await refused.ended, refused.seen.stderr]).toEqual([
      65,
      expect.stringContaining('no survivor has about 100 % of local'),
    ]);
    expect(await runNode(program, ...words, '--accept-lost-ranges').output()).toContain('local: 0 items; about 100 % of');
  },
);
