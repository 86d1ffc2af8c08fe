import { expect, test } from 'vitest';
import { allItems, errorOf, indexedTable, item, pages, plainTable } from '../support/tables.ts';
import { isSettled, startTables } from '../support/virtual-cluster.ts';

/** Creates a table whose items lie in many partitions. */
async function start(table, items, partitionBytes = 2048) {
  const tables = await startTables({ nodes: { n1: {} }, options: { partitionBytes } });
  const { TableName } = table;
  await tables.call('CreateTable', table);
  await tables.cluster.run(Promise.all(items.map((one) => tables.send('PutItem', { TableName, Item: item(one) }))));
  await tables.cluster.until(() => isSettled(tables.cluster));
  return { ...tables, call: (operation, request) => tables.call(operation, { TableName, ...request }) };
}

const range = (count: number) => Array.from({ length: count }, (_, i) => i);

test('each key condition selects its range of a table and an index, forwards and backwards, across partitions', async () => {
  const numbers = [-100, -2.5, -1, 0, 0.001, 1, 2, 10, 11, 1e9];
  const items = ['a', 'aa', 'b'].flatMap((pk) => numbers.map((sk) => ({ pk, sk, owner: pk === 'b' ? 'bob' : 'ann', rank: sk })));
  const { call, cluster } = await start(indexedTable(), items);
  expect((await cluster.run(cluster.node('n1').listGroups())).length).toBeGreaterThan(10);
  const conditions = {
    '= :x': (n) => n === 1,
    '< :x': (n) => n < 1,
    '<= :x': (n) => n <= 1,
    '> :x': (n) => n > 1,
    '>= :x': (n) => n >= 1,
    'BETWEEN :x AND :y': (n) => n >= 1 && n <= 10,
  };
  for (const [text, holds] of Object.entries(conditions))
    for (const ScanIndexForward of [true, false]) {
      const ExpressionAttributeValues = item({ ':x': 1, ...(text.includes(':y') && { ':y': 10 }) });
      const found = async (names, partition, more) => {
        const request = {
          ...more,
          KeyConditionExpression: `#p = :p AND #s ${text}`,
          ExpressionAttributeNames: { '#p': names[0], '#s': names[1] },
          ExpressionAttributeValues: { ...ExpressionAttributeValues, ':p': { S: partition } },
        };
        return (await allItems(call, 'Query', { ...request, ScanIndexForward, Limit: 3 })).map(({ sk }) => Number(sk.N));
      };
      const expected = (ScanIndexForward ? numbers : numbers.toReversed()).filter(holds);
      expect(await found(['pk', 'sk'], 'a', {})).toEqual(expected);
      expect(await found(['owner', 'rank'], 'ann', { IndexName: 'byOwner' })).toEqual(expected.flatMap((n) => [n, n]));
    }
});

test('begins_with copes with the lowest and the highest byte', async () => {
  const keys = [[0], [0, 0], [0, 255], [1], [255], [255, 0], [255, 255]].map((bytes) => Buffer.from(bytes).toString('base64'));
  const { call } = await start(
    plainTable('bytes', 'B'),
    keys.map((B) => ({ pk: 'a', sk: { B } })),
  );
  const found = async (B) => {
    const ExpressionAttributeValues = item({ ':p': 'a', ':s': { B } });
    const request = { KeyConditionExpression: 'pk = :p AND begins_with(sk, :s)', ExpressionAttributeValues };
    return (await allItems(call, 'Query', request)).map(({ sk }) => sk.B);
  };
  expect([await found(keys[0]), await found(keys[4]), await found(keys[6])]).toEqual([
    keys.slice(0, 3),
    keys.slice(4),
    [keys[6]],
  ]);
});

test('segments divide a scan, and Limit counts before the filter', async () => {
  const { call } = await start(
    plainTable(),
    range(60).map((n) => ({ pk: `k${n}`, sk: n })),
  );
  const segments = [];
  for (const Segment of range(3)) segments.push(await allItems(call, 'Scan', { Segment, TotalSegments: 3, Limit: 7 }));
  expect(Math.min(...segments.map(({ length }) => length))).toBeGreaterThan(5);
  expect(
    segments
      .flat()
      .map(({ sk }) => Number(sk.N))
      .toSorted((a, b) => a - b),
  ).toEqual(range(60));
  const other = { Segment: 1, TotalSegments: 3, ExclusiveStartKey: segments[0][0] };
  expect((await errorOf(call('Scan', other))).message).toContain('correct Segment');
  const filtered = await pages(call, 'Scan', {
    Limit: 20,
    FilterExpression: 'sk < :n',
    ExpressionAttributeValues: item({ ':n': 0 }),
  });
  expect(filtered.map(({ Count, ScannedCount }) => `${Count}/${ScannedCount}`)).toEqual(['0/20', '0/20', '0/20', '0/0']);
});

test('a page ends after 1 MiB, and a batch after 16 MiB', { tags: 'large' }, async () => {
  const items = range(43).map((sk) => ({ pk: 'a', sk, big: 'x'.repeat(400_000) }));
  const { call, cluster, send } = await start(plainTable(), [], 1e9);
  for (const one of items) await cluster.run(send('PutItem', { TableName: 'plain', Item: item(one) }));
  const first = await call('Scan', { Select: 'COUNT', ReturnConsumedCapacity: 'TOTAL' });
  expect(first).toEqual({
    Count: 3,
    ScannedCount: 3,
    LastEvaluatedKey: item({ pk: 'a', sk: 2 }),
    ConsumedCapacity: { TableName: 'plain', CapacityUnits: 146.5 },
  });
  const plain = { Keys: items.map(({ pk, sk }) => item({ pk, sk })), ProjectionExpression: 'sk' };
  const batch = await call('BatchGetItem', { RequestItems: { plain } });
  expect(batch.Responses.plain).toHaveLength(41);
  expect(batch.UnprocessedKeys).toEqual({ plain: { ...plain, Keys: plain.Keys.slice(41) } });
});

test('a local index fetches what it lacks, and a global one refuses', async () => {
  const items = range(40).map((sk) => ({ pk: 'a', sk, rank: -sk, owner: 'ann', note: 'n', more: sk % 2 }));
  const { call } = await start(indexedTable(), items, 1e6);
  const ofA = { IndexName: 'byRank', KeyConditionExpression: 'pk = :p', ExpressionAttributeValues: item({ ':p': 'a' }) };
  expect(await allItems(call, 'Query', { ...ofA, Select: 'ALL_ATTRIBUTES', Limit: 35 })).toEqual(items.toReversed().map(item));
  expect((await call('Query', { ...ofA, ProjectionExpression: 'more', Limit: 1 })).Items).toEqual([item({ more: 1 })]);
  const odd = { ...ofA, FilterExpression: 'more = :m', ExpressionAttributeValues: item({ ':p': 'a', ':m': 1 }), Limit: 2 };
  expect((await call('Query', odd)).Items).toEqual([item({ pk: 'a', sk: 39, rank: -39, note: 'n' })]);
  for (const request of [{ Select: 'ALL_ATTRIBUTES' }, { ProjectionExpression: 'more' }, { ConsistentRead: true }])
    expect(await errorOf(call('Scan', { IndexName: 'owners', ...request }))).toMatchObject({ type: 'ValidationException' });
});

test.each([
  [{ KeyConditionExpression: 'sk = :n AND more = :p' }, 'missed key schema element: pk'],
  [{ KeyConditionExpression: 'pk > :p AND sk = :n' }, 'Query key condition not supported'],
  [{ KeyConditionExpression: 'pk = :n AND sk = :p' }, 'does not match schema type'],
  [{ FilterExpression: 'sk > :n' }, 'Primary key attribute: sk'],
  [{ IndexName: 'absent' }, 'does not have the specified index: absent'],
  [{ ExclusiveStartKey: item({ pk: 'b', sk: 1 }) }, 'outside query boundaries'],
  [{ ExclusiveStartKey: item({ pk: 'a', sk: 2 }) }, 'does not match the range key predicate'],
  [{ ExclusiveStartKey: item({ pk: 'a' }) }, 'The provided starting key is invalid'],
  [{ Select: 'COUNT', ProjectionExpression: 'pk' }, 'only the Count'],
])('a query with %j is refused', async (request, text) => {
  const { call } = await start(plainTable(), []);
  const valid = { KeyConditionExpression: 'pk = :p AND sk = :n', ExpressionAttributeValues: item({ ':p': 'a', ':n': 1 }) };
  expect((await errorOf(call('Query', { ...valid, ...request }))).message).toContain(text);
});

test('a path into a key of the table or of an index is refused, and one into another attribute is not', async () => {
  const { call } = await start(indexedTable(), []);
  const Key = item({ pk: 'a', sk: 1 });
  const query = { KeyConditionExpression: 'pk = :p', ExpressionAttributeValues: item({ ':p': 'a' }) };
  const messages = async (name: string, step: string) => {
    const ExpressionAttributeNames = { '#a': name };
    const projected = { ExpressionAttributeNames, ProjectionExpression: `#a${step}` };
    const filtered = { ExpressionAttributeNames, FilterExpression: `attribute_exists(#a${step})` };
    const update = {
      UpdateExpression: `SET seen = if_not_exists(#a${step}, :p)`,
      ExpressionAttributeValues: item({ ':p': 'a' }),
    };
    const calls = [
      ['UpdateItem', { Key, ExpressionAttributeNames, ...update }],
      ['GetItem', { Key, ...projected }],
      ['BatchGetItem', { RequestItems: { indexed: { Keys: [Key], ...projected } } }],
      ['TransactGetItems', { TransactItems: [{ Get: { TableName: 'indexed', Key, ...projected } }] }],
      ['Query', { ...query, ...projected }],
      ['Scan', projected],
      ['Scan', filtered],
    ] as const;
    const found = new Set();
    for (const [operation, request] of calls) found.add((await errorOf(call(operation, request)))?.message);
    return [...found];
  };
  expect(await messages('sk', '.x')).toEqual([expect.stringMatching(/^Key attributes must be scalars.*: Key: sk$/)]);
  expect(await messages('owner', '[0]')).toEqual([expect.stringMatching(/^Key attributes must be scalars.*: IndexKey: owner$/)]);
  expect(await messages('note', '.x')).toEqual([undefined]);
});

test('the number of items is exact for a small table, and estimated for a large one', { tags: 'large' }, async () => {
  const { call } = await start(
    plainTable(),
    range(5).map((sk) => ({ pk: 'a', sk })),
    1e9,
  );
  expect((await call('DescribeTable', {})).Table.ItemCount).toBe(5);
  for (const batch of range(20)) {
    const plain = range(25).map((i) => ({
      PutRequest: { Item: item({ pk: `k${batch}/${i}`, sk: 0, big: 'x'.repeat(20_000) }) },
    }));
    await call('BatchWriteItem', { RequestItems: { plain } });
  }
  expect((await call('DescribeTable', {})).Table.ItemCount).toBeCloseTo(505, -2.2);
});
