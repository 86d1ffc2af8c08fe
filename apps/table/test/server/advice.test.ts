import { expect, test } from 'vitest';
import { routeErrorOf } from '../../src/server/routes/route-errors.ts';
import { startTables } from '../support/virtual-cluster.ts';

const table = (TableName: string, tags: Record<string, string> = {}) => ({
  TableName,
  BillingMode: 'PAY_PER_REQUEST',
  AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
  KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
  Tags: Object.entries(tags).map(([Key, Value]) => ({ Key, Value })),
});

test('the routes advise routes and tags instead of calls and options', async () => {
  const { cluster, call } = await startTables();
  await call('CreateTable', table('users', { 'quorate:replicas': '3' }));
  const { node } = cluster.get('n1');
  const refusalOf = (refused: Promise<unknown>) => cluster.run(refused.then(() => undefined, routeErrorOf));
  expect(await refusalOf(node.removeNode('n2'))).toMatchObject({
    status: 409,
    message: 'E_USAGE: n2 is running and has not been drained. POST to /v1/members/ID/drain first, or stop it.',
  });
  const undrained = await refusalOf(node.drain('n2'));
  expect(undrained?.status).toBe(409);
  expect(undrained?.message).toMatch(
    / of the table "users", 3 replicas need 3 nodes with tables, .* or lower quorate:replicas\.$/u,
  );
  await cluster.close('n2');
  await cluster.close('n3');
  await expect(call('GetItem', { TableName: 'users', Key: { id: { S: 'a' } }, ConsistentRead: true })).rejects.not.toThrow(
    'listGroups',
  );
});

test('a table that only full nodes could hold exceeds a limit, and any other placement is invalid', async () => {
  const { cluster, call } = await startTables({ options: { quotaBytes: 20_000 } });
  await expect(call('CreateTable', table('five', { 'quorate:replicas': '5' }))).rejects.toMatchObject({
    type: 'ValidationException',
  });
  await call('CreateTable', table('users'));
  await call('PutItem', { TableName: 'users', Item: { id: { S: 'a' }, text: { S: 'x'.repeat(50_000) } } });
  cluster.stepUntil(() => [...cluster.get('n1').context.directory.nodes.values()].every(({ isFull }) => isFull === true));
  await expect(call('CreateTable', table('more'))).rejects.toMatchObject({
    type: 'LimitExceededException',
    message: expect.stringContaining('Full nodes take no new replicas'),
  });
});
