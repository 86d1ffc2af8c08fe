import { ConsensusError } from '@quorate/interface';
import { expect, test } from 'vitest';
import { errorOf, indexedTable, item } from '../support/tables.ts';
import { startTables } from '../support/virtual-cluster.ts';

test('the updates of a batch whose reply is lost are applied once, and reported as uncertain', async () => {
  const { cluster, call, send } = await startTables({ nodes: { n1: {} } });
  await call('CreateTable', indexedTable());
  const request = { TableName: 'indexed', Key: item({ pk: 'a', sk: 0 }) };
  const add = { ...request, UpdateExpression: 'ADD n :one', ExpressionAttributeValues: item({ ':one': 1 }) };
  const node = cluster.node('n1');
  const transact = node.transact.bind(node);
  let transactions = 0;
  // The first call runs alone, and the others gather behind it.
  node.transact = async (...given) => {
    const replies = await transact(...given);
    if (++transactions === 2) throw new ConsensusError('E_LINK_LOST', 'lost.', 'unknown');
    return replies;
  };
  const errors = await cluster.run(Promise.all([1, 2, 3].map(() => errorOf(send('UpdateItem', add)))));
  expect((await call('GetItem', { ...request, ConsistentRead: true })).Item.n).toEqual({ N: '3' });
  expect(errors.filter((error) => error?.type === 'InternalServerError').length).toBeGreaterThan(1);
});
