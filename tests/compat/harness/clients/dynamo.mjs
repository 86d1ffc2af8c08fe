import { until } from '../until.mjs';
import { http } from './http.mjs';
import { shortened, sortedBy } from './recorded-form.mjs';

const setNames = new Set(['SS', 'NS', 'BS', 'Tags', 'AttributeDefinitions', 'GlobalSecondaryIndexes']);
const keyOf = (item) => (item.pk ? [item.pk, item.sk] : (item.Key ?? item.AttributeName ?? item.IndexName ?? item));

/**
 * Calls an operation of DynamoDB, and repeats it after a server's error or throttling, as the SDKs do. What DynamoDB leaves unordered is
 * sorted, and an error is reduced to its type.
 */
export async function askDynamo(url, { dynamo: operation, body }) {
  const headers = { 'content-type': 'application/x-amz-json-1.0', 'x-amz-target': `DynamoDB_20120810.${operation}` };
  const served = await until(`${operation} is served`, async () => {
    const { status, text } = await http(url, { method: 'POST', headers, body: JSON.stringify(body) });
    return status < 500 && !/ThrottlingException|TransactionConflict/u.test(text) && text;
  });
  const isUnordered = (name) => setNames.has(name) || (operation === 'Scan' && name === 'Items');
  const answer = JSON.parse(served, (name, value) => (isUnordered(name) ? sortedBy(value, keyOf) : shortened(value)));
  return '__type' in answer ? { error: answer['__type'].split('#').at(-1) } : answer;
}
