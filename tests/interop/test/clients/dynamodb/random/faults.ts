import type { SeededRandom } from '../../../oracle/seeded-random.ts';
import type { Call } from './item-calls.ts';
import { invalidValue, type Json } from './values.ts';

/** Returns what replaces the value of a field. `undefined` removes the field. */
type Fault = (random: SeededRandom, value: unknown) => unknown;

const oneOf =
  (...values: unknown[]): Fault =>
  (random) =>
    random.pick(...values);

function withEntry(random: SeededRandom, map: unknown, ...entries: Json[]): Json {
  return { ...(map as Json), ...random.pick(...entries) };
}

const keyFault: Fault = (random, key) => {
  const empty = Object.keys((key as Record<string, Json>)['pk']).map((type) => ({ pk: { [type]: '' } }));
  return withEntry(
    random,
    key,
    { pk: undefined },
    { sk: { BOOL: true } },
    { gk: { N: '1' } },
    { pk: invalidValue(random) },
    ...empty,
  );
};

/** Makes an expression wrong in its syntax, or in what it refers to. */
const expressionFault: Fault = (random, value) => {
  const text = String(value);
  const name = /(?<![#:\w])(?:s|n|b|l|m|ss|pk|sk)\b/;
  return random.pick(
    '',
    `${text} AND`,
    `((${text}))`,
    text.replace(name, random.pick('status', '#undefined', 'pk', 'sk.x', 'size(s)', 'unknown(s)')),
    text.replace(/:v\d+/, ':undefined'),
    text.replace(/\w+\(/, (call) => random.pick(call.toUpperCase(), `${call}s, `)),
    text.replace(' = ', ' <> ').replace(' AND ', ' OR '),
    text.replace(/^SET/, 'SET ok = nil SET'),
  );
};

const batchFault: Fault = (random, value) => {
  const [[name, part]] = Object.entries(value as Json);
  const withElements = (change: (elements: unknown[]) => unknown[]) => ({
    [name]: Array.isArray(part) ? change(part) : { Keys: change((part as { Keys: unknown[] }).Keys) },
  });
  const changes = [() => [], () => [{}], ([first]: unknown[]) => [first, first]];
  return random.pick({}, { absent: part }, { 'a b': part }, ...changes.map(withElements));
};

const faults: Readonly<Record<string, Fault>> = {
  TableName: oneOf(undefined, '', 'ab', 'a b c', 'absent', 'x'.repeat(256), 1),
  IndexName: oneOf('ab', 'absent'),
  Key: keyFault,
  Item: (random, item) =>
    random.oneIn(2)
      ? keyFault(random, item)
      : withEntry(random, item, { s: invalidValue(random) }, { s: { S: 'x'.repeat(409_600) } }),
  RequestItems: batchFault,
  ConditionExpression: expressionFault,
  UpdateExpression: expressionFault,
  FilterExpression: expressionFault,
  ProjectionExpression: expressionFault,
  KeyConditionExpression: expressionFault,
  ExpressionAttributeNames: (random, names) => random.pick({}, withEntry(random, names, { '#unused': 'a' }, { plain: 'a' })),
  ExpressionAttributeValues: (random, values) =>
    random.pick({}, withEntry(random, values, { ':unused': { N: '1' } }, { plain: { N: '1' } }, { ':v0': invalidValue(random) })),
  ReturnValues: oneOf('SOME', 'ALL_NEW'),
  ReturnConsumedCapacity: oneOf('SOME'),
  Select: oneOf('SOME'),
  Limit: oneOf(0, -1),
  Segment: oneOf(undefined, -1, 4),
  TotalSegments: oneOf(undefined, 0),
};

/** Spoils one field of a call. Now and then the result is still valid. */
export function withFault(random: SeededRandom, { operation, request }: Call): Call {
  const fields = Object.keys(faults).filter((field) => request[field] !== undefined);
  if (fields.length === 0) return { operation, request };
  if ('Limit' in request && operation !== 'ListTables' && random.oneIn(5)) {
    const ExclusiveStartKey = random.pick<Json>(
      {},
      { pk: { S: 'z' } },
      { pk: { S: 'z' }, sk: { S: 'z' } },
      { pk: invalidValue(random) },
    );
    return { operation, request: { ...request, ExclusiveStartKey } };
  }
  const field = random.pick(...fields);
  return { operation, request: { ...request, [field]: faults[field](random, request[field]) } };
}
