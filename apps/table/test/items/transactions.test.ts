import { describe, expect, test } from 'vitest';
import { Opcode } from '../../src/storage/commands.ts';
import { allItems, errorOf, indexedTable, item, plainTable } from '../support/tables.ts';
import { startTables } from '../support/virtual-cluster.ts';

const keyOf = (pk: string) => item({ pk, sk: 0 });
const add = (TableName: string, pk: string, amount: number, more = {}) => ({
  Update: { TableName, Key: keyOf(pk), UpdateExpression: 'ADD n :n', ExpressionAttributeValues: item({ ':n': amount }), ...more },
});

async function start(options?) {
  const tables = await startTables(options);
  for (const table of [plainTable(), indexedTable()]) await tables.call('CreateTable', table);
  const totals = async (...keys: [string, string][]) => {
    const TransactItems = keys.map(([TableName, pk]) => ({ Get: { TableName, Key: keyOf(pk), ProjectionExpression: 'n' } }));
    return (await tables.call('TransactGetItems', { TransactItems })).Responses.map(({ Item }) => Item && Number(Item.n.N));
  };
  return { ...tables, totals };
}

describe.each([
  ['plain', 'indexed'],
  ['indexed', 'plain'],
])('from %s to %s', (from, to) => {
  const once = { ConditionExpression: 'attribute_not_exists(n)', ReturnValuesOnConditionCheckFailure: 'ALL_OLD' };
  const transfer = { TransactItems: [add(from, 'a', -1, once), add(to, 'b', 1)] };

  test('a repetition succeeds at any node and changes nothing, although its condition now fails', async () => {
    const { call, totals } = await start();
    await call('TransactWriteItems', { ...transfer, ClientRequestToken: 't' }, 'n1');
    const reordered = transfer.TransactItems.map(({ Update }) => ({
      Update: Object.fromEntries(Object.entries(Update).toReversed()),
    }));
    expect(await call('TransactWriteItems', { TransactItems: reordered, ClientRequestToken: 't' }, 'n2')).toEqual({});
    const other = { TransactItems: [add(from, 'a', -2)], ClientRequestToken: 't' };
    expect(await errorOf(call('TransactWriteItems', other))).toMatchObject({ type: 'IdempotentParameterMismatchException' });
    expect(await totals([from, 'a'], [to, 'b'], [to, 'c'])).toEqual([-1, 1, undefined]);
  });

  test('a cancellation has the reason of every action, and keeps no token', async () => {
    const { call, totals } = await start();
    await call('TransactWriteItems', transfer);
    const wrongType = add(to, 'b', 1, { UpdateExpression: 'SET n = pk + :n' });
    const check = { ConditionCheck: { TableName: to, Key: keyOf('c'), ConditionExpression: 'attribute_exists(pk)' } };
    const TransactItems = [transfer.TransactItems[0], add(to, 'd', 1), wrongType, check];
    expect(await errorOf(call('TransactWriteItems', { TransactItems, ClientRequestToken: 't' }))).toMatchObject({
      type: 'TransactionCanceledException',
      message: expect.stringMatching(/\[ConditionalCheckFailed, None, ValidationError, ConditionalCheckFailed\]$/u),
      CancellationReasons: [{ Item: item({ pk: 'a', sk: 0, n: -1 }) }, { Code: 'None' }, { Message: expect.any(String) }, {}],
    });
    await call('TransactWriteItems', { TransactItems: [add(from, 'a', 5)], ClientRequestToken: 't' });
    expect(await totals([from, 'a'], [to, 'd'])).toEqual([4, undefined]);
  });
});

test('a key that does not fit the schema cancels TransactGetItems, with a reason for each action', async () => {
  const { call } = await start({ nodes: { n1: {} } });
  const TransactItems = [keyOf('a'), {}, item({ pk: 1, sk: 1 })].map((Key) => ({ Get: { TableName: 'plain', Key } }));
  const reason = { Code: 'ValidationError', Message: 'The provided key element does not match the schema' };
  expect(await errorOf(call('TransactGetItems', { TransactItems }))).toMatchObject({
    type: 'TransactionCanceledException',
    CancellationReasons: [{ Code: 'None' }, reason, reason],
  });
});

test('a key that does not fit the schema cancels TransactWriteItems, but an empty one is an invalid request', async () => {
  const { call, totals } = await start({ nodes: { n1: {} } });
  const [TableName, Key] = ['indexed', item({ pk: 1, sk: 1 })];
  const unfit = [
    [{ Put: { TableName, Item: Key } }, 'Type mismatch for key pk'],
    [{ Put: { TableName, Item: item({ pk: 'b' }) } }, 'Missing the key sk'],
    [{ Put: { TableName, Item: item({ ...keyOf('b'), owner: 1 }) } }, 'Type mismatch for Index Key owner'],
    [add(TableName, 'b', 1, { Key }), 'does not match the schema'],
    [{ Delete: { TableName, Key } }, 'does not match the schema'],
    [{ ConditionCheck: { TableName, Key, ConditionExpression: 'attribute_exists(n)' } }, 'does not match the schema'],
  ] as const;
  const TransactItems = [add(TableName, 'a', 1), ...unfit.map(([action]) => action)];
  const reasons = unfit.map(([, text]) => ({ Code: 'ValidationError', Message: expect.stringContaining(text) }));
  expect(await errorOf(call('TransactWriteItems', { TransactItems }))).toMatchObject({
    type: 'TransactionCanceledException',
    CancellationReasons: [{ Code: 'None' }, ...reasons],
  });
  expect(await totals([TableName, 'a'])).toEqual([undefined]);
  for (const Item of [keyOf(''), item({ ...keyOf('b'), owner: '' })]) {
    const error = await errorOf(call('TransactWriteItems', { TransactItems: [{ Put: { TableName, Item } }] }));
    expect(error.type).toBe('ValidationException');
  }
});

test('no item may occur twice, however its key is written', async () => {
  const { call } = await start({ nodes: { n1: {} } });
  const keys = [{ N: '10' }, { N: '1e1' }].map((sk) => item({ pk: 'a', sk }));
  for (const [operation, request] of Object.entries({
    TransactWriteItems: { TransactItems: keys.map((Key) => ({ Delete: { TableName: 'plain', Key } })) },
    TransactGetItems: { TransactItems: keys.map((Key) => ({ Get: { TableName: 'plain', Key } })) },
    BatchWriteItem: { RequestItems: { plain: keys.map((Key) => ({ DeleteRequest: { Key } })) } },
    BatchGetItem: { RequestItems: { plain: { Keys: keys } } },
  }))
    expect((await errorOf(call(operation, request))).message).toMatch(/duplicates|multiple operations/u);
});

test('a transaction of 4 MB commits with its index entries, and a larger one is refused', { tags: 'large' }, async () => {
  const { call } = await start();
  const puts = (count: number) => ({
    TransactItems: Array.from({ length: count }, (_, sk) => ({
      Put: { TableName: 'indexed', Item: item({ pk: 'a', sk, owner: 'ann', rank: 1, note: 'x'.repeat(409_000) }) },
    })),
  });
  expect((await errorOf(call('TransactWriteItems', puts(11)))).message).toContain('4 MB');
  await call('TransactWriteItems', puts(10), 'n2');
  expect(
    await allItems(call, 'Scan', { TableName: 'indexed', IndexName: 'byRank', ConsistentRead: true, ProjectionExpression: 'sk' }),
  ).toHaveLength(10);
});

test('a partition does not decode the large items of a transaction, and 4 MB of them is the limit', async () => {
  const { call, cluster, totals } = await start({ nodes: { n1: {} } });
  const names = Array.from({ length: 11 }, (_, i) => `k${i}`);
  for (const pk of names) await call('PutItem', { TableName: 'plain', Item: item({ pk, sk: 0, big: 'x'.repeat(400_000) }) });
  const node = cluster.node('n1');
  const transact = node.transact.bind(node);
  const commits = [];
  node.transact = (steps, options) =>
    transact(steps, options).finally(() => commits.push(steps.map(({ command }) => command?.[0])));
  const check = (ConditionExpression) => ({ ConditionCheck: { TableName: 'plain', Key: keyOf('k1'), ConditionExpression } });
  await call('TransactWriteItems', { TransactItems: [add('plain', 'k0', 1), check('attribute_exists(big)')] });
  expect(commits).toEqual([
    [Opcode.change, Opcode.change],
    [Opcode.store, undefined],
  ]);
  const failing = { TransactItems: [add('plain', 'k0', 1), check('attribute_exists(n)')] };
  expect((await errorOf(call('TransactWriteItems', failing))).message).toContain('[None, ConditionalCheckFailed]');
  const all = { TransactItems: names.map((pk) => add('plain', pk, 1)) };
  expect((await errorOf(call('TransactWriteItems', all))).message).toContain('4 MB');
  expect(await totals(['plain', 'k0'])).toEqual([1]);
});

test('a batch returns what a table without a quorum has not processed', async () => {
  const { cluster, call } = await startTables({ nodes: { n1: {}, n2: {}, n3: {}, n4: { region: 'far' } } });
  await call('CreateTable', { ...plainTable(), Tags: [{ Key: 'quorate:regions', Value: 'default' }] });
  await call('CreateTable', { ...plainTable('far'), Tags: [{ Key: 'quorate:regions', Value: 'far' }] });
  cluster.crash('n4');
  await cluster.advance(5000);
  const put = [{ PutRequest: { Item: keyOf('a') } }];
  expect(await call('BatchWriteItem', { RequestItems: { plain: put, far: put } })).toEqual({ UnprocessedItems: { far: put } });
  const get = { Keys: [keyOf('a')], ConsistentRead: true };
  expect(await call('BatchGetItem', { RequestItems: { plain: get, far: get } })).toEqual({
    Responses: { plain: get.Keys, far: [] },
    UnprocessedKeys: { far: get },
  });
});
