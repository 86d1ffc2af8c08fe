import { expect, test } from 'vitest';
import { addIndex, errorOf, indexedTable, item, plainTable } from '../support/tables.ts';
import { startTables } from '../support/virtual-cluster.ts';

const TableName = 'things';
const Key = item({ pk: 'a', sk: 1 });
const requests: [string, object][] = [
  ['CreateTable', plainTable(TableName)],
  ['CreateTable', indexedTable(TableName)],
  ['DeleteTable', { TableName }],
  ['DeleteTable', { TableName }],
  ['DescribeTable', { TableName }],
  ['UpdateTable', addIndex(TableName, 'byNote', { note: 'S' })],
  ['UpdateTimeToLive', { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: 'until' } }],
  ['PutItem', { TableName, Item: Key }],
  ['GetItem', { TableName, Key, ConsistentRead: true }],
  ['Scan', { TableName }],
  ['BatchWriteItem', { RequestItems: { [TableName]: [{ DeleteRequest: { Key } }] } }],
  ['TransactWriteItems', { TransactItems: [TableName, 'plain'].map((name) => ({ Put: { TableName: name, Item: Key } })) }],
  ['TransactGetItems', { TransactItems: [TableName, 'plain'].map((name) => ({ Get: { TableName: name, Key } })) }],
];

test('no call that races DeleteTable gets a server error', async () => {
  const { cluster, call, send } = await startTables({ nodes: { n1: {}, n2: {}, n3: {}, n4: {} } });
  await call('CreateTable', plainTable());
  const { host } = cluster.get('n1').context;
  const serverErrors = new Set<string>();
  let deletions = 0;
  const repeat = async ([operation, request]: [string, object], first: number) => {
    for (let i = first; deletions < 12; i++) {
      const delayMs = host.random() ** 3 * (operation === 'DeleteTable' ? 200 : 40);
      await new Promise<void>((resolve) => void host.at(host.monotonicMs() + delayMs, resolve));
      const error = await errorOf(send(operation, request, `n${1 + (i % 4)}`));
      if (error === undefined && operation === 'DeleteTable') deletions++;
      if (/InternalServerError|ServiceUnavailable/u.test(error?.type)) serverErrors.add(`${operation}: ${error.message}`);
    }
  };
  await cluster.run(Promise.all(requests.map(repeat)));
  expect([...serverErrors]).toEqual([]);
});
