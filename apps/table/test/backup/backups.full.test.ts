import { once } from 'node:events';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { clientOf, polling, scratch, send } from '../server/client.ts';
import { command, expectBackupsToAddUp, startNodes } from '../support/backup-run.ts';

test('backups during transfers and splits add up, and one is restored to another protocol', { timeout: 120_000 }, () =>
  expectBackupsToAddUp(3, 'multi-paxos', { protocol: 'zab', size: 1 }),
);

test('the subcommands and routes refuse what they cannot do, and leave nothing behind', async () => {
  const folder = scratch();
  const [file, damaged] = [join(folder, 'saved'), join(folder, 'damaged')];
  const [{ url }] = await startNodes('raft', 1);
  const client = clientOf(url);
  const run = (...words: string[]) => command(...words, `--endpoints=${url}`);
  const fails = (code: number, text: string) => ({ code, output: expect.stringContaining(text) });
  for (const name of ['notes', 'other']) await client.create(name);
  // More than the buffers of a connection hold, so that a download which nobody reads stays open.
  for (let i = 0; i < 50; i++)
    await client.call('PutItem', { TableName: 'notes', Item: { id: { S: `${i}` }, text: { S: 'x'.repeat(400_000) } } });

  const downloads = [1, 2].map(() => get(`${url}/v1/backup`));
  const cut = (): void => downloads.forEach((download) => download.on('error', () => undefined).destroy());
  onTestFinished(cut);
  await Promise.all(downloads.map((download) => once(download, 'response')));
  expect(await run('backup', file)).toEqual(fails(74, 'already sending 2 backups'));
  cut();
  await expect.poll(() => run('backup', file, '--tables=nots'), polling).toEqual(fails(74, 'has no "nots"'));
  expect(readdirSync(folder)).toEqual([]);
  await expect.poll(() => run('backup', file), polling).toMatchObject({ code: 0 });
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect(await run('backup', file)).toEqual(fails(74, 'already exists'));
  expect(await command('verify', file)).toEqual({ code: 0, output: expect.stringContaining('tables: 2, items: 50') });
  expect((await command('inspect', file)).output).toMatch(/^table +notes \(items: 50, .* indexes: none\)$/mu);

  await client.call('DeleteTable', { TableName: 'notes' });
  const bytes = readFileSync(file).fill(0, 3_000_000, 3_000_001);
  writeFileSync(damaged, bytes);
  for (const name of ['verify', 'inspect', 'restore'])
    expect(await command(name, damaged, ...(name === 'restore' ? [`--endpoints=${url}`] : []))).toEqual(
      fails(65, 'E_BACKUP_DAMAGED'),
    );
  expect(await run('restore', file, '--placement=replica=1')).toEqual(fails(78, 'quorate:replica is unknown'));
  expect(await run('restore', file)).toEqual(fails(78, '"other" exists'));

  const begin = async () =>
    `${url}/v1/restores/${String((await send(`${url}/v1/restores`, { body: { tables: ['notes'] } })).body['id'])}`;
  const put = async (route: string, offset: number, end: number) =>
    (await fetch(`${route}?offset=${offset}`, { method: 'PUT', body: bytes.subarray(offset, end) })).json();
  const [first, second] = [await begin(), await begin()];
  expect(await run('restore', file)).toEqual(fails(74, 'already restoring 2 backups'));
  expect(await put(first, 1, 2)).toMatchObject({ code: 'E_REQUEST_FORM' });
  expect([await put(first, 0, 1_000_000), await put(second, 0, 1_000_000)]).toEqual([{}, {}]);
  expect(await put(first, 1_000_000, 0)).toMatchObject({ code: 'E_BACKUP_DAMAGED', outcome: 'not-applied' });
  expect(await send(second, { method: 'DELETE' })).toMatchObject({ status: 200 });
  expect(await send(`${url}/v1/restores`, { body: { table: ['notes'] } })).toMatchObject({ status: 400 });
  expect(await client.call('ListTables', {})).toEqual({ TableNames: ['other'] });

  expect(await run('restore', file, '--tables=notes')).toMatchObject({ code: 0 });
  expect(await run('backup', join(folder, 'again'), '--tables=notes')).toMatchObject({ code: 0 });
  expect((await command('verify', join(folder, 'again'))).output).toContain('tables: 1, items: 50');
});
