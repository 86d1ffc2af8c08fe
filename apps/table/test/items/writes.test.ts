import { describe, expect, test } from 'vitest';
import { allItems, errorOf, indexedTable, item, plainTable } from '../support/tables.ts';
import { startTables } from '../support/virtual-cluster.ts';

const Key = item({ pk: 'a', sk: 1 });

async function start(table, options?) {
  const tables = await startTables({ nodes: { n1: {} }, ...options });
  await tables.call('CreateTable', table);
  const call = (operation, request, node?) => tables.call(operation, { TableName: table.TableName, ...request }, node);
  return { ...tables, call };
}

// The partition evaluates the writes of the first, and the node those of the second.
describe.each([plainTable(), indexedTable()])('the table $TableName', (table) => {
  test('returns the values that were asked for', async () => {
    const { call } = await start(table);
    const first = { ...Key, ...item({ n: 1, other: 'x' }) };
    expect(await call('PutItem', { Item: first, ReturnValues: 'ALL_OLD' })).toEqual({});
    const add = { Key, UpdateExpression: 'ADD n :one', ExpressionAttributeValues: item({ ':one': 1 }) };
    const returned = [];
    for (const ReturnValues of ['NONE', 'UPDATED_OLD', 'UPDATED_NEW', 'ALL_OLD', 'ALL_NEW'])
      returned.push((await call('UpdateItem', { ...add, ReturnValues })).Attributes);
    const whole = (n) => ({ ...first, ...item({ n }) });
    expect(returned).toEqual([undefined, item({ n: 2 }), item({ n: 4 }), whole(4), whole(6)]);
    expect(await call('DeleteItem', { Key, ReturnValues: 'ALL_OLD' })).toEqual({ Attributes: whole(6) });
    expect(await call('GetItem', { Key, ConsistentRead: true })).toEqual({});
    expect(await call('UpdateItem', { Key, ReturnValues: 'ALL_NEW' })).toEqual({ Attributes: Key });
  });

  test('changes nothing if the condition or the update fails', async () => {
    const { call } = await start(table);
    const Item = { ...Key, ...item({ n: 'text' }) };
    await call('PutItem', { Item });
    const create = { Item: Key, ConditionExpression: 'attribute_not_exists(pk)' };
    expect(await errorOf(call('PutItem', create))).not.toHaveProperty('Item');
    expect(await errorOf(call('PutItem', { ...create, ReturnValuesOnConditionCheckFailure: 'ALL_OLD' }))).toMatchObject({
      type: 'ConditionalCheckFailedException',
      Item,
    });
    const sum = { Key, UpdateExpression: 'SET m = :v, n = n + :v', ExpressionAttributeValues: item({ ':v': 1 }) };
    expect(await errorOf(call('UpdateItem', sum))).toMatchObject({
      type: 'ValidationException',
      message: expect.stringContaining('incorrect data type'),
    });
    expect(await call('GetItem', { Key, ConsistentRead: true })).toEqual({ Item });
  });

  test('counts every one of 90 concurrent updates at three nodes', { tags: 'large' }, async () => {
    const { cluster, send, call } = await start(table, { nodes: { n1: {}, n2: {}, n3: {} } });
    const add = {
      TableName: table.TableName,
      Key,
      UpdateExpression: 'ADD n :one',
      ExpressionAttributeValues: item({ ':one': 1 }),
    };
    await cluster.run(Promise.all(Array.from({ length: 90 }, (_, i) => send('UpdateItem', add, `n${(i % 3) + 1}`))));
    expect((await call('GetItem', { Key, ConsistentRead: true })).Item.n).toEqual({ N: '90' });
  });

  test('keeps attributes that are named like properties of objects', async () => {
    const { call } = await start(table);
    const Item = JSON.parse('{"pk":{"S":"a"},"sk":{"N":"1"},"__proto__":{"S":"x"},"toJSON":{"M":{"constructor":{"N":"1"}}}}');
    await call('PutItem', {
      Item,
      ConditionExpression: 'attribute_not_exists(#c)',
      ExpressionAttributeNames: { '#c': 'toString' },
    });
    expect(Object.entries((await call('GetItem', { Key })).Item)).toEqual(Object.entries(Item));
  });
});

test.each([
  ['PutItem', { Item: item({ pk: 'a' }) }, 'Missing the key sk in the item'],
  ['PutItem', { Item: item({ pk: 'a', sk: 'b' }) }, 'Type mismatch for key sk expected: N actual: S'],
  ['PutItem', { Item: item({ pk: '', sk: 1 }) }, 'cannot contain an empty string value. Key: pk'],
  ['PutItem', { Item: item({ pk: 'é'.repeat(1025), sk: 1 }) }, 'Size of hashkey has exceeded'],
  ['PutItem', { Item: item({ ...Key, owner: 1 }) }, 'Type mismatch for Index Key owner Expected: S Actual: N IndexName: byOwner'],
  ['PutItem', { Item: item({ ...Key, owner: '' }) }, 'IndexName: byOwner, IndexKey: owner'],
  ['PutItem', { Item: item({ ...Key, big: 'x'.repeat(409_600) }) }, 'Item size has exceeded'],
  ['PutItem', { Item: Key, ReturnValues: 'ALL_NEW' }, 'ReturnValues can only be ALL_OLD or NONE'],
  ['BatchWriteItem', { RequestItems: { indexed: [{ PutRequest: { Item: item({ pk: 'a' }) } }] } }, 'does not match the schema'],
  ['GetItem', { Key: item({ ...Key, more: 1 }) }, 'does not match the schema'],
  ['DeleteItem', { Key: item({ pk: 'a' }) }, 'does not match the schema'],
  ['UpdateItem', { Key, UpdateExpression: 'REMOVE sk' }, 'Cannot update attribute sk'],
  ['UpdateItem', { Key, UpdateExpression: 'SET #r = pk', ExpressionAttributeNames: { '#r': 'rank' } }, 'Index Key rank'],
])('%s is refused (%#)', async (operation, request, text) => {
  const { call } = await start(indexedTable());
  expect(await errorOf(call(operation, request))).toMatchObject({
    type: 'ValidationException',
    message: expect.stringContaining(text),
  });
  expect((await call('Scan', { ConsistentRead: true })).Count).toBe(0);
});

test('index entries follow their item, and only changed ones are written', async () => {
  const { call } = await start(indexedTable());
  const entries = () => Promise.all(['byOwner', 'owners', 'byRank'].map((IndexName) => allItems(call, 'Scan', { IndexName })));
  const put = async (plain) =>
    (await call('PutItem', { Item: item({ ...Key, ...plain }), ReturnConsumedCapacity: 'INDEXES' })).ConsumedCapacity;
  await put({ owner: 'ann', note: 'n' });
  expect(await entries()).toEqual([[], [item({ ...Key, owner: 'ann' })], []]);
  await put({ owner: 'ann', rank: 1, note: 'n' });
  const moved = { owner: 'bob', rank: 1, note: 'n', more: 'x'.repeat(1024) };
  expect(await put(moved)).toEqual({
    TableName: 'indexed',
    CapacityUnits: 7,
    Table: { CapacityUnits: 2 },
    GlobalSecondaryIndexes: { byOwner: { CapacityUnits: 3 }, owners: { CapacityUnits: 2 } },
  });
  expect(await entries()).toEqual([moved, { owner: 'bob' }, { rank: 1, note: 'n' }].map((plain) => [item({ ...Key, ...plain })]));
  expect(await call('DeleteItem', { Key, ReturnItemCollectionMetrics: 'SIZE' })).toEqual({
    ItemCollectionMetrics: { ItemCollectionKey: item({ pk: 'a' }), SizeEstimateRangeGB: [0, 1] },
  });
  expect(await entries()).toEqual([[], [], []]);
});

test('a node that knew a deleted table uses the new one of its name', async () => {
  const { call } = await start(plainTable(), { nodes: { n1: {}, n2: {}, n3: {} } });
  await call('PutItem', { Item: Key }, 'n2');
  await call('DeleteTable', {});
  expect(await errorOf(call('PutItem', { Item: Key }, 'n2'))).toMatchObject({ type: 'ResourceNotFoundException' });
  await call('CreateTable', plainTable('plain', 'S'));
  await call('PutItem', { Item: item({ pk: 'a', sk: 'b' }) }, 'n2');
  expect(await allItems(call, 'Scan', { ConsistentRead: true }, 'n3')).toEqual([item({ pk: 'a', sk: 'b' })]);
});

test('without a quorum, only eventually consistent reads succeed', async () => {
  const { cluster, call } = await start(indexedTable(), { nodes: { n1: {}, n2: {}, n3: {} } });
  await call('PutItem', { Item: Key });
  await cluster.advance(100);
  for (const name of ['n2', 'n3']) cluster.crash(name);
  await cluster.advance(5000);
  expect(await call('GetItem', { Key })).toEqual({ Item: Key });
  const startMs = cluster.nowMs;
  for (const [operation, request] of [
    ['GetItem', { Key, ConsistentRead: true }],
    ['DeleteItem', { Key }],
    ['BatchWriteItem', { RequestItems: { indexed: [{ PutRequest: { Item: Key } }] } }],
  ] as const)
    expect(await errorOf(call(operation, request))).toMatchObject({ type: 'ServiceUnavailable' });
  expect(cluster.nowMs - startMs).toBeLessThan(3 * 5100);
});

test('a full node refuses growth, and serves reads and deletes', async () => {
  const { cluster, call } = await start(indexedTable(), { options: { quotaBytes: 100_000 } });
  await call('PutItem', { Item: item({ ...Key, owner: 'ann', rank: 1, big: 'x'.repeat(100_000) }) });
  await cluster.advance(1000);
  const other = { Item: item({ pk: 'b', sk: 1 }) };
  expect(await errorOf(call('PutItem', other))).toMatchObject({ type: 'LimitExceededException' });
  const another = { ...indexedTable(), TableName: 'another' };
  expect(await errorOf(call('CreateTable', another))).toMatchObject({ type: 'LimitExceededException' });
  expect(await call('DeleteItem', { Key })).toEqual({});
  await cluster.advance(1000);
  expect(await call('PutItem', other)).toEqual({});
});
