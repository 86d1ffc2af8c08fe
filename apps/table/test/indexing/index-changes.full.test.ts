import { expect, test } from 'vitest';
import { recordKinds } from '../../src/storage/record-kinds.ts';
import { schemaOf } from '../../src/tables/schema.ts';
import { createRequestOf } from '../../src/transfer/saved-definition.ts';
import { addIndex, allItems, errorOf, indexedTable, item, plainTable, removeIndex } from '../support/tables.ts';
import { startTables } from '../support/virtual-cluster.ts';

const TableName = 'things';
const byColour = addIndex(TableName, 'byColour', { colour: 'S' });
const statuses = ({ TableStatus, GlobalSecondaryIndexes = [] }) =>
  [
    TableStatus,
    ...GlobalSecondaryIndexes.map((one) => `${one.IndexName} ${one.IndexStatus}${one.Backfilling ? ' backfilling' : ''}`),
  ].join(', ');

async function start({ table = plainTable(TableName), count = 0, ...setup } = {}) {
  const tables = await startTables({ nodes: { n1: {} }, ...setup });
  const { call, cluster, api } = tables;
  await call('CreateTable', table);
  const put = (plain: object, node?: string) => call('PutItem', { TableName, Item: item({ sk: 0, ...plain }) }, node);
  for (let sk = 0; sk < count / 25; sk++) {
    const items = Array.from({ length: 25 }, (_, i) => item({ pk: `p${i}`, sk, colour: 'red', owner: 'ann', rank: i }));
    await call('BatchWriteItem', { RequestItems: { [TableName]: items.map((Item) => ({ PutRequest: { Item } })) } });
  }
  const describe = async () => (await call('DescribeTable', { TableName })).Table;
  const open = () => cluster.run(api().catalog.open(TableName, 'linearizable'));
  return {
    ...tables,
    put,
    describe,
    open,
    update: async (request: object) => statuses((await call('UpdateTable', request)).TableDescription),
    keysIn: async (IndexName: string, node?: string) =>
      (await allItems(call, 'Scan', { TableName, IndexName }, node)).map(({ pk }) => String(pk.S)),
    records: async () => (await cluster.run((await open()).space.partitions())).reduce((sum, { records }) => sum + records, 0),
    async settle() {
      for (let i = 0; i < 200 && (await describe()).TableStatus !== 'ACTIVE'; i++) await cluster.advance(200);
      await cluster.advance(100);
      return statuses(await describe());
    },
  };
}

test('an added index is unreadable until it is filled, and skips the items whose key does not fit', async () => {
  const { call, put, update, settle, keysIn } = await start({ count: 125 });
  const misfits = { number: 1, empty: '', long: 'x'.repeat(2049), map: { M: {} } };
  for (const [pk, colour] of Object.entries(misfits)) await put({ pk, colour });
  expect(await update(byColour)).toBe('UPDATING, byColour CREATING backfilling');
  expect((await errorOf(keysIn('byColour'))).message).toBe('Cannot read from backfilling global secondary index: byColour');
  expect(await settle()).toBe('ACTIVE, byColour ACTIVE');
  expect(await keysIn('byColour')).toHaveLength(125);

  const set = (pk: string, name: string, value: unknown) =>
    call('UpdateItem', {
      TableName,
      Key: item({ pk, sk: 0 }),
      UpdateExpression: `SET ${name} = :v`,
      ExpressionAttributeValues: item({ ':v': value }),
    });
  expect((await errorOf(put({ pk: 'new', colour: 1 }))).message).toMatch(/Type mismatch for Index Key colour/);
  expect((await errorOf(set('number', 'colour', 2))).message).toMatch(/Type mismatch for Index Key colour/);
  await set('number', 'note', 'stays out');
  await set('empty', 'colour', 'blue');
  await call('DeleteItem', { TableName, Key: item({ pk: 'map', sk: 0 }) });
  expect((await keysIn('byColour')).filter((pk) => pk in misfits)).toEqual(['empty']);
});

test('a write that leaves the entry as it is, between the read of the backfill and its commit, stores that entry', async () => {
  const { cluster, send, put, update, settle, keysIn } = await start();
  await put({ pk: 'a', colour: 'red' });
  const node = cluster.node('n1');
  const transact = node.transact.bind(node);
  node.transact = async (...given) => {
    node.transact = transact;
    await send('PutItem', { TableName, Item: item({ pk: 'a', sk: 0, colour: 'red' }) });
    return transact(...given);
  };
  await update(byColour);
  await settle();
  expect(await keysIn('byColour')).toEqual(['a']);
});

test('removing an index frees its entries, keeps the others, and never makes the settings longer', async () => {
  const { update, settle, keysIn, records, describe, open } = await start({ table: indexedTable(TableName), count: 125 });
  const length = async () => JSON.stringify((await open()).space.info().settings).length;
  const before = await length();
  expect(await update(removeIndex(TableName, 'byOwner'))).toBe('UPDATING, owners ACTIVE, byOwner DELETING');
  const [Table, during] = [await describe(), await length()];
  expect(during).toBeLessThanOrEqual(before);
  // An export saves this description, and an import must be able to create a table from it.
  expect(schemaOf(createRequestOf({ Table }, 'copy')).indexes.map(({ name }) => name)).toEqual(['byRank', 'owners']);
  expect((await errorOf(keysIn('byOwner'))).message).toMatch(/does not have the specified index/);
  expect(await settle()).toBe('ACTIVE, owners ACTIVE');
  expect([await records(), (await keysIn('owners')).length, (await keysIn('byRank')).length]).toEqual([375, 125, 125]);
  await update(addIndex(TableName, 'byOwner', { absent: 'S' }));
  await settle();
  expect(await keysIn('byOwner')).toEqual([]);
});

test('a backfill waits while the node is full, and removing its index or its table ends it', async () => {
  const { cluster, call, update, settle, records, describe } = await start({ count: 500, options: { quotaBytes: 160_000 } });
  await update(byColour);
  await cluster.advance(3000);
  expect(statuses(await describe())).toBe('UPDATING, byColour CREATING backfilling');
  expect(await update(removeIndex(TableName, 'byColour'))).toBe('UPDATING, byColour DELETING');
  expect([await settle(), await records()]).toEqual(['ACTIVE', 500]);
  await update(byColour);
  await call('DeleteTable', { TableName });
  await call('CreateTable', plainTable(TableName));
  await cluster.advance(11_000);
  expect([statuses(await describe()), await records()]).toEqual(['ACTIVE', 0]);
});

test('after a restart with more room, a backfill goes on where it was', async () => {
  const { cluster, update, settle, keysIn, records } = await start({ count: 500, options: { quotaBytes: 160_000 } });
  await update(byColour);
  await cluster.advance(3000);
  const filled = (await records()) - 501;
  cluster.crash('n1');
  const { node } = await cluster.restart('n1', { quotaBytes: 2 ** 30 });
  const transact = node.transact.bind(node);
  let entries = 0;
  node.transact = (steps, options) => ((entries += Math.floor(steps.length / 2)), transact(steps, options));
  expect(await settle()).toBe('ACTIVE, byColour ACTIVE');
  expect(filled).toBeGreaterThanOrEqual(200);
  expect(entries).toBeLessThanOrEqual(600 - filled);
  expect(await keysIn('byColour')).toHaveLength(500);
});

test('items and tokens still expire after the indexes have changed', async () => {
  const { cluster, call, update, settle, records } = await start();
  const { host } = cluster.get('n1').context;
  const wallMs = host.wallMs.bind(host);
  await call('UpdateTimeToLive', { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: 'until' } });
  const Item = item({ pk: 'a', sk: 0, colour: 'red', until: Math.floor(wallMs() / 1000) + 60 });
  await call('TransactWriteItems', { TransactItems: [{ Put: { TableName, Item } }], ClientRequestToken: 't' });
  await update(byColour);
  await settle();
  expect(await records()).toBe(3);
  host.wallMs = () => wallMs() + 11 * 60_000;
  await cluster.advance(11_000);
  expect(await records()).toBe(0);
});

test('changes are refused while a partition has its first version, and work afterwards with a node down', async () => {
  const older = { records: { item: { ...recordKinds.item, version: 1 } } };
  const { cluster, put, update, settle, keysIn } = await start({ nodes: { n1: {}, n2: {}, n3: older } });
  await put({ pk: 'a', colour: 'red' }, 'n3');
  cluster.crash('n3');
  await cluster.advance(3000);
  expect((await errorOf(update(byColour))).message).toMatch(/has not switched to this release yet/);
  await cluster.restart('n3', { records: recordKinds });
  await cluster.advance(3000);
  cluster.crash('n3');
  await cluster.advance(3000);
  await update(byColour);
  await settle();
  expect(await keysIn('byColour', 'n2')).toEqual(['a']);
});

test("invalid changes get DynamoDB's errors", async () => {
  const { cluster, update, settle } = await start({ table: indexedTable(TableName), count: 25 });
  const failure = async (request: object) => {
    const { type, message } = await errorOf(update(request));
    return `${type}: ${message}`;
  };
  const both = (a, b) => ({ ...a, GlobalSecondaryIndexUpdates: [a, b].flatMap((one) => one.GlobalSecondaryIndexUpdates) });
  const units = { ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 } };
  const oneAtATime = /^LimitExceededException.*Only 1 online index/;
  for (const [request, expected] of [
    [addIndex(TableName, 'byRank', { colour: 'S' }), /^ValidationException.*already exists/],
    [{ ...byColour, AttributeDefinitions: undefined }, /AttributeDefinitions is not specified/],
    [{ ...byColour, AttributeDefinitions: [] }, /not defined in AttributeDefinitions/],
    [addIndex(TableName, 'other', { owner: 'N' }), /owner has the type S/],
    [addIndex(TableName, 'other', { colour: 'S' }, units), /ProvisionedThroughput should not be specified/],
    [addIndex(TableName, 'other', { colour: 'S' }, { Projection: {} }), /Unknown ProjectionType/],
    [removeIndex(TableName, 'byRank'), /^ResourceNotFoundException/],
    [both(byColour, removeIndex(TableName, 'byColour')), /Only one global secondary index update per index/],
    [both(byColour, removeIndex(TableName, 'owners')), oneAtATime],
  ])
    expect(await failure(request)).toMatch(expected);

  const node = cluster.node('n1');
  const transact = node.transact.bind(node);
  let resume;
  const resumed = new Promise((resolve) => (resume = resolve));
  node.transact = (...given) => resumed.then(() => transact(...given));
  await update(removeIndex(TableName, 'owners'));
  expect(await failure(byColour)).toMatch(oneAtATime);
  expect(await failure(removeIndex(TableName, 'byOwner'))).toMatch(oneAtATime);
  expect(await failure(removeIndex(TableName, 'owners'))).toMatch(/^ResourceInUseException/);
  resume();
  for (let i = 1; i < 20; i++) {
    await settle();
    await update(addIndex(TableName, `index${i}`, { colour: 'S' }));
  }
  expect(await failure(byColour)).toMatch(/^LimitExceededException.*limit of 20/);
});
