import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ApiError } from '../../src/errors.ts';
import { items as anyItems } from '../support/arbitraries.ts';
import { byId, itemOf, linesOf, plainTable, startTransfers } from '../support/transfer.ts';

const units = (count: number) => ({ ProvisionedThroughput: { ReadCapacityUnits: count, WriteCapacityUnits: count } });

test.each([
  ['on demand', { BillingMode: 'PAY_PER_REQUEST' }, {}],
  ['with a throughput', units(5), units(7)],
])('a table %s comes back with its items, indexes, expiry and tags', async (_, billing, indexBilling) => {
  const { call, run, items, directory } = await startTransfers();
  const [hash, range] = [
    (AttributeName) => ({ AttributeName, KeyType: 'HASH' }),
    (AttributeName) => ({ AttributeName, KeyType: 'RANGE' }),
  ];
  await call('CreateTable', {
    TableName: 'first',
    AttributeDefinitions: Object.entries({ id: 'N', sort: 'B', owner: 'S' }).map(([AttributeName, AttributeType]) => ({
      AttributeName,
      AttributeType,
    })),
    KeySchema: [hash('id'), range('sort')],
    LocalSecondaryIndexes: [
      { IndexName: 'local', KeySchema: [hash('id'), range('owner')], Projection: { ProjectionType: 'KEYS_ONLY' } },
    ],
    GlobalSecondaryIndexes: [
      {
        IndexName: 'global',
        KeySchema: [hash('owner')],
        Projection: { ProjectionType: 'INCLUDE', NonKeyAttributes: ['a'] },
        ...indexBilling,
      },
    ],
    Tags: [{ Key: 'team', Value: 'blue' }],
    ...billing,
  });
  await call('UpdateTimeToLive', { TableName: 'first', TimeToLiveSpecification: { Enabled: true, AttributeName: 'until' } });
  for (const [id, item] of (await fc.sample(anyItems, { numRuns: 15 })).entries())
    await call('PutItem', {
      TableName: 'first',
      Item: { ...item, id: { N: String(id) }, sort: { B: 'AA==' }, owner: { S: 'ann' } },
    });
  const file = join(directory, 'first.jsonl.gz');

  expect(await run('export', 'first', '--file', file)).toEqual({
    code: 0,
    output: expect.stringMatching(/items: 15\)[^]*a snapshot of one moment/),
  });
  expect(await run('import', 'second', '--file', file)).toEqual({
    code: 0,
    output: expect.stringMatching(/^Created[^]*items: 15\)/),
  });

  expect(JSON.stringify(await items('second'))).toBe(JSON.stringify(await items('first')));
  const definitionOf = async (TableName: string): Promise<string> => {
    const { Table } = await call('DescribeTable', { TableName });
    const others = [
      await call('DescribeTimeToLive', { TableName }),
      await call('ListTagsOfResource', { ResourceArn: Table.TableArn }),
    ];
    return JSON.stringify([{ ...Table, TableId: 0, CreationDateTime: 0 }, others]).replaceAll(TableName, '');
  };
  expect(await definitionOf('second')).toBe(await definitionOf('first'));
  expect(gunzipSync(readFileSync(file)).toString()).toMatch(/^(?:\{"Item":\{[^\n]*\}\n){15}$/);
});

test('a scan goes on after lost answers and errors of the service, and writes each item once', async () => {
  const { call, run, save, faults, directory } = await startTransfers();
  const all = Array.from({ length: 5 }, (_, id) => itemOf(id));
  await run('import', 'things', '--file', save('in', linesOf(all)));
  let scans = 0;
  faults.answer = async (operation, request) => {
    if (operation !== 'Scan') return call(operation, request);
    if (++scans === 2) throw new ApiError('ServiceUnavailable', 'no quorum');
    return scans === 4 ? undefined : call(operation, { ...request, Limit: 2 });
  };
  expect((await run('export', 'things', '--file', join(directory, 'out'), '--serializable')).code).toBe(0);
  const lines = readFileSync(join(directory, 'out'), 'utf8').trim().split('\n');
  expect(byId(lines.map((line) => JSON.parse(line).Item))).toEqual(all);
});

test('an export to a file starts over if its snapshot breaks off', async () => {
  const { run, faults, directory } = await startTransfers();
  const all = [0, 1, 2, 3].map((id) => itemOf(id));
  let requests = 0;
  faults.snapshot = (response) => response.end(++requests > 1 ? `${linesOf(all)}{"Count":4}` : linesOf(all).slice(0, -5));
  expect((await run('export', 'things', '--file', join(directory, 'out'))).output).toMatch(
    /items: 4\)[^]*a snapshot of one moment/u,
  );
  const lines = readFileSync(join(directory, 'out'), 'utf8').trim().split('\n');
  expect(lines.map((line) => JSON.parse(line).Item)).toEqual(all);
});

test('an export that lacks anything is refused before a table is created', async () => {
  const { call, run, save, items, directory } = await startTransfers();
  const all = [0, 1, 2].map((id) => itemOf(id));
  await run('import', 'things', '--file', save('in', linesOf(all)));
  await run('export', 'things', '--file', join(directory, 'out'));
  const whole = readFileSync(join(directory, 'out'), 'utf8');
  const [first, second, last] = whole.split(/(?<=\n)/u);
  const importOf = (text: string) => run('import', 'copy', '--file', save('out', text));
  for (const part of ['', first.slice(0, 9), first, first + second, whole.slice(0, -3), first + last, last, first + whole])
    expect(await importOf(part), part).toMatchObject({ code: 65 });
  expect((await call('ListTables', {})).TableNames).toEqual(['things']);

  // As the advice for a part says.
  expect((await importOf(linesOf([JSON.parse(first).Item]))).code).toBe(0);
  for (const text of [whole + whole, `\uFEFF${whole.replaceAll('\n', '\r\n')}`]) expect((await importOf(text)).code).toBe(0);
  expect(await items('copy')).toEqual(all);
});

test('the export of an empty table imports, also the empty file of an earlier release', async () => {
  const { call, run, save, directory } = await startTransfers();
  const imported = { code: 0, output: expect.stringContaining('items: 0') };
  await run('export', 'things', '--file', join(directory, 'out'));
  expect(await run('import', 'copy', '--file', join(directory, 'out'))).toEqual(imported);
  save('old.table.json', JSON.stringify(await call('DescribeTable', { TableName: 'things' })));
  expect(await run('import', 'copy', '--file', save('old', ''))).toEqual(imported);
});

test('an export that fails leaves no file, and overwrites none', async () => {
  const { call, run, save, faults, directory } = await startTransfers();
  const file = join(directory, 'out.gz');
  expect(await run('export', 'absent', '--file', file)).toEqual({ code: 74, output: expect.stringContaining('no table absent') });
  expect(await run('export', 'things', '--file', save('old', 'x'))).toEqual({
    code: 74,
    output: expect.stringContaining('already exists'),
  });

  faults.answer = async (operation, request) => (operation === 'Scan' ? undefined : call(operation, request));
  expect(await run('export', 'things', '--file', file, '--patience', '1', '--serializable')).toEqual({
    code: 74,
    output: expect.stringContaining('no node could answer Scan'),
  });

  faults.snapshot = (response) => response.writeHead(404).end('{"code":"E_ROUTE","message":"E_ROUTE: no route."}');
  expect(await run('export', 'things', '--file', file)).toEqual({
    code: 74,
    output: expect.stringContaining('add --serializable'),
  });

  let snapshots = 0;
  faults.snapshot = (response) => response.end(linesOf([itemOf(++snapshots)]));
  expect(await run('export', 'things', '--file', file)).toEqual({
    code: 74,
    output: expect.stringContaining('snapshot broke off'),
  });
  expect(snapshots).toBe(5);

  faults.snapshot = async (response) => {
    await call('DeleteTable', { TableName: 'things' });
    await call('CreateTable', { TableName: 'things', ...plainTable });
    response.end('{"Count":0}');
  };
  expect(await run('export', 'things', '--file', file)).toEqual({
    code: 74,
    output: expect.stringContaining('deleted during the export'),
  });
  expect(readdirSync(directory)).toEqual(['old']);
});

test('--serializable makes no call that needs a quorum', async () => {
  const { call, run, faults, directory } = await startTransfers();
  await call('PutItem', { TableName: 'things', Item: itemOf(1) });
  faults.answer = async (operation, request) =>
    operation === 'Scan' && !request.ConsistentRead ? call(operation, request) : undefined;
  const result = await run('export', 'things', '--file', join(directory, 'out'), '--serializable');
  expect(result).toEqual({ code: 0, output: expect.stringContaining('may be stale') });
  expect(JSON.parse(readFileSync(join(directory, 'out'), 'utf8'))).toEqual({
    Item: itemOf(1),
    ExportStart: true,
    ExportCount: 1,
  });
});

test('wrong endpoints fail at once, and a password in one is not repeated', async () => {
  const { run, faults } = await startTransfers();
  expect(await run('export', 'things', '--endpoints', 'http://ann:secret@127.0.0.1')).toEqual({
    code: 64,
    output: expect.not.stringContaining('secret'),
  });
  faults.answer = () => Promise.resolve(undefined);
  expect(await run('export', 'things')).toEqual({ code: 74, output: expect.stringContaining('no node could answer') });
});
