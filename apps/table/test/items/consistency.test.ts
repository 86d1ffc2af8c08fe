import { ConsensusError } from '@quorate/interface';
import { describe, expect, test, vi } from 'vitest';
import { errorOf, indexedTable, item, plainTable } from '../support/tables.ts';
import { startTables } from '../support/virtual-cluster.ts';

const TableName = 'indexed';
const Key = item({ pk: 'a', sk: 0 });
const put = (fields, table = TableName) => ({ TableName: table, Item: { ...Key, ...item(fields) } });
const query = { TableName, KeyConditionExpression: 'pk = :pk', ExpressionAttributeValues: item({ ':pk': 'a' }) };
const fetching = { ...query, IndexName: 'byRank', Select: 'ALL_ATTRIBUTES' };
const ifAbsent = { ConditionExpression: 'attribute_not_exists(pk)' };

async function start(nodes = { n1: {} }) {
  const tables = await startTables({ nodes });
  for (const table of [indexedTable(), plainTable()]) await tables.call('CreateTable', table);
  const { space } = await tables.api().catalog.open(TableName, 'local');
  const entries = async () => (await tables.call('Scan', { TableName, IndexName: 'owners' })).Items.map(({ owner }) => owner.S);
  return { ...tables, space, entries, node: tables.cluster.node('n1') };
}

/** Lets `interfere` complete before the next call of a method. */
function before(object, method: string, interfere: () => Promise<unknown>): void {
  const original = object[method];
  object[method] = async (...given) => {
    object[method] = original;
    await interfere();
    return original(...given);
  };
}

test('every read of a call has the consistency that was asked for', async () => {
  const { call, cluster } = await start();
  await call('PutItem', put({ rank: 1 }));
  const queries = vi.spyOn(cluster.get('n1').context.router, 'query');
  const readsOf = async (operation: string, request) => {
    queries.mockClear();
    await call(operation, request);
    return queries.mock.calls.map((given) => given[3]);
  };
  for (const ConsistentRead of [true, false, undefined]) {
    const [same, opposite] = ConsistentRead ? ['linearizable', 'local'] : ['local', 'linearizable'];
    expect(await readsOf('GetItem', { TableName, Key, ConsistentRead })).toEqual([same]);
    expect(await readsOf('Scan', { TableName, ConsistentRead })).toEqual([same]);
    expect(await readsOf('Query', { ...query, ConsistentRead })).toEqual([same]);
    expect(await readsOf('Query', { ...fetching, ConsistentRead })).toEqual([same, same]);
    const RequestItems = { indexed: { Keys: [Key], ConsistentRead }, plain: { Keys: [Key], ConsistentRead: !ConsistentRead } };
    expect(await readsOf('BatchGetItem', { RequestItems })).toEqual([same, opposite]);
  }
  expect(await readsOf('PutItem', put({}))).toEqual(['linearizable']);
  const TransactItems = ['indexed', 'plain'].map((name) => ({ Get: { TableName: name, Key } }));
  expect(await readsOf('TransactGetItems', { TransactItems })).toEqual(Array.from({ length: 4 }, () => 'linearizable'));
});

test('every call about a table asks the directory first', async () => {
  const { call, cluster } = await start();
  const ResourceArn = (await call('DescribeTable', { TableName })).Table.TableArn;
  cluster.get('n1').context.directoryReplica.query = (...given) =>
    given[3](new ConsensusError('E_NO_LEADER', 'none.', 'not-applied'));
  const calls = [
    ...['DescribeTable', 'DescribeTimeToLive', 'DescribeContinuousBackups', 'DeleteTable'].map((name) => [name, { TableName }]),
    ['UpdateTable', { TableName, DeletionProtectionEnabled: true }],
    ['ListTagsOfResource', { ResourceArn }],
    ['ListTables', {}],
  ];
  for (const [name, request] of calls) expect((await errorOf(call(name, request)))?.type, name).toBe('ServiceUnavailable');
});

describe('if another node changes an item between the read and the commit of a write', () => {
  async function racing(first, second) {
    const tables = await start({ n1: {}, n2: {} });
    if (first !== undefined) await tables.call('PutItem', first);
    before(tables.node, 'transact', () => tables.send(second.Key ? 'DeleteItem' : 'PutItem', second, 'n2'));
    return tables;
  }

  test.each([
    ['a creation', undefined, 'PutItem', put({ owner: 'cy' }), ['cy']],
    ['a put that changes no entry', put({ owner: 'ann' }), 'PutItem', put({ owner: 'ann' }), ['ann']],
    ['a deletion', put({ owner: 'ann' }), 'DeleteItem', { TableName, Key }, []],
    ['the deletion of an absent item', undefined, 'DeleteItem', { TableName, Key }, []],
  ])('%s leaves no stale index entry', async (_case, first, operation, request, expected) => {
    const { call, entries } = await racing(first, put({ owner: 'bob' }));
    const { Attributes } = await call(operation, { ...request, ReturnValues: 'ALL_OLD' });
    expect([Attributes.owner.S, await entries()]).toEqual(['bob', expected]);
  });

  test('a condition that has failed is evaluated again', async () => {
    const { call, entries } = await racing(put({}), { TableName, Key });
    await call('TransactWriteItems', {
      TransactItems: [{ Put: { ...put({ owner: 'cy' }), ...ifAbsent } }, { Put: put({}, 'plain') }],
    });
    expect(await entries()).toEqual(['cy']);
  });

  test('a cancellation has the reason for the new item', async () => {
    const { call } = await racing(undefined, put({}));
    const ConditionCheck = { TableName: 'plain', Key, ConditionExpression: 'attribute_exists(pk)' };
    const { message } = await errorOf(
      call('TransactWriteItems', { TransactItems: [{ Put: { ...put({}), ...ifAbsent } }, { ConditionCheck }] }),
    );
    expect(message).toContain('[ConditionalCheckFailed, ConditionalCheckFailed]');
  });

  test('a cancellation names an update without a condition that the new item makes invalid', async () => {
    const { call } = await racing(put({ n: 1 }), put({ n: 'text' }));
    const Update = { TableName, Key, UpdateExpression: 'ADD n :n', ExpressionAttributeValues: item({ ':n': 1 }) };
    const ConditionCheck = { TableName: 'plain', Key, ConditionExpression: 'attribute_exists(pk)' };
    const { message } = await errorOf(call('TransactWriteItems', { TransactItems: [{ Update }, { ConditionCheck }] }));
    expect(message).toContain('[ValidationError, ConditionalCheckFailed]');
  });
});

test('the check of an item that is too large for its partition to evaluate still guards the commit', async () => {
  const { call, send, node } = await start();
  await call('PutItem', put({ text: 'x'.repeat(210_000) }, 'plain'));
  before(node, 'transact', async () => before(node, 'transact', () => send('DeleteItem', { TableName: 'plain', Key })));
  const ConditionCheck = { TableName: 'plain', Key, ConditionExpression: 'attribute_exists(pk)' };
  const { message } = await errorOf(call('TransactWriteItems', { TransactItems: [{ ConditionCheck }, { Put: put({}) }] }));
  expect(message).toContain('[ConditionalCheckFailed, None]');
});

test.each([{ rank: 2 }, { rank: 0 }, {}])(
  'a query leaves out an item that has become %j since its entry was read',
  async (fields) => {
    const { call, send, space } = await start();
    await call('PutItem', put({ rank: 1 }));
    before(space, 'read', () => send('PutItem', put(fields)));
    expect(await call('Query', { ...fetching, Limit: 1 })).toMatchObject({ Items: [], LastEvaluatedKey: item({ rank: 1 }) });
  },
);

test('a write that may have taken effect is neither repeated nor reported as unprocessed', async () => {
  const { call, node } = await start();
  const transact = vi.spyOn(node, 'transact');
  const failing = (operation: string, request, ...errors) => {
    for (const [code, outcome] of errors) transact.mockRejectedValueOnce(new ConsensusError(code, 'injected.', outcome));
    return call(operation, request).catch(({ type }) => type);
  };
  const plain = [0, 1, 2].map((sk) => ({ PutRequest: { Item: put({ sk }).Item } }));
  const batch = (...errors) => failing('BatchWriteItem', { RequestItems: { plain } }, ...errors);
  const [shed, lost] = ['not-applied', 'unknown'].map((outcome) => ['E_OVERLOADED', outcome]);
  expect(await failing('PutItem', put({}), lost)).toBe('InternalServerError');
  expect(await failing('TransactWriteItems', { TransactItems: [{ Put: put({}) }] }, ['E_TIMEOUT', 'unknown'])).toBe(
    'InternalServerError',
  );
  expect(await batch(lost)).toBe('InternalServerError');
  expect(await batch(['E_TOO_LARGE', 'not-applied'], lost)).toBe('InternalServerError');
  expect(await batch(shed, shed)).toEqual({ UnprocessedItems: { plain: plain.slice(0, 2) } });
  expect(await batch(shed, shed, shed)).toBe('ThrottlingException');
  // An error that means "nothing was written" answers only a batch of which that is true.
  const large = ['E_TOO_LARGE', 'not-applied'];
  expect(await batch(large)).toEqual({ UnprocessedItems: { plain: plain.slice(0, 1) } });
  expect(await batch(large, large, large)).toBe('ValidationException');
});

test('a batch does not repeat its other writes if one of its tables is recreated', async () => {
  const { call, send, node } = await start();
  await call('CreateTable', plainTable('other'));
  before(node, 'transact', async () => {
    await send('DeleteTable', { TableName: 'other' });
    await send('CreateTable', plainTable('other'));
    const { Attributes } = await send('PutItem', { ...put({ note: 'later' }, 'plain'), ReturnValues: 'ALL_OLD' });
    expect(Attributes).toEqual(Key);
  });
  const writes = [{ PutRequest: { Item: Key } }];
  expect(await call('BatchWriteItem', { RequestItems: { other: writes, plain: writes } })).toEqual({ UnprocessedItems: {} });
  expect((await call('GetItem', { TableName: 'other', Key })).Item).toEqual(Key);
  expect((await call('GetItem', { TableName: 'plain', Key })).Item).toEqual(put({ note: 'later' }).Item);
});

test('unprocessed keys are all returned, and keep their consistency', async () => {
  const { call, space } = await start();
  vi.spyOn(space, 'read').mockRejectedValue(new ConsensusError('E_TIMEOUT', 'injected.', 'not-applied'));
  const indexed = { Keys: [Key, item({ pk: 'b', sk: 0 })], ConsistentRead: true };
  expect((await call('BatchGetItem', { RequestItems: { indexed, plain: { Keys: [Key] } } })).UnprocessedKeys).toEqual({
    indexed,
  });
});

test('a token recognises the repetition of a single write, even while its expired record is being deleted', async () => {
  const { call, send, space, cluster } = await start();
  const request = (sk: number) => ({ TransactItems: [{ Put: { ...put({ sk }), ...ifAbsent } }], ClientRequestToken: 't' });
  await call('TransactWriteItems', request(0));
  const { host } = cluster.get('n1').context;
  const wallMs = host.wallMs.bind(host);
  host.wallMs = () => wallMs() + 12 * 60_000;
  let reuse = Promise.resolve<unknown>('no deletion was tried');
  before(space, 'execute', () => (reuse = send('TransactWriteItems', request(1))));
  await cluster.advance(11_000);
  expect([await reuse, await call('TransactWriteItems', request(1))]).toEqual([{}, {}]);
  expect((await errorOf(call('TransactWriteItems', request(0)))).type).toBe('IdempotentParameterMismatchException');
});

test('an item expires only after its time, and for five years', async () => {
  const { call, cluster } = await start();
  const [now, fiveYears] = [2e9, 5 * 365.25 * 86_400];
  cluster.get('n1').context.host.wallMs = () => now * 1000;
  await call('UpdateTimeToLive', { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: 'until' } });
  for (const age of [-1, 0, 1, fiveYears, fiveYears + 1]) await call('PutItem', put({ sk: age, until: now - age }));
  await cluster.advance(11_000);
  expect((await call('Query', query)).Items.map(({ sk }) => Number(sk.N))).toEqual([-1, 0, fiveYears + 1]);
});
