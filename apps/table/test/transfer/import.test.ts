import { createHash } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { ApiError } from '../../src/errors.ts';
import { readJsonLines } from '../../src/transfer/read-lines.ts';
import { itemOf, linesOf, startTransfers } from '../support/transfer.ts';

const failure = (code: number, text: string | RegExp) => ({ code, output: expect.stringMatching(text) });

async function parsed(chunks: Iterable<Buffer>): Promise<unknown[]> {
  const found = [];
  for await (const { json, line } of readJsonLines('in', Readable.from(chunks))) found.push([line, json]);
  return found;
}

test('lines are read plain or gzipped, with any line ending, wherever the chunks end', async () => {
  const text = '\uFEFF["é"]\r\n\r\n \n["😀\u2028"]';
  for (const bytes of [Buffer.from(text), gzipSync(text)])
    expect(await parsed([...bytes].map((byte) => Buffer.of(byte)))).toEqual([
      [1, ['é']],
      [4, ['😀\u2028']],
    ]);
  expect(await parsed([])).toEqual([]);
  await expect(parsed([Buffer.from(text, 'utf16le')])).rejects.toThrow(/line 1: the file is not UTF-8 text.*PowerShell/u);
});

test('a truncated gzip file and a line without end are refused', async () => {
  await expect(parsed([gzipSync('[1]\n').subarray(0, -4)])).rejects.toThrow('E_BACKUP_DAMAGED: in is truncated');
  const chunk = Buffer.alloc(1 << 20, 'x');
  const endless = { [Symbol.iterator]: () => ({ next: () => ({ value: chunk, done: false }) }) };
  await expect(parsed(endless)).rejects.toThrow('line 1: it is longer than 16 MiB');
});

test('the last line with a key wins, through unprocessed items, throttling and lost answers', async () => {
  const { call, run, save, items, faults } = await startTransfers();
  let batches = 0;
  const inFlight = { now: 0, most: 0 };
  const answer = async (operation, request) => {
    if (operation !== 'BatchWriteItem') return call(operation, request);
    const [first, ...others] = request.RequestItems.things;
    if (++batches === 1) throw new ApiError('ThrottlingException', 'slow down');
    if (batches === 2)
      return { ...(await call(operation, { RequestItems: { things: others } })), UnprocessedItems: { things: [first] } };
    const response = await call(operation, request);
    return batches === 4 ? undefined : response;
  };
  faults.answer = (operation, request) => {
    inFlight.most = Math.max(inFlight.most, ++inFlight.now);
    return answer(operation, request).finally(() => inFlight.now--);
  };
  const round = (from: number, text: string) => Array.from({ length: 50 - from }, (_, i) => itemOf(from + i, text));
  const lines = [...round(0, 'old'), ...round(1, 'new'), itemOf('4.9e1', 'newest')];
  expect((await run('import', 'things', '--file', save('in', linesOf(lines)), '--concurrency', '2')).code).toBe(0);
  expect(await items()).toEqual([itemOf(0, 'old'), ...round(1, 'new').slice(0, -1), itemOf(49, 'newest')]);
  expect(inFlight.most).toBeLessThanOrEqual(2);
});

test('a bad line is named, and exactly the lines before it are imported', async () => {
  const { run, save, items } = await startTransfers();
  const problems = [
    ['{"Item":{"id":', 'not JSON'],
    ['{"id":{"N":"2"}}', 'no Item'],
    ['{"Keys":{"id":{"N":"1"}}}', 'no Item'],
    ['{"Item":{"id":{"S":"2"}}}', 'Type mismatch for key id'],
    ['{"Item":{"id":{"N":"two"}}}', 'numeric value'],
    [JSON.stringify({ Item: itemOf(2, 'x'.repeat(409_600)) }), 'larger than 400 KiB'],
    ['{"Item":{"é":{}}}', 'not UTF-8'],
    ['$ion_1_0 {Item:{id:2.}}', 'Amazon Ion'],
  ];
  for (const [line, problem] of problems) {
    const file = save('in', Buffer.from(`${linesOf([itemOf(1, problem)])}\n${line}\n${linesOf([itemOf(3)])}`, 'latin1'));
    expect(await run('import', 'things', '--file', file)).toEqual(
      failure(65, `in, line 3: .*${problem}.*\nEverything up to .*in, line 1 is imported`),
    );
    expect(await items()).toEqual([itemOf(1, problem)]);
  }
});

test('the advice to delete an index follows the mistake, and not a value that looks like its message', async () => {
  const { call, run, save } = await startTransfers();
  const [id, age] = ['id', 'age'].map((AttributeName) => ({ AttributeName, KeyType: 'HASH' }));
  await call('CreateTable', {
    TableName: 'people',
    BillingMode: 'PAY_PER_REQUEST',
    AttributeDefinitions: ['id', 'age'].map((AttributeName) => ({ AttributeName, AttributeType: 'N' })),
    KeySchema: [id],
    GlobalSecondaryIndexes: [{ IndexName: 'ages', KeySchema: [age], Projection: { ProjectionType: 'ALL' } }],
  });
  const importAge = (value: object) => run('import', 'people', '--file', save('in', linesOf([{ id: { N: '1' }, age: value }])));
  expect(await importAge({ S: 'old' })).toEqual(failure(65, 'delete that index'));
  expect(await importAge({ N: 'IndexName: x' })).toEqual(failure(65, 'IndexName: x.\nNothing is imported'));
});

test('a failure of the service says how far the import has come', async () => {
  const { call, run, save, faults } = await startTransfers();
  const file = save('in', linesOf(Array.from({ length: 80 }, (_, id) => itemOf(id))));
  let batches = 0;
  faults.answer = async (operation, request) => {
    if (operation === 'BatchWriteItem' && ++batches > 1) throw new ApiError('LimitExceededException', 'the quota is reached');
    return call(operation, request);
  };
  expect(await run('import', 'things', '--file', file, '--concurrency', '1')).toEqual(
    failure(74, /quota[^]*line 25 is imported.*perhaps/),
  );
  faults.answer = async (operation, request) =>
    operation === 'BatchWriteItem' ? { UnprocessedItems: request.RequestItems } : call(operation, request);
  expect(await run('import', 'things', '--file', file, '--patience', '1')).toEqual(
    failure(74, /unprocessed[^]*Nothing is imported/),
  );
});

test("a missing table is created from DescribeTable's output, also if the answers are lost, and an existing one is not changed", async () => {
  const { call, run, save, faults, items } = await startTransfers();
  const file = save('in', linesOf([itemOf(1)]));
  expect(await run('import', 'other', '--file', file)).toEqual(failure(74, 'no table other. Create it, or give --definition'));
  expect(await run('import', 'other', '--file', file, '--definition', file)).toEqual(failure(65, 'has no Table'));
  const expiry = { TimeToLiveDescription: { TimeToLiveStatus: 'ENABLED', AttributeName: 'until' } };
  const definition = save('table.json', JSON.stringify({ ...(await call('DescribeTable', { TableName: 'things' })), ...expiry }));
  const toLose = new Set(['CreateTable', 'UpdateTimeToLive']);
  faults.answer = (operation, request) =>
    call(operation, request).then((response) => (toLose.delete(operation) ? undefined : response));
  expect((await run('import', 'other', '--file', file, '--definition', definition)).code).toBe(0);
  expect([await items('other'), await call('DescribeTimeToLive', { TableName: 'other' })]).toEqual([[itemOf(1)], expiry]);

  expect((await run('import', 'things', '--file', file, '--definition', definition)).output).toContain('do not expire by until');
  expect((await call('DescribeTimeToLive', { TableName: 'things' })).TimeToLiveDescription.TimeToLiveStatus).toBe('DISABLED');
});

/** Lays out an export as DynamoDB's developer guide describes it. `claimed` replaces the manifest's count for the first file. */
function saveExport(
  { save, directory },
  id: string,
  files: string[],
  { data = `${id}/data`, summary = {}, claimed }: { data?: string; summary?: object; claimed?: number } = {},
): string {
  for (const folder of [id, data]) mkdirSync(join(directory, folder), { recursive: true });
  const entries = files.map((text, i) => {
    const bytes = text === '' ? Buffer.alloc(0) : gzipSync(text);
    save(`${data}/${i}.json.gz`, bytes);
    const itemCount = (i === 0 ? claimed : undefined) ?? text.split('\n').length - 1;
    return {
      itemCount,
      md5Checksum: createHash('md5').update(bytes).digest('base64'),
      dataFileS3Key: `prefix/AWSDynamoDB/${data}/${i}.json.gz`,
    };
  });
  save(`${id}/manifest-files.json`, entries.map((entry) => JSON.stringify(entry)).join('\n'));
  const itemCount = entries.reduce((sum, entry) => sum + entry.itemCount, 0);
  save(
    `${id}/manifest-summary.json`,
    JSON.stringify({ version: '2020-06-30', itemCount, outputFormat: 'DYNAMODB_JSON', ...summary }),
  );
  return join(directory, id);
}

test("DynamoDB's full export is imported, and an incremental one applied on top", async () => {
  const transfers = await startTransfers();
  const { run, items } = transfers;
  const full = saveExport(transfers, 'full', [linesOf([itemOf(1), itemOf(2)]), '', linesOf([itemOf(3), itemOf(4)])]);
  expect(await run('import', 'things', '--file', full)).toEqual({ code: 0, output: expect.stringContaining('items: 4') });
  const change = (id: number, images: object): string =>
    `${JSON.stringify({ Metadata: { WriteTimestampMicros: { N: '1' } }, Keys: { id: { N: String(id) } }, ...images })}\n`;
  const changes = [
    change(1, {}),
    change(2, { OldImage: itemOf(2) }),
    change(3, { OldImage: itemOf(3), NewImage: itemOf(3, 'y') }),
    change(5, { NewImage: itemOf(5) }),
  ];
  const incremental = saveExport(transfers, 'later', [changes.join('')], {
    data: 'data',
    summary: { exportType: 'INCREMENTAL_EXPORT' },
  });
  expect((await run('import', 'things', '--file', join(incremental, 'manifest-summary.json'))).code).toBe(0);
  expect(await items()).toEqual([itemOf(3, 'y'), itemOf(4), itemOf(5)]);
});

test('an export that is damaged, incomplete or in Ion is refused before anything is written', async () => {
  const transfers = await startTransfers();
  const { run, save, items, directory } = transfers;
  const files = [linesOf([itemOf(1)]), linesOf([itemOf(2)])];
  const importOf = (folder: string) => run('import', 'things', '--file', folder);
  expect(await importOf(directory)).toEqual(failure(74, 'has no manifest-summary.json'));
  expect(await importOf(saveExport(transfers, 'a', files, { summary: { outputFormat: 'ION' } }))).toEqual(
    failure(65, 'outputFormat ION'),
  );
  expect(await importOf(saveExport(transfers, 'b', files, { summary: { itemCount: 3 } }))).toEqual(failure(65, 'lists 2 items'));
  const folder = saveExport(transfers, 'c', files);
  const second = save('c/data/1.json.gz', gzipSync(linesOf([itemOf(9)])));
  expect(await importOf(folder)).toEqual(failure(65, '1.json.gz does not have the checksum'));
  rmSync(second);
  expect(await importOf(folder)).toEqual(failure(65, 'a data file is missing'));
  expect(await items()).toEqual([]);
  // Only this can be found no earlier than at the end of the file.
  expect(await importOf(saveExport(transfers, 'd', files, { claimed: 2 }))).toEqual(
    failure(65, 'has 1 items, but the manifest gives 2'),
  );
});
