import { must } from './write-steps.mjs';

const TableName = 'items';
const keyOf = (sk) => ({ pk: { S: 'käse' }, sk: { N: String(sk) } });
const sortedBy = (AttributeName) => [
  { AttributeName: 'pk', KeyType: 'HASH' },
  { AttributeName, KeyType: 'RANGE' },
];
const about = (dynamo, body) => ({ dynamo, body: { TableName, ...body } });
const everyType = {
  code: { B: 'AP+ACg==' },
  number: { N: '-1234567890123456789.0123456789012345678' },
  sets: { L: [{ SS: ['a', 'b'] }, { NS: ['1', '2.5'] }, { BS: ['AA==', '/w=='] }] },
  map: { M: { yes: { BOOL: true }, nothing: { NULL: true }, empty: { S: '' } } },
};

/** Writes a table with an index and items of every type, in more commands than lie between two snapshots. */
export async function writeTables(url) {
  const definition = {
    BillingMode: 'PAY_PER_REQUEST',
    KeySchema: sortedBy('sk'),
    AttributeDefinitions: Object.entries({ pk: 'S', sk: 'N', code: 'B' }).map(([AttributeName, AttributeType]) => ({
      AttributeName,
      AttributeType,
    })),
    LocalSecondaryIndexes: [{ IndexName: 'by-code', KeySchema: sortedBy('code'), Projection: { ProjectionType: 'KEYS_ONLY' } }],
  };
  await must(url, about('CreateTable', definition));
  await must(url, about('PutItem', { Item: { ...keyOf(-2.5), ...everyType } }));
  const visit = about('UpdateItem', {
    Key: keyOf(0),
    UpdateExpression: 'ADD visits :one',
    ExpressionAttributeValues: { ':one': { N: '1' } },
  });
  for (let i = 0; i < 130; i++) await must(url, visit);
  await must(url, about('PutItem', { Item: { ...keyOf(1000), ...everyType } }));
  return {
    questions: [
      about('Scan', { ConsistentRead: true }),
      about('Scan', { IndexName: 'by-code', ConsistentRead: true }),
      about('DescribeTable'),
    ],
    unstored: /ItemCount|SizeBytes|Throughput|IndexArn|TableId|DateTime/u,
    next: [[about('UpdateItem', { ...visit.body, ReturnValues: 'UPDATED_NEW' }), { Attributes: { visits: { N: '131' } } }]],
  };
}

/** Writes an export of that table. */
export async function writeExport(url) {
  const written = await writeTables(url);
  const transfer = (verb) => ({ run: ['quorate-table', verb, TableName, '--file=items.jsonl.gz', `--endpoints=${url}`] });
  await must(url, transfer('export'));
  return { ...written, files: ['items.jsonl.gz', 'items.jsonl.gz.table.json'], first: [[transfer('import'), 0]] };
}
