import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ApiError } from '../../src/errors.ts';
import { checkRequest, isOperation } from '../../src/requests/check-request.ts';

const TableName = 'things';
const Key = { id: { S: 'a' } };
const arn = 'arn:aws:dynamodb:eu-west-1:123456789012:table/things';
const KeySchema = [{ AttributeName: 'id', KeyType: 'HASH' }];
const Projection = { ProjectionType: 'ALL' };
const expressions = { ExpressionAttributeNames: { '#a': 'a' }, ExpressionAttributeValues: { ':a': { N: '1' } } };
const Tags = [{ Key: 'team', Value: '' }];

const valid = {
  GetItem: { TableName, Key, ConsistentRead: true },
  PutItem: { TableName, Item: Key, ReturnValues: 'ALL_OLD', ConditionExpression: '#a = :a', ...expressions },
  UpdateItem: { TableName, Key, UpdateExpression: 'SET #a = :a', ...expressions },
  DeleteItem: { TableName, Key, ReturnConsumedCapacity: 'TOTAL' },
  Query: { TableName, IndexName: 'by-a', KeyConditionExpression: '#a = :a', Limit: 1, ExclusiveStartKey: Key, ...expressions },
  Scan: { TableName, Segment: 0, TotalSegments: 2, Select: 'COUNT' },
  BatchGetItem: { RequestItems: { things: { Keys: [Key] } } },
  BatchWriteItem: { RequestItems: { things: [{ PutRequest: { Item: Key } }, { DeleteRequest: { Key } }] } },
  TransactGetItems: { TransactItems: [{ Get: { TableName, Key } }] },
  TransactWriteItems: {
    TransactItems: [{ Put: { TableName, Item: Key } }, { Delete: { TableName, Key } }],
    ClientRequestToken: 't',
  },
  CreateTable: {
    TableName,
    AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
    KeySchema,
    GlobalSecondaryIndexes: [{ IndexName: 'by-id', KeySchema, Projection }],
    Tags,
  },
  UpdateTable: { TableName, ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 2 } },
  DescribeTable: { TableName },
  DeleteTable: { TableName },
  ListTables: { Limit: 100, ExclusiveStartTableName: TableName },
  UpdateTimeToLive: { TableName, TimeToLiveSpecification: { Enabled: false, AttributeName: 'until' } },
  DescribeTimeToLive: { TableName },
  DescribeContinuousBackups: { TableName },
  TagResource: { ResourceArn: arn, Tags },
  UntagResource: { ResourceArn: arn, TagKeys: ['team'] },
  ListTagsOfResource: { ResourceArn: arn },
};

const check = (operation, fields = {}) => checkRequest(operation, { ...valid[operation], ...fields });
const copies = (length: number, value: unknown) => Array.from({ length }, () => value);

function failure(operation, fields): string {
  try {
    check(operation, fields);
  } catch (error) {
    if (error instanceof ApiError) return `${error.type}: ${error.message}`;
    throw error;
  }
  return 'accepted';
}

describe('a valid request', () => {
  test.each(Object.keys(valid))('of %s keeps its fields', (operation) => {
    const { RequestItems, ...rest } = valid[operation];
    expect(isOperation(operation)).toBe(true);
    expect(check(operation)).toEqual({ ...rest, RequestItems: RequestItems && new Map(Object.entries(RequestItems)) });
  });

  test('loses nulls, unknown fields and fractions, and gets canonical values', () => {
    const json = { TableName, IndexName: null, Colour: 'red', Limit: 2.5, ExclusiveStartKey: { id: { N: '1.0e1' } } };
    expect(checkRequest('Scan', json)).toEqual({ TableName, Limit: 2, ExclusiveStartKey: { id: { N: '10' } } });
  });

  test('may name a table by its ARN', () => {
    expect(check('GetItem', { TableName: arn }).TableName).toBe('things');
    expect(check('DescribeTable', { TableName: arn }).TableName).toBe('things');
    expect([...check('BatchGetItem', { RequestItems: { [arn]: { Keys: [Key] } } }).RequestItems.keys()]).toEqual(['things']);
  });

  test('may use __proto__ as a name', () => {
    const { RequestItems } = check('BatchGetItem', JSON.parse('{"RequestItems":{"__proto__":{"Keys":[{"id":{"S":"a"}}]}}}'));
    expect(RequestItems.get('__proto__').Keys).toEqual([Key]);
    const { ExpressionAttributeNames } = check('GetItem', JSON.parse('{"ExpressionAttributeNames":{"__proto__":"a"}}'));
    expect(Object.keys(ExpressionAttributeNames)).toEqual(['__proto__']);
  });

  test('may have parameters that ask for nothing', () => {
    const off = { StreamSpecification: { StreamEnabled: false, StreamViewType: '' }, SSESpecification: { Enabled: false } };
    expect(check('CreateTable', { ...off, ResourcePolicy: '', WarmThroughput: { ReadUnitsPerSecond: 5 } })).toEqual(
      valid.CreateTable,
    );
    expect(checkRequest('UpdateTable', { TableName, ...off, ReplicaUpdates: [] })).toEqual({ TableName });
    expect(check('Query', { QueryFilter: {}, AttributesToGet: [] })).toEqual(valid.Query);
  });
});

test('other names are no operations', () => {
  expect(['ExecuteStatement', 'constructor', '__proto__', 'getItem'].filter(isOperation)).toEqual([]);
});

test.each([
  ['GetItem', { TableName: 5 }, 'NUMBER_VALUE cannot be converted to String'],
  ['GetItem', { ConsistentRead: [] }, 'Unrecognized collection type class java.lang.Boolean'],
  ['Scan', { Limit: '1' }, 'STRING_VALUE cannot be converted to Integer'],
  ['Scan', { Select: true }, 'TRUE_VALUE cannot be converted to String'],
  ['TransactGetItems', { TransactItems: {} }, 'Start of structure or map found where not expected'],
  ['BatchGetItem', { RequestItems: 'things' }, 'Unexpected field type'],
  ['PutItem', { TableName: null, Item: { id: { S: 1.5 } } }, 'DECIMAL_VALUE cannot be converted to String'],
  ['CreateTable', { TableName: null, KeySchema: 1 }, 'Unexpected field type'],
])('%s with %j has a wrong JSON type, which goes before other mistakes', (operation, fields, message) => {
  expect(failure(operation, fields)).toBe(`SerializationException: ${message}`);
});

test('broken constraints are reported together, and before a bad value', () => {
  expect(failure('PutItem', { TableName: 'a;', Item: { id: {} }, ReturnItemCollectionMetrics: 'hi' })).toBe(
    'ValidationException: 3 validation errors detected: ' +
      "Value 'a;' at 'tableName' failed to satisfy constraint: Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+; " +
      "Value 'a;' at 'tableName' failed to satisfy constraint: Member must have length greater than or equal to 3; " +
      "Value 'hi' at 'returnItemCollectionMetrics' failed to satisfy constraint: Member must satisfy enum value set: [SIZE, NONE]",
  );
});

const put = { PutRequest: { Item: Key } };

test.each([
  [
    'GetItem',
    { Key: null },
    "1 validation error detected: Value null at 'key' failed to satisfy constraint: Member must not be null",
  ],
  ['GetItem', { TableName: 'things\n' }, 'regular expression pattern'],
  ['GetItem', { ExpressionAttributeNames: { '#a': '\uD800' } }, 'Member must be valid Unicode'],
  ['Query', { Limit: 0 }, "Value '0' at 'limit' failed to satisfy constraint: Member must have value greater than or equal to 1"],
  ['Query', { ExclusiveStartKey: { id: {} } }, 'The provided starting key is invalid: Supplied AttributeValue is empty'],
  ['Query', { ExclusiveStartKey: { id: { N: 'one' } } }, /^\w+: The parameter cannot be converted/],
  ['Query', { ExclusiveStartKey: { id: { NS: [] } } }, /^\w+: One or more .* number set/],
  ['Query', { ExclusiveStartKey: { id: { SS: ['a', 'a'] } } }, /^\w+: One or more .* duplicates/],
  [
    'Query',
    { ExpressionAttributeValues: { ':a': { S: '' }, ':b': {} } },
    /Values contains invalid value: Supplied .* for key :b$/,
  ],
  ['Scan', { TotalSegments: 1_000_001 }, 'less than or equal to 1000000'],
  ['BatchGetItem', { RequestItems: {} }, "Value '{}' at 'requestItems'"],
  ['BatchGetItem', { RequestItems: { a: { Keys: [Key] } } }, 'Map keys must satisfy constraint'],
  ['BatchGetItem', { RequestItems: { things: { Keys: [] } } }, "Value '[]' at 'requestItems.things.member.keys'"],
  ['BatchGetItem', { RequestItems: { things: { Keys: [Key] }, [arn]: { Keys: [Key] } } }, 'names a table twice'],
  ['BatchWriteItem', { RequestItems: { things: [] } }, 'Map value must satisfy constraint'],
  ['BatchWriteItem', { RequestItems: { things: [{}] } }, 'exactly one'],
  ['BatchWriteItem', { RequestItems: { things: [null] } }, "Value null at 'requestItems.things.member.1.member'"],
  ['TransactWriteItems', { TransactItems: [{ Put: valid.PutItem, Delete: valid.DeleteItem }] }, 'can only contain one of'],
  ['TransactWriteItems', { TransactItems: [{ Update: { TableName, Key } }] }, "'transactItems.1.member.update.updateExpression'"],
  ['TransactWriteItems', { TransactItems: [{ ConditionCheck: { TableName, Key } }] }, 'conditionCheck.conditionExpression'],
  ['TransactWriteItems', { ClientRequestToken: 't'.repeat(37) }, 'less than or equal to 36'],
  ['DeleteTable', { TableName: null }, "The parameter 'TableName' is required but was not present in the request"],
  ['DeleteTable', { TableName: 'a' }, 'TableName must be at least 3 characters long and at most 255 characters long'],
  ['UpdateTable', { ProvisionedThroughput: null, GlobalSecondaryIndexUpdates: [] }, 'At least one of ProvisionedThroughput'],
  [
    'UpdateTable',
    { ProvisionedThroughput: { ReadCapacityUnits: 1e13, WriteCapacityUnits: 1 } },
    'ReadCapacityUnits is out of bounds',
  ],
  ['TagResource', { ResourceArn: 'things' }, 'Invalid TableArn'],
  ['TagResource', { ResourceArn: `${arn}/index/by-id` }, 'Invalid TableArn'],
])('%s refuses mistake %#', (operation, fields, message) => {
  expect(failure(operation, fields)).toMatch(/^ValidationException: /);
  expect(failure(operation, fields)).toMatch(message);
});

test.each([
  ['BatchGetItem', 100, (n) => ({ RequestItems: { things: { Keys: copies(n, Key) } } }), 'less than or equal to 100'],
  ['BatchGetItem', 99, (n) => ({ RequestItems: { one: { Keys: copies(n, Key) }, two: { Keys: [Key] } } }), 'Too many items'],
  ['BatchWriteItem', 25, (n) => ({ RequestItems: { things: copies(n, put) } }), 'less than or equal to 25'],
  ['BatchWriteItem', 24, (n) => ({ RequestItems: { one: copies(n, put), two: [put] } }), 'Too many items'],
  ['TransactGetItems', 100, (n) => ({ TransactItems: copies(n, { Get: { TableName, Key } }) }), 'less than or equal to 100'],
  ['TransactWriteItems', 100, (n) => ({ TransactItems: copies(n, { Delete: { TableName, Key } }) }), 'less than or equal to 100'],
])('%s takes a list of %i and no more', (operation, limit, fields, message) => {
  expect(failure(operation, fields(limit))).toBe('accepted');
  expect(failure(operation, fields(limit + 1))).toContain(message);
});

const twoPartitionKeys = [{ IndexName: 'both', Projection, KeySchema: [...KeySchema, { AttributeName: 'b', KeyType: 'HASH' }] }];

test.each([
  [
    'TransactWriteItems',
    { TransactItems: [{ Put: { TableName, Item: Key, Expected: { id: { Exists: false } } } }] },
    /Expected is not supported.*ConditionExpression/,
  ],
  [
    'TransactGetItems',
    { TransactItems: [{ Get: { TableName, Key, AttributesToGet: ['a'] } }] },
    /AttributesToGet is not supported.*ProjectionExpression/,
  ],
  ['CreateTable', { StreamSpecification: { StreamEnabled: true } }, /StreamSpecification is not supported/],
  ['CreateTable', { ResourcePolicy: '{}' }, /ResourcePolicy is not supported/],
  ['CreateTable', { GlobalSecondaryIndexes: twoPartitionKeys }, /multi-attribute keys is not supported/],
  ['UpdateTable', { SSESpecification: { Enabled: true } }, /SSESpecification is not supported/],
  ['UpdateTable', { ReplicaUpdates: [{ Create: { RegionName: 'r2' } }] }, /ReplicaUpdates is not supported.*quorate:regions/],
])('%s refuses a parameter that is out of scope by name (%#)', (operation, fields, message) => {
  expect(failure(operation, fields)).toMatch(message);
});

test('a message stays short however large or deep the request is', () => {
  const long = '!'.repeat(1_000_000);
  const deep = JSON.parse(`${'['.repeat(50_000)}${']'.repeat(50_000)}`);
  for (const [operation, fields] of [
    ['GetItem', { TableName: long, ReturnConsumedCapacity: long }],
    ['TransactGetItems', { TransactItems: copies(101, deep) }],
    ['TransactGetItems', { TransactItems: copies(100, { Get: { TableName: long } }) }],
    ['BatchGetItem', { RequestItems: { [long]: { Keys: copies(101, long) } } }],
    ['BatchWriteItem', { RequestItems: { things: copies(26, { deep }) } }],
    ['Query', { ExpressionAttributeValues: { [long]: {} } }],
    ['UntagResource', { ResourceArn: long }],
    ['UntagResource', { TagKeys: copies(100_000, '') }],
  ]) {
    const message = failure(operation, fields);
    expect(message).toMatch(/^ValidationException: /);
    expect(message.length).toBeLessThan(5000);
  }
});

test('any JSON in any place of a request is accepted, or refused with an error of the API', async () => {
  const replace = (json, [choice, ...rest]: number[], value: unknown) => {
    if (choice === undefined || typeof json !== 'object') return value;
    const key = Object.keys(json)[choice % Object.keys(json).length];
    return Object.assign(structuredClone(json), { [key]: replace(json[key], rest, value) });
  };
  const places = fc.array(fc.nat(), { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(fc.constantFrom(...Object.keys(valid)), places, fc.jsonValue({ maxDepth: 2 }), (operation, place, value) => {
      expect(failure(operation, replace(valid[operation], place, value))).toMatch(
        /^(accepted|(Validation|Serialization)Exception: )/,
      );
    }),
    { numRuns: 500 },
  );
});
