import type { SeededRandom } from '../../../oracle/seeded-random.ts';
import { attributes, index, keySchema } from '../table-definitions.ts';
import type { Call } from './item-calls.ts';
import type { Json } from './values.ts';

/** Both sides accept any region and account in an ARN. */
const arnOf = (name: string) => `arn:aws:dynamodb:us-east-1:000000000000:table/${name}`;

function randomDefinition(random: SeededRandom): Json {
  const ProvisionedThroughput = { ReadCapacityUnits: 1 + random.below(5), WriteCapacityUnits: 1 + random.below(5) };
  const billing = random.oneIn(2) ? { ProvisionedThroughput } : undefined;
  const projected = () => random.pick<string | string[]>('ALL', 'KEYS_ONLY', ['x', 'y']);
  const hasIndexes = random.oneIn(2);
  const valid = {
    ...(billing ?? { BillingMode: 'PAY_PER_REQUEST' }),
    AttributeDefinitions: attributes({ a: random.pick('S', 'N', 'B'), b: 'N', ...(hasIndexes && { c: 'S' }) }),
    KeySchema: keySchema('a', 'b'),
    ...(hasIndexes && {
      LocalSecondaryIndexes: [index('one', ['a', 'c'], projected())],
      GlobalSecondaryIndexes: [{ ...index('two', ['c'], projected()), ...billing }],
    }),
  };
  if (random.oneIn(2)) return valid;
  const localIndexes = [
    [],
    [index('one', ['b', 'a'])],
    [index('one', ['a'])],
    [index('one', ['a', 'z'])],
    [index('one', ['a', 'b']), index('one', ['a', 'b'])],
    [index('one', ['a', 'b'], 'SOME')],
    [{ ...index('one', ['a', 'b']), Projection: { ProjectionType: 'ALL', NonKeyAttributes: ['x'] } }],
    Array.from({ length: 6 }, (_, number) => index(`index${number}`, ['a', 'b'])),
  ];
  const keys = [[], keySchema('a', 'a'), keySchema('a', 'z'), keySchema('a', 'b').toReversed(), keySchema('a', 'b', 'c')];
  const fault = random.pick<Json>(
    ...localIndexes.map((LocalSecondaryIndexes) => ({ LocalSecondaryIndexes })),
    ...keys.map((KeySchema) => ({ KeySchema })),
    { GlobalSecondaryIndexes: [] },
    { AttributeDefinitions: attributes({ a: 'BOOL', b: 'N' }) },
    { AttributeDefinitions: attributes({ a: 'S' }) },
    { BillingMode: 'PAY_PER_REQUEST', ProvisionedThroughput },
    { BillingMode: 'PROVISIONED', ProvisionedThroughput: undefined },
    { BillingMode: 'PROVISIONED', ProvisionedThroughput: { ...ProvisionedThroughput, ReadCapacityUnits: 0 } },
  );
  return { ...valid, ...fault };
}

/** A call about one of a few tables that hold no items, and may not exist. */
export function randomTableCall(random: SeededRandom): Call {
  const TableName = random.pick('spare-1', 'spare.2');
  const ResourceArn = arnOf(TableName);
  const tagKey = () => random.pick('team', 'tier');
  const ProvisionedThroughput = { ReadCapacityUnits: 1 + random.below(5), WriteCapacityUnits: 9 };
  const [operation, request] = random.pick<[string, Json]>(
    ['CreateTable', { TableName, ...randomDefinition(random) }],
    ['CreateTable', { TableName, ...randomDefinition(random) }],
    ['DescribeTable', { TableName }],
    ['DescribeTimeToLive', { TableName }],
    ['DeleteTable', { TableName }],
    ['UpdateTable', { TableName, ...random.pick<Json>({ ProvisionedThroughput }, { BillingMode: 'PAY_PER_REQUEST' }) }],
    [
      'ListTables',
      { Limit: random.pick(undefined, 1, 3, 101), ExclusiveStartTableName: random.pick(undefined, 'plain', 'spare') },
    ],
    ['TagResource', { ResourceArn, Tags: [{ Key: tagKey(), Value: random.pick('a', 'b') }] }],
    ['UntagResource', { ResourceArn, TagKeys: [tagKey()] }],
    ['ListTagsOfResource', { ResourceArn }],
  );
  return { operation, request };
}
