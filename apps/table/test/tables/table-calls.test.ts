import { expect, test } from 'vitest';
import { dropPartitions } from '../../src/server/routes/tables.ts';
import { startTables } from '../support/virtual-cluster.ts';

const TableName = 'things';
const ResourceArn = 'arn:aws-cn:dynamodb:cn-north-1:123456789012:table/things';
const KeySchema = [{ AttributeName: 'id', KeyType: 'HASH' }];
const plain = {
  TableName,
  BillingMode: 'PAY_PER_REQUEST',
  AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
  KeySchema,
};
const tagsOf = (tags: object) => Object.entries(tags).map(([Key, Value]) => ({ Key, Value }));
const expiry = (Enabled: boolean, AttributeName = 'until') => ({
  TableName,
  TimeToLiveSpecification: { Enabled, AttributeName },
});
const error = (type: string, text = '') => ({ type, message: expect.stringContaining(text) });
const regions = { n1: { region: 'r1' }, n2: { region: 'r2' }, n3: { region: 'r3' } };

async function partitionOf({ api, cluster }) {
  const { space } = await cluster.run(api().catalog.open(TableName, 'linearizable'));
  return (await cluster.run(space.partitions()))[0].name;
}

test('a table is described at every node as it was created, with its sizes', async () => {
  const { call } = await startTables();
  const ProvisionedThroughput = { ReadCapacityUnits: 3, WriteCapacityUnits: 4 };
  const byAge = { IndexName: 'by-age', KeySchema: [{ AttributeName: 'age', KeyType: 'HASH' }], ProvisionedThroughput };
  const request = {
    TableName,
    AttributeDefinitions: [...plain.AttributeDefinitions, { AttributeName: 'age', AttributeType: 'N' }],
    KeySchema,
    ProvisionedThroughput,
    GlobalSecondaryIndexes: [{ ...byAge, Projection: { ProjectionType: 'INCLUDE', NonKeyAttributes: ['name'] } }],
  };
  const { TableDescription } = await call('CreateTable', request);
  expect(TableDescription).toMatchObject({
    ...request,
    TableStatus: 'ACTIVE',
    TableArn: 'arn:aws:dynamodb:local:000000000000:table/things',
    TableId: expect.stringMatching(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/),
  });
  expect(await call('DescribeTable', { TableName }, 'n3')).toEqual({ Table: TableDescription });
  await expect(call('CreateTable', plain, 'n2')).rejects.toMatchObject(
    error('ResourceInUseException', 'Table already exists: things'),
  );

  await call('PutItem', { TableName, Item: { id: { S: 'a' }, age: { N: '1' } } });
  await call('PutItem', { TableName, Item: { id: { S: 'b' } } });
  await call('Scan', { TableName, ConsistentRead: true });
  expect((await call('DescribeTable', { TableName })).Table).toMatchObject({
    ItemCount: 2,
    TableSizeBytes: 11,
    GlobalSecondaryIndexes: [{ IndexStatus: 'ACTIVE', ItemCount: 1, IndexSizeBytes: 8 }],
  });
});

test('tables are listed in pages, and a deleted one is missing for every call', async () => {
  const { call } = await startTables();
  for (const name of ['ccc', 'things', 'aaa']) await call('CreateTable', { ...plain, TableName: name });
  expect(await call('ListTables', { Limit: 2 }, 'n2')).toEqual({ TableNames: ['aaa', 'ccc'], LastEvaluatedTableName: 'ccc' });
  expect(await call('ListTables', { Limit: 1, ExclusiveStartTableName: 'ccc' })).toEqual({ TableNames: ['things'] });
  expect(await call('DescribeContinuousBackups', { TableName })).toMatchObject({
    ContinuousBackupsDescription: { PointInTimeRecoveryDescription: { PointInTimeRecoveryStatus: 'DISABLED' } },
  });

  await call('PutItem', { TableName, Item: { id: { S: 'a' } } });
  await call('UpdateTable', { TableName, DeletionProtectionEnabled: true });
  await call('UpdateTable', { TableName, TableClass: 'STANDARD' });
  await expect(call('DeleteTable', { TableName }, 'n2')).rejects.toMatchObject(
    error('ValidationException', 'protected against deletion'),
  );
  await call('UpdateTable', { TableName, DeletionProtectionEnabled: false });
  expect((await call('DeleteTable', { TableName }, 'n2')).TableDescription).toMatchObject({
    TableStatus: 'DELETING',
    TableClassSummary: { TableClass: 'STANDARD' },
    BillingModeSummary: { BillingMode: 'PAY_PER_REQUEST' },
  });

  expect(await call('ListTables', {})).toEqual({ TableNames: ['aaa', 'ccc'] });
  const request = { ...expiry(true), ResourceArn, Tags: tagsOf({ a: 'b' }), TagKeys: ['a'] };
  const operations =
    'DescribeTable UpdateTable DeleteTable UpdateTimeToLive DescribeTimeToLive TagResource UntagResource ListTagsOfResource';
  for (const operation of operations.split(' ')) {
    const missing = operation.endsWith('Resource') ? `ResourceArn: ${ResourceArn}` : 'Table: things';
    await expect(call(operation, request)).rejects.toMatchObject(error('ResourceNotFoundException', `${missing} not found`));
  }
  await expect(call('DescribeContinuousBackups', request)).rejects.toMatchObject(error('TableNotFoundException'));
  await call('CreateTable', plain, 'n3');
  expect((await call('DescribeTable', { TableName })).Table.ItemCount).toBe(0);
});

test('expiry is switched on and off for one attribute', async () => {
  const { call } = await startTables({ nodes: { n1: {} } });
  await call('CreateTable', plain);
  const status = async () => (await call('DescribeTimeToLive', { TableName })).TimeToLiveDescription;
  await expect(call('UpdateTimeToLive', expiry(false))).rejects.toThrow('already disabled');
  expect(await call('UpdateTimeToLive', expiry(true))).toEqual({ TimeToLiveSpecification: expiry(true).TimeToLiveSpecification });
  expect(await status()).toEqual({ TimeToLiveStatus: 'ENABLED', AttributeName: 'until' });
  await expect(call('UpdateTimeToLive', expiry(true))).rejects.toThrow('already enabled');
  await expect(call('UpdateTimeToLive', expiry(false, 'other'))).rejects.toThrow('active on a different AttributeName');
  await call('UpdateTimeToLive', expiry(false));
  expect(await status()).toEqual({ TimeToLiveStatus: 'DISABLED' });
});

test('of concurrent calls through different nodes one creates the table, and no change is lost', async () => {
  const { cluster, call, send } = await startTables();
  const names = ['n1', 'n2', 'n3'];
  const created = await cluster.run(
    Promise.allSettled(names.map((name) => send('CreateTable', { ...plain, Tags: tagsOf({ old: '', n1: '' }) }, name))),
  );
  expect(created.map(({ reason }) => reason?.type ?? 'created').toSorted((a, b) => a.localeCompare(b))).toEqual([
    'created',
    'ResourceInUseException',
    'ResourceInUseException',
  ]);
  await cluster.run(
    Promise.all([
      ...names.map((name) => send('TagResource', { ResourceArn, Tags: tagsOf({ [name]: 'new' }) }, name)),
      send('UntagResource', { ResourceArn, TagKeys: ['old', 'absent'] }, 'n2'),
      send('UpdateTimeToLive', expiry(true), 'n3'),
    ]),
  );
  expect(await call('ListTagsOfResource', { ResourceArn })).toEqual({ Tags: tagsOf({ n1: 'new', n2: 'new', n3: 'new' }) });
  expect((await call('DescribeTimeToLive', { TableName })).TimeToLiveDescription.TimeToLiveStatus).toBe('ENABLED');
});

test('tags place a table, and move it with its items', async () => {
  const tables = await startTables({ nodes: regions });
  const { cluster, call } = tables;
  await call('CreateTable', { ...plain, Tags: tagsOf({ 'quorate:replicas': '1', 'quorate:regions': 'r2' }) });
  await call('PutItem', { TableName, Item: { id: { S: 'a' } } });
  const partition = await partitionOf(tables);
  expect(cluster.holders(partition)).toEqual(['n2']);

  await call('TagResource', { ResourceArn, Tags: tagsOf({ 'quorate:regions': 'r3' }) });
  await cluster.until(() => cluster.holders(partition).join() === 'n3');
  await call('UntagResource', { ResourceArn, TagKeys: ['quorate:regions', 'quorate:replicas'] });
  await call('TagResource', { ResourceArn, Tags: tagsOf({ 'quorate:survive': 'region', 'quorate:leader-region': 'r1' }) });
  await cluster.until(() => cluster.holders(partition).length === 3 && cluster.holders(partition, 'leader').join() === 'n1');
  expect((await call('Scan', { TableName, ConsistentRead: true })).Count).toBe(1);
});

test('a placement that cannot be met, or a definition that is too large, changes nothing', async () => {
  const { call } = await startTables();
  await call('CreateTable', plain);
  const escaped = Array.from({ length: 50 }, (_, i) => [`k${i}`, '\u0001'.repeat(256)]);
  for (const [tags, text] of [
    [{ 'quorate:replicas': '5' }, 'Add 2 nodes, or lower quorate:replicas.'],
    [{ 'quorate:survive': 'region' }, 'the flag --region'],
    [{ 'quorate:leader-region': 'mars' }, 'change quorate:leader-region'],
    [{ 'quorate:regions': 'mars' }, 'change quorate:regions'],
    [{ 'quorate:colour': 'red' }, 'is unknown'],
    [Object.fromEntries(escaped), 'the limit is 65536'],
  ]) {
    const [Tags, refusal] = [tagsOf(tags), error('ValidationException', text)];
    await expect(call('CreateTable', { ...plain, TableName: 'other', Tags })).rejects.toMatchObject(refusal);
    await expect(call('TagResource', { ResourceArn, Tags })).rejects.toMatchObject(refusal);
  }
  expect(await call('ListTables', {})).toEqual({ TableNames: ['things'] });
  expect(await call('ListTagsOfResource', { ResourceArn })).toEqual({ Tags: [] });
});

test('while a node is missing, tables can be created, and one that was only there can be described and deleted', async () => {
  const { cluster, call } = await startTables({ nodes: regions });
  await call('CreateTable', { ...plain, Tags: tagsOf({ 'quorate:regions': 'r3' }) });
  cluster.crash('n3');
  await cluster.advance(3000);
  const { Table } = await call('DescribeTable', { TableName });
  expect(Table).toMatchObject({ TableStatus: 'ACTIVE', KeySchema });
  expect(Table).not.toHaveProperty('ItemCount');
  expect((await call('CreateTable', { ...plain, TableName: 'other' })).TableDescription.TableStatus).toBe('ACTIVE');

  expect((await call('DeleteTable', { TableName })).TableDescription.TableStatus).toBe('DELETING');
  expect(await call('ListTables', {})).toEqual({ TableNames: ['other'] });
  await expect(call('CreateTable', plain)).rejects.toMatchObject(error('ResourceInUseException', 'being deleted'));
  await cluster.restart('n3');
  await cluster.until(() => cluster.get('n1').context.directory.spaceNamed(TableName) === undefined);
  expect((await call('CreateTable', plain)).TableDescription.TableStatus).toBe('ACTIVE');
});

test('without a quorum, calls about tables give up after 5 s', async () => {
  const { cluster, call, send } = await startTables();
  await call('CreateTable', plain);
  cluster.isolate('n1');
  const startMs = cluster.nowMs;
  const request = { ...plain, ResourceArn, Tags: tagsOf({ a: 'b' }) };
  const operations = ['CreateTable', 'DescribeTable', 'ListTables', 'DeleteTable', 'TagResource'];
  const results = await cluster.run(Promise.allSettled(operations.map((operation) => send(operation, request, 'n1'))));
  expect(results.map(({ reason }) => reason?.type)).toEqual(operations.map(() => 'ServiceUnavailable'));
  expect(cluster.nowMs - startMs).toBeLessThan(5100);
});

test('a table that is protected at the last moment is not deleted', async () => {
  const { cluster, call, send } = await startTables();
  await call('CreateTable', plain);
  const node = cluster.node('n1');
  const drop = node.dropSpace.bind(node);
  node.dropSpace = (...given) =>
    send('UpdateTable', { TableName, DeletionProtectionEnabled: true }, 'n2').then(() => drop(...given));
  await expect(call('DeleteTable', { TableName })).rejects.toMatchObject(error('ResourceInUseException'));
  expect(await call('ListTables', {})).toEqual({ TableNames: [TableName] });
});

test('the operator frees the name of a deleted table whose partition is lost', async () => {
  const { cluster, call } = await startTables({ nodes: regions });
  await call('CreateTable', { ...plain, Tags: tagsOf({ 'quorate:regions': 'r3' }) });
  cluster.crash('n3');
  const force = () => cluster.run(dropPartitions({ node: cluster.node('n1') }, TableName));
  await expect(force()).rejects.toThrow('Call DeleteTable first');
  await call('DeleteTable', { TableName });
  await expect(call('CreateTable', plain)).rejects.toMatchObject(error('ResourceInUseException', 'being deleted'));
  await force();
  expect((await call('CreateTable', plain)).TableDescription.TableStatus).toBe('ACTIVE');
});
