import { describe, expect, test } from 'vitest';
import { billingOf, checkBillingUpdate, withBilling } from '../../src/tables/billing.ts';
import { schemaOf } from '../../src/tables/schema.ts';
import { placementOf, withTags } from '../../src/tables/tags.ts';

const defined = (...names: string[]) => names.map((AttributeName) => ({ AttributeName, AttributeType: 'S' }));
const keys = (...names: string[]) => names.map((AttributeName, i) => ({ AttributeName, KeyType: i === 0 ? 'HASH' : 'RANGE' }));
const index = (names: string[], rest = {}) => ({
  IndexName: 'one',
  KeySchema: keys(...names),
  Projection: { ProjectionType: 'ALL' },
  ...rest,
});
const indexes = (length: number, rest = {}) =>
  Array.from({ length }, (_, i) => index(['a', 'b'], { IndexName: `index${i}`, ...rest }));
const including = (...NonKeyAttributes: string[]) => ({ Projection: { ProjectionType: 'INCLUDE', NonKeyAttributes } });
const units = (n: number) => ({ ProvisionedThroughput: { ReadCapacityUnits: n, WriteCapacityUnits: n + 1 } });
const base = {
  TableName: 'things',
  BillingMode: 'PAY_PER_REQUEST',
  AttributeDefinitions: defined('a', 'b'),
  KeySchema: keys('a', 'b'),
};
const twenty = including(...'cdefghijklmnopqrstuv'.split(''));

describe('a schema', () => {
  test('may reach the limits of indexes and projected attributes', () => {
    const local = indexes(5, twenty).map((one) => Object.assign(one, { IndexName: `local-${one.IndexName}` }));
    expect(schemaOf({ ...base, LocalSecondaryIndexes: local, GlobalSecondaryIndexes: indexes(20) }).indexes).toHaveLength(25);
  });

  test.each([
    [{ AttributeDefinitions: defined('a') }, 'Some index key attribute have no definition'],
    [{ KeySchema: keys('a', 'c') }, 'not defined in AttributeDefinitions. Keys: [a, c], AttributeDefinitions: [a, b]'],
    [{ KeySchema: keys('a', 'a') }, 'have the same name'],
    [{ KeySchema: keys('a', 'b').toReversed() }, 'The first KeySchemaElement is not a HASH key type'],
    [{ KeySchema: [...keys('a'), ...keys('b')] }, 'The second KeySchemaElement is not a RANGE key type'],
    [{ KeySchema: keys('a') }, 'Number of attributes in KeySchema does not exactly match'],
    [{ LocalSecondaryIndexes: [] }, 'List of LocalSecondaryIndexes is empty'],
    [{ GlobalSecondaryIndexes: [] }, 'List of GlobalSecondaryIndexes is empty'],
    [{ KeySchema: keys('a'), LocalSecondaryIndexes: indexes(1) }, 'Table KeySchema does not have a range key'],
    [{ LocalSecondaryIndexes: [index(['a'])] }, 'Index KeySchema does not have a range key for index: one'],
    [{ LocalSecondaryIndexes: [index(['b', 'a'])] }, 'index hash key: b, table hash key: a'],
    [{ LocalSecondaryIndexes: indexes(6) }, 'per-table limit of 5'],
    [{ GlobalSecondaryIndexes: indexes(21) }, 'per-table limit of 20'],
    [{ GlobalSecondaryIndexes: [index(['c'])] }, 'Keys: [c]'],
    [{ GlobalSecondaryIndexes: indexes(1, { Projection: {} }) }, 'Unknown ProjectionType: null'],
    [{ GlobalSecondaryIndexes: indexes(1, { Projection: { ProjectionType: 'INCLUDE' } }) }, 'NonKeyAttributes is not specified'],
    [{ GlobalSecondaryIndexes: indexes(1, { Projection: { ProjectionType: 'ALL', NonKeyAttributes: ['c'] } }) }, 'is specified'],
    [{ GlobalSecondaryIndexes: indexes(1, including('c', 'd', 'c')) }, 'Duplicate element in NonKeyAttributes: c'],
    [{ GlobalSecondaryIndexes: indexes(6, twenty) }, 'exceeds limit of 100'],
    [{ GlobalSecondaryIndexes: indexes(1), LocalSecondaryIndexes: indexes(1) }, 'Duplicate index name: index0'],
    [{ GlobalSecondaryIndexes: indexes(1), AttributeDefinitions: defined('a', 'b', 'a') }, 'two attributes with the same name'],
    [{ GlobalSecondaryIndexes: indexes(1), AttributeDefinitions: defined('a', 'b', 'c') }, '[a, b, c], keys used: [a, b]'],
    [{ GlobalSecondaryIndexes: indexes(1, units(1)) }, 'should not be specified for index: index0'],
    [{ GlobalSecondaryIndexes: indexes(1), BillingMode: undefined }, 'must be specified for index: index0'],
  ])('is refused for mistake %#', (fields, message) => {
    expect(() => schemaOf({ ...base, ...fields })).toThrow(message);
  });
});

describe('billing', () => {
  const onDemand = schemaOf({ ...base, GlobalSecondaryIndexes: [index(['b'])], LocalSecondaryIndexes: indexes(1) });
  const update = (definition, request) => withBilling(definition, request, checkBillingUpdate(request));
  const ofIndex = (IndexName: string) => ({ Update: { IndexName, ...units(5) } });
  const provision = { BillingMode: 'PROVISIONED', ...units(1), GlobalSecondaryIndexUpdates: [ofIndex('one')] };

  test('has a throughput exactly if it is provisioned', () => {
    expect(billingOf(units(1))).toEqual({ throughput: { read: 1, write: 2 } });
    expect(() => billingOf({})).toThrow('must both be specified');
    expect(() => billingOf({ ...base, ...units(1) })).toThrow('Neither ReadCapacityUnits nor WriteCapacityUnits');
  });

  test('changes its mode for the table and its global indexes, and keeps what is not named', () => {
    const provisioned = update(onDemand, provision);
    const reads = ({ throughput, indexes: all }) => [throughput, ...all.map((one) => one.throughput)].map((one) => one?.read);
    expect(reads(provisioned)).toEqual([1, undefined, 5]);
    expect(reads(update(provisioned, units(3)))).toEqual([3, undefined, 5]);
    expect(update(provisioned, {})).toEqual(provisioned);
    expect(update(provisioned, { BillingMode: 'PAY_PER_REQUEST' })).toEqual(onDemand);
    expect(() => update(provisioned, units(1))).toThrow('will not change');
  });

  test.each([
    [units(1), 'Neither ReadCapacityUnits nor WriteCapacityUnits'],
    [{ BillingMode: 'PROVISIONED' }, 'must be specified when BillingMode is PROVISIONED'],
    [{ ...provision, GlobalSecondaryIndexUpdates: [] }, 'must be specified for index: one'],
    [{ ...provision, GlobalSecondaryIndexUpdates: [{}] }, 'must not be null'],
    [{ ...provision, GlobalSecondaryIndexUpdates: [ofIndex('one'), ofIndex('one')] }, 'Only one global secondary index update'],
    [{ ...provision, GlobalSecondaryIndexUpdates: [ofIndex('index0')] }, 'Index: index0 not found'],
  ])('refuses update %#', (request, message) => {
    expect(() => update(onDemand, request)).toThrow(message);
  });
});

describe('tags', () => {
  const tag = (Key: string) => ({ Key, Value: 'new' });

  test('are limited to 50 different keys outside the prefix aws:', () => {
    const full = withTags(
      [],
      Array.from({ length: 50 }, (_, i) => tag(`k${i}`)),
    );
    expect(withTags(full, [tag('k7')])).toHaveLength(50);
    expect(() => withTags(full, [tag('more')])).toThrow('limit of 50');
    expect(() => withTags([], [tag('a'), tag('a')])).toThrow('Duplicate Tag Key found a');
    expect(() => withTags([], [tag('aws:a')])).toThrow('cannot be prefixed with aws:');
  });

  test('give the placement', () => {
    const tags = {
      team: 'x',
      'quorate:replicas': '5',
      'quorate:survive': 'zone',
      'quorate:regions': ' a  b',
      'quorate:leader-region': 'b',
    };
    expect(placementOf(Object.entries(tags))).toEqual({ replicas: 5, survive: 'zone', regions: ['a', 'b'], leaderRegion: 'b' });
  });

  test.each([
    [{ 'quorate:replica': '3' }, 'quorate:replica is unknown'],
    [{ 'Quorate:replicas': '3' }, 'Quorate:replicas is unknown'],
    [{ 'quorate:replicas': '2' }, 'must be 1, 3 or 5, but is "2"'],
    [{ 'quorate:survive': 'rack' }, 'must be machine, zone or region'],
    [{ 'quorate:regions': ' ' }, 'separated by spaces'],
    [{ 'quorate:regions': 'a '.repeat(65) }, '1 to 64 regions'],
    [{ 'quorate:leader-region': '' }, 'the name of a region'],
    [{ 'quorate:replicas': '1', 'quorate:survive': 'zone' }, 'One replica cannot survive'],
    [{ 'quorate:regions': 'a b', 'quorate:leader-region': 'c' }, 'not among quorate:regions'],
  ])('that give no placement are refused (%#)', (tags, message) => {
    expect(() => placementOf(Object.entries(tags))).toThrow(message);
  });
});
