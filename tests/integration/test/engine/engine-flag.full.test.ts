import { expect, test } from 'vitest';
import { text } from '../contract/calls.ts';
import { small, started } from '../contract/cells.ts';
import { table } from '../contract/subjects/table.ts';

test('the quota follows the engine unless it is given, and a node cannot return to memory', async () => {
  const { first } = await started({ subject: table, protocol: 'zab' });
  const quota = async () => Number(/^quorate_node_quota_bytes (\S+)$/mu.exec(await text(first, 'GET /metrics'))?.[1]);
  await table.write(first, small('a'));
  expect(await quota()).toBe(2 * 2 ** 30);
  await first.restart(['--engine=rocksdb', '--quota-backend-bytes=2147483648']);
  expect(await quota()).toBe(2 * 2 ** 30);
  await first.restart(['--engine=rocksdb']);
  expect(await quota()).not.toBe(2 * 2 ** 30);
  expect(await first.end('SIGTERM')).toBe('exit code 0');

  expect(await first.start().ended).toBe('exit code 78');
  expect(first.process.lastWords()).toMatch(/E_ENGINE: .*--engine rocksdb/u);
  await first.serve({ flags: ['--engine=rocksdb'] });
  expect(await table.count(first)).toBe(1);
});
