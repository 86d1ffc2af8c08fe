import { describe, expect, test } from 'vitest';
import { encodeChange, encodeStore } from '../../src/storage/commands.ts';
import { itemKey } from '../../src/storage/keys.ts';
import { recordKinds } from '../../src/storage/record-kinds.ts';
import { encodeItem } from '../../src/values/item-codec.ts';
import { allItems, errorOf, indexedTable, item, plainTable } from '../support/tables.ts';
import { startTables } from '../support/virtual-cluster.ts';

const keyOf = (pk: string) => item({ pk, sk: 0 });
const ExpressionAttributeValues = { ':s': { SS: ['x'] } };

describe.each([plainTable(), indexedTable()])('an update of the table $TableName that only removes', (table) => {
  const { TableName } = table;
  const removal = (pk: string, more = {}) => ({ TableName, Key: keyOf(pk), UpdateExpression: 'REMOVE note', ...more });
  async function start() {
    const tables = await startTables({ nodes: { n1: {} } });
    await tables.call('CreateTable', table);
    return { ...tables, stored: () => allItems(tables.call, 'Scan', { TableName, ConsistentRead: true }) };
  }

  test('creates no item, unlike one that also adds or has no action', async () => {
    const { call, stored } = await start();
    for (const more of [
      {},
      { ConditionExpression: 'attribute_not_exists(note)' },
      { UpdateExpression: 'DELETE tags :s', ExpressionAttributeValues },
      { UpdateExpression: 'REMOVE note DELETE tags :s', ExpressionAttributeValues },
    ])
      expect(await call('UpdateItem', removal('a', { ...more, ReturnValues: 'ALL_NEW' }))).toEqual({});
    await expect(call('UpdateItem', removal('a', { ConditionExpression: 'attribute_exists(pk)' }))).rejects.toThrow(
      'conditional',
    );
    await expect(call('UpdateItem', removal('a', { UpdateExpression: 'REMOVE note.x' }))).rejects.toThrow('document path');
    expect(await stored()).toEqual([]);

    await call('UpdateItem', removal('a', { UpdateExpression: 'REMOVE note ADD tags :s', ExpressionAttributeValues }));
    await call('UpdateItem', { TableName, Key: keyOf('b') });
    await call('UpdateItem', { TableName, Key: keyOf('c'), AttributeUpdates: {} });
    expect(await stored()).toHaveLength(3);
  });

  test('neither creates an item in a transaction nor cancels it', async () => {
    const { call, stored } = await start();
    await call('PutItem', { TableName, Item: item({ ...keyOf('b'), note: 'x' }) });
    const both = (more = {}) => ({ TransactItems: [{ Update: removal('a') }, { Update: removal('b', more) }] });
    const error = await errorOf(call('TransactWriteItems', both({ ConditionExpression: 'attribute_not_exists(note)' })));
    expect(error.message).toContain('[None, ConditionalCheckFailed]');
    await call('TransactWriteItems', { ...both(), ClientRequestToken: 't' });
    expect(await stored()).toEqual([keyOf('b')]);
  });

  test('keeps an item that is created meanwhile', async () => {
    const { call, api, cluster, stored } = await start();
    const { space, definition } = await cluster.run(api().catalog.open(TableName, 'local'));
    const node = cluster.node('n1');
    const transact = node.transact.bind(node);
    const Item = item({ ...keyOf('a'), note: 'x', other: 1 });
    node.transact = async (steps, options) => {
      if (steps[0].ifVersion === 0) {
        node.transact = transact;
        await space.execute(itemKey(definition, Item), encodeStore(encodeItem(Item)));
      }
      return transact(steps, options);
    };
    await call('UpdateItem', removal('a'));
    expect(await stored()).toEqual([item({ ...keyOf('a'), other: 1 })]);
  });
});

test('a removal in the log of an earlier release still creates its item', () => {
  const command = encodeChange({ action: 'update', item: keyOf('a'), update: [{ clause: 'REMOVE', path: ['note'] }] }, 0, 0);
  expect(recordKinds.item.apply(undefined, command, { version: 2 } as never)).toMatchObject({ record: encodeItem(keyOf('a')) });
});
