import { ConsensusError } from '@quorate/interface';
import { expect, test, vi } from 'vitest';
import { errorOf, indexedTable, item, plainTable } from '../support/tables.ts';
import { protocols, startTables } from '../support/virtual-cluster.ts';

const TableName = 'indexed';
const Key = item({ pk: 'a', sk: 0 });
const add = (more = {}) => ({
  TableName,
  Key,
  UpdateExpression: 'ADD #rank :one',
  ExpressionAttributeNames: { '#rank': 'rank' },
  ExpressionAttributeValues: item({ ':one': 1 }),
  ...more,
});

async function start(setup = {}) {
  const tables = await startTables(setup);
  const { call, send, cluster } = tables;
  for (const table of [indexedTable(), plainTable()]) await call('CreateTable', table);
  await call('PutItem', { TableName, Item: { ...Key, ...item({ owner: 'ann', rank: 0 }) } });
  const names = [...cluster.running.keys()];
  const caller = async (i: number, calls: number) => {
    const outcomes = [];
    while (outcomes.length < calls)
      outcomes.push(
        await send('UpdateItem', add({ ReturnValues: 'UPDATED_NEW' }), names[i % names.length]).then(
          ({ Attributes }) => Number(Attributes.rank.N),
          ({ type }) => type,
        ),
      );
    return outcomes;
  };
  const ranksIn = async (index = {}) =>
    (await call('Scan', { TableName, ConsistentRead: true, ...index })).Items.map(({ rank }) => Number(rank.N));
  return {
    ...tables,
    count: async (callers: number, calls: number) =>
      (await cluster.run(Promise.all(Array.from({ length: callers }, (_, i) => caller(i, calls))))).flat(),
    /** The ranks in the table and in an index. */
    ranks: async () => [await ranksIn(), await ranksIn({ IndexName: 'byRank' })],
  };
}

test.each(protocols)('%s: 30 callers at three nodes count up one item in a few transactions', async (_name, core) => {
  const { cluster, count, ranks } = await start({ core });
  const transactions = [...cluster.running.values()].map(({ node }) => vi.spyOn(node, 'transact'));
  const seen = await count(30, 3);
  expect(seen.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 90 }, (_, i) => i + 1));
  expect(await ranks()).toEqual([[90], [90]]);
  expect(transactions.flatMap(({ mock }) => mock.calls).length).toBeLessThan(20);
});

test('each call of a batch sees the earlier ones, and one that is rejected or repeated has no effect', async () => {
  const { cluster, send, call, ranks } = await start({ nodes: { n1: {} } });
  const other = { TableName: 'plain', Key, UpdateExpression: 'ADD n :one', ExpressionAttributeValues: item({ ':one': 1 }) };
  const once = { ClientRequestToken: 'once', TransactItems: [{ Update: add() }, { Update: other }] };
  const isThere = { TableName: 'plain', Key, ConditionExpression: 'attribute_exists(n)' };
  const requests = [
    ['UpdateItem', add()],
    ['DeleteItem', { TableName, Key }],
    ['TransactWriteItems', once],
    ['TransactWriteItems', once],
    ['TransactWriteItems', { TransactItems: [{ Update: add() }, { ConditionCheck: isThere }] }],
    [
      'TransactWriteItems',
      { TransactItems: [{ Update: add({ ConditionExpression: 'attribute_exists(z)' }) }, { Update: other }] },
    ],
    ['UpdateItem', add()],
  ] as const;
  const transact = vi.spyOn(cluster.node('n1'), 'transact');
  const sending = [];
  for (const [operation, request] of requests) {
    sending.push(errorOf(send(operation, request)));
    // Lets the call reach the queue, so that the order is that of the list.
    await new Promise((resolve) => setImmediate(resolve));
  }
  const errors = (await cluster.run(Promise.all(sending))).map((error) => error?.type);
  expect(errors).toEqual(requests.map((_, i) => (i === 5 ? 'TransactionCanceledException' : undefined)));
  // The first call, the batch, and the two calls that have left it.
  expect(transact).toHaveBeenCalledTimes(4);
  expect(await ranks()).toEqual([[3], [3]]);
  expect((await call('GetItem', { TableName: 'plain', Key, ConsistentRead: true })).Item.n).toEqual({ N: '1' });
});

test('a forwarded write whose reply is lost is not repeated', async () => {
  const { cluster, count, ranks } = await start();
  for (const { context } of cluster.running.values()) {
    const ask = context.requests.ask.bind(context.requests);
    const lost = new ConsensusError('E_LINK_LOST', 'lost.', 'unknown');
    context.requests.ask = (to, name, body, deadlineMs, done, bytes) =>
      ask(to, name, body, deadlineMs, name === 'table-write' ? () => done(lost) : done, bytes);
  }
  expect(await count(9, 2)).toContain('InternalServerError');
  expect(await ranks()).toEqual([[18], [18]]);
});

test('a write runs at its own node if the other one does not know the request', async () => {
  const { cluster, count, ranks } = await start();
  const handlers = [...cluster.running.values()].map(({ context }) => context.requests.handlers);
  expect(handlers.map((one) => one.delete('table-write'))).toEqual([true, true, true]);
  expect(new Set(await count(9, 2)).size).toBe(18);
  expect(await ranks()).toEqual([[18], [18]]);
});
